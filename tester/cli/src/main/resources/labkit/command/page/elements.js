// Access to the page's elements.

export const element = /** @type {FindElement} */ ((id) => document.getElementById(id));

/** Sets an ARIA state, such as pressed, on an element. */
export const setAria = (node, name, value) => node.setAttribute('aria-' + name, String(value));
