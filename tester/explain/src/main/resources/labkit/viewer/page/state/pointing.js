// What the user has found or pointed at in the timeline.

import { search } from './items.js';

/** @type {Item[]} */
export let hits = []; // of the search, in order of time

/** @param {string} text */
export function findHits(text) {
  hits = search(text);
}

/**
 * `range` is the stretch that is being marked by dragging, in pixels.
 *
 * @type {Point & {range: {x1: number, x2: number} | null}}
 */
export const pointer = { x: 0, y: 0, range: null };
