// The current color scheme, for pictures that CSS cannot style.

import { element } from '../lib/dom.js';

/** @type {Record<string, string>} */
export let colors = {};

export function readColors() {
  // A custom property holds light-dark() unresolved, so an element has to compute the color.
  /** @param {string} name */
  const resolve = (name) => {
    element('said').style.color = `var(--${name})`;
    return getComputedStyle(element('said')).color;
  };
  colors = new Proxy(/** @type {typeof colors} */ ({}), {
    get: (known, /** @type {string} */ name) => (known[name] ??= resolve(name)),
  });
}
