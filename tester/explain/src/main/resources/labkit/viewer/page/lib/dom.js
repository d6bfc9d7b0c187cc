// Builds and updates DOM nodes. Strings become text nodes, so a run's text is never parsed as HTML.

export const element = /** @type {FindElement} */ ((id) => document.getElementById(id));

/**
 * An event's target or its nearest ancestor that matches; null if there is none.
 *
 * @param {EventTarget | null} target
 * @param {string} selector
 */
export const closest = (target, selector) =>
  /** @type {HTMLElement | SVGElement | null} */ (
    target instanceof Element ? target.closest(selector) : null
  );

/**
 * The data attributes of the nearest matching ancestor of an event's target; empty if none.
 *
 * @param {EventTarget | null} target
 * @param {string} selector
 * @returns {DOMStringMap}
 */
export const closestData = (target, selector) => closest(target, selector)?.dataset ?? {};

/**
 * Sets an ARIA state, such as pressed, on an element.
 *
 * @param {Element} node
 * @param {string} name
 * @param {boolean} value
 */
export const setAria = (node, name, value) => node.setAttribute('aria-' + name, String(value));

/**
 * Rounds a coordinate, to keep SVG small.
 *
 * @param {number} number
 */
export const short = (number) => Math.round(number * 100) / 100;

const SVG_NAMESPACE = 'http://www.w3.org/2000/svg';

/**
 * @template T
 * @param {T | false | null | undefined} value
 * @returns {value is T}
 */
const isPresent = (value) => value !== false && value !== null && value !== undefined;

/**
 * @param {Child} child
 * @returns {(Node | string)[]}
 */
function nodesOf(child) {
  if (Array.isArray(child)) return child.flatMap(nodesOf);
  return isPresent(child) ? [typeof child === 'number' ? String(child) : child] : [];
}

/**
 * Attributes and children that are false, null or undefined are left out.
 *
 * @template {Element} T
 * @param {T} node
 * @param {Attributes} attributes
 * @param {Child[]} children
 */
function fill(node, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    if (isPresent(value))
      node.setAttribute(name, typeof value === 'number' ? String(short(value)) : value);
  }
  node.append(...nodesOf(children));
  return node;
}

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Attributes} attributes
 * @param {...Child} children
 */
export const html = (tag, attributes, ...children) =>
  fill(document.createElement(tag), attributes, children);

/**
 * @param {string} tag
 * @param {Attributes} attributes
 * @param {...Child} children
 */
export const shape = (tag, attributes, ...children) =>
  fill(document.createElementNS(SVG_NAMESPACE, tag), attributes, children);

/**
 * Turns pairs of name and value into two elements each. Empty values are left out.
 *
 * @param {Facts} pairs
 * @param {keyof HTMLElementTagNameMap} nameTag
 * @param {keyof HTMLElementTagNameMap} valueTag
 * @param {(value: string) => Child} render
 */
export const namedValues = (pairs, nameTag, valueTag, render) =>
  pairs
    .filter(([, value]) => value !== '')
    .map(([name, value]) => [html(nameTag, {}, name), html(valueTag, {}, render(value))]);

/** @param {...(string | false | undefined)} names */
export const classes = (...names) => names.filter(Boolean).join(' ');

/**
 * @param {number} value
 * @param {number} low
 * @param {number} high
 */
export const clamp = (value, low, high) => Math.max(low, Math.min(high, value));

/**
 * Gives a node these children, reusing the ones it has where possible. Replacing them would lose
 * the keyboard focus, and any click that is under way.
 *
 * @param {Element} parent
 * @param {...Child} children
 */
export function patch(parent, ...children) {
  const fragment = document.createDocumentFragment();
  fragment.append(...nodesOf(children));
  const wanted = [...fragment.childNodes];
  wanted.forEach((next, i) => {
    const old = parent.childNodes[i];
    if (!old) parent.append(next);
    else if (old.nodeName !== next.nodeName) old.replaceWith(next);
    else if (!(old instanceof Element && next instanceof Element)) {
      if (old.nodeValue !== next.nodeValue) old.nodeValue = next.nodeValue;
    } else if (!old.isEqualNode(next)) {
      for (const name of old.getAttributeNames()) {
        if (!next.hasAttribute(name)) old.removeAttribute(name);
      }
      for (const { name, value } of next.attributes) {
        if (old.getAttribute(name) !== value) old.setAttribute(name, value);
      }
      patch(old, [...next.childNodes]);
    }
  });
  while (parent.childNodes.length > wanted.length) parent.lastChild?.remove();
}

/** How much larger than on a laptop everything is drawn. It follows the root font size. */
export const uiScale = () =>
  Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 15;

const NAVIGATION_KEY = /^(Arrow|Page|Home$|End$)/;

/** @param {string} key */
export const isNavigationKey = (key) => NAVIGATION_KEY.test(key);

/**
 * Whether a node has more content than it shows, and a scroll bar for the rest.
 *
 * @param {Element} node
 */
export const canScroll = (node) =>
  /auto|scroll/.test(getComputedStyle(node).overflow) &&
  (node.scrollHeight > node.clientHeight + 1 || node.scrollWidth > node.clientWidth + 1);

/**
 * Scrolls only the given container, just enough to show the node.
 *
 * @param {Element} node
 * @param {Element} container
 */
export function reveal(node, container) {
  const inner = node.getBoundingClientRect();
  const outer = container.getBoundingClientRect();
  const margin = Math.min(60, outer.height / 4, outer.width / 4);
  container.scrollTop +=
    Math.min(0, inner.top - outer.top - margin) + Math.max(0, inner.bottom - outer.bottom + margin);
  container.scrollLeft +=
    Math.min(0, inner.left - outer.left) + Math.max(0, inner.right - outer.right);
}

/**
 * @param {string} text
 * @param {string} name
 */
export const downloadSvg = (text, name) => download(text, 'image/svg+xml', `${name}.svg`);

/**
 * @param {string} text
 * @param {string} type
 * @param {string} name
 */
export function download(text, type, name) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([text], { type }));
  link.download = name.replace(/[^\w.-]/g, '_');
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10_000);
}

/** @param {string} text */
export function announce(text) {
  element('said').textContent = text;
}
