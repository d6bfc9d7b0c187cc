// The current color scheme, for pictures that CSS cannot style.

import { element } from '../lib/dom.js';

/** @type {Record<string, string>} */
export let colors = {};

export function readColors() {
  // A custom property holds light-dark() unresolved, so an element has to compute the color.
  const resolve = (name) => {
    element('said').style.color = `var(--${name})`;
    return getComputedStyle(element('said')).color;
  };
  colors = new Proxy({}, { get: (known, name) => (known[name] ??= resolve(name)) });
}
