// The range of time that the timeline shows.

import { firstAtLeast, lastBegun } from '../lib/lists.js';
import { openingRange } from './opening.js';
import { areSeveralGroups, data } from './pane.js';
import { SHORTEST_MICROS, changePlace, currentPlace, rangeOf } from './place.js';

export let GUTTER = 50; // pixels at the left, for the names of the lanes

export function fitGutter() {
  GUTTER = areSeveralGroups() ? 62 : 50;
}

/** The place's range, and sizes. `height` is the current pane's, and `whole` is the canvas's. */
export const view = {
  get fromMicros() {
    return currentPlace.range.fromMicros;
  },
  get toMicros() {
    return currentPlace.range.toMicros;
  },
  get scale() {
    return (this.width - GUTTER) / (this.toMicros - this.fromMicros);
  },
  width: 1,
  whole: 1,
  height: 1,
  stripsY: 0,
  bottom: 0,
};

/** @param {number} micros */
export const xOf = (micros) => GUTTER + (micros - view.fromMicros) * view.scale;

/** @param {number} x */
export const microsAt = (x) => view.fromMicros + (x - GUTTER) / view.scale;

/** @param {number} x */
export const isInPlot = (x) => x >= GUTTER && x <= view.width;

/** @param {number} x */
export const inPlot = (x) => Math.max(GUTTER, Math.min(view.width, x));

/** @param {number} micros */
export const moment = (micros) => ({ fromMicros: micros, toMicros: micros });

/**
 * The range [first, end) of places whose times are in view.
 *
 * @param {number} length
 * @param {(place: number) => number} microsOf
 */
export const placesInView = (length, microsOf) => [
  firstAtLeast(length, microsOf, view.fromMicros),
  firstAtLeast(length, microsOf, view.toMicros),
];

/**
 * The range [first, end) of places that has all items that overlap the view, and perhaps others.
 *
 * @param {Float64Array} latestMicros
 * @param {(place: number) => number} startMicrosOf
 */
export function reachingIntoView(latestMicros, startMicrosOf) {
  const first = firstAtLeast(latestMicros.length, (i) => latestMicros[i], view.fromMicros);
  return [first, Math.max(first, firstAtLeast(latestMicros.length, startMicrosOf, view.toMicros))];
}

/**
 * The places of the items that last into the view, in a list in which each ends the one before.
 *
 * @param {Timed[]} list
 */
export function* lastingInView(list) {
  for (let i = lastBegun(list, view.fromMicros); list[i]?.atMicros <= view.toMicros; i++) yield i;
}

/**
 * The phases in view that are at least a pixel wide, as [place, x1, x2], within a span of time.
 *
 * @param {Lasting[]} phases
 * @param {Partial<Span>} [span]
 */
export function* phasesInView(phases, { fromMicros = -Infinity, toMicros = Infinity } = {}) {
  let lastX = GUTTER;
  for (const i of lastingInView(phases)) {
    const x1 = Math.max(lastX, inPlot(xOf(Math.max(phases[i].atMicros, fromMicros))));
    const x2 = inPlot(xOf(Math.min(phases[i].toMicros, toMicros)));
    const left = x1 - lastX < 2 ? lastX : x1; // takes over the room of phases that were too short
    if (x2 - left < 1) continue;
    yield [i, left, x2];
    lastX = x2;
  }
}

/**
 * @param {number} fromMicros
 * @param {number} toMicros
 */
export const show = (fromMicros, toMicros) => changePlace({ range: rangeOf(fromMicros, toMicros) });

export const showWhole = () => show(-data.endMicros * 0.01 - 200, data.endMicros * 1.01 + 200);

export const showStart = () => changePlace({ range: openingRange() });

/** @param {number} factor */
export function zoom(factor, aroundMicros = (view.fromMicros + view.toMicros) / 2) {
  const spanMicros = view.toMicros - view.fromMicros;
  const kept = Math.max(SHORTEST_MICROS, spanMicros * factor) / spanMicros;
  show(
    aroundMicros - (aroundMicros - view.fromMicros) * kept,
    aroundMicros + (view.toMicros - aroundMicros) * kept,
  );
}

/** @param {number} share */
export function move(share) {
  const byMicros = (view.toMicros - view.fromMicros) * share;
  show(view.fromMicros + byMicros, view.toMicros + byMicros);
}

/**
 * Moves a time span into view. Zooms out only if it is longer than the current range.
 *
 * @param {Span} span
 */
export function bringIntoView({ fromMicros, toMicros }) {
  const spanMicros = view.toMicros - view.fromMicros;
  const middleMicros = (fromMicros + toMicros) / 2;
  const isLonger = toMicros - fromMicros > spanMicros * 0.9;
  const halfMicros = isLonger ? (toMicros - fromMicros) * 0.6 : spanMicros / 2;
  show(middleMicros - halfMicros, middleMicros + halfMicros);
}
