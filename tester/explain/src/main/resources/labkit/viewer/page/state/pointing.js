// What the user has found or pointed at in the timeline.

import { search } from './items.js';

export let hits = []; // of the search, in order of time

export function findHits(text) {
  hits = search(text);
}

/** `range` is the stretch that is being marked by dragging, in pixels. */
export const pointer = { x: 0, y: 0, range: null };
