// Access to the page's elements, and to other values that must exist.

export const element = /** @type {FindElement} */ ((id) => document.getElementById(id));

/**
 * Sets an ARIA state, such as pressed, on an element.
 *
 * @param {Element} node
 * @param {string} name
 * @param {boolean} value
 */
export const setAria = (node, name, value) => node.setAttribute('aria-' + name, String(value));

/**
 * Returns a value that must exist, such as the result of a search that cannot fail.
 *
 * @template T
 * @param {T | null | undefined} value
 */
export function required(value) {
  if (value === null || value === undefined) throw new TypeError('a required value is missing');
  return value;
}
