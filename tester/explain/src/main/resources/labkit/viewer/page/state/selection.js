// What the user has selected, found or pointed at in the timeline.

import { search } from './items.js';
import { pane } from './pane.js';

export let selected = null;
export let selectedIn; // its pane: an item is an index into the data of one run

export function setSelected(one) {
  selected = one;
  selectedIn = pane;
}

export let hits = []; // of the search, in order of time

export function findHits(text) {
  hits = search(text);
}

/** `range` is the stretch that is being marked by dragging, in pixels. */
export const pointer = { x: 0, y: 0, range: null };
