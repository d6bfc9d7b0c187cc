// The range of time that the timeline shows.

import { firstAtLeast, lastBegun } from '../lib/lists.js';
import { redraw } from './frames.js';
import { areSeveralGroups, data } from './pane.js';

export let GUTTER = 46; // pixels at the left, for the names of the lanes

export function fitGutter() {
  GUTTER = areSeveralGroups() ? 62 : 46;
}

const SHORTEST_MICROS = 50;

/** The range and sizes. `height` is the current pane's, and `whole` is the canvas's. */
export const view = {
  fromMicros: 0,
  toMicros: 1,
  width: 1,
  whole: 1,
  height: 1,
  scale: undefined,
  stripsY: 0,
  bottom: 0,
};

export const xOf = (micros) => GUTTER + (micros - view.fromMicros) * view.scale;
export const microsAt = (x) => view.fromMicros + (x - GUTTER) / view.scale;

export const isInPlot = (x) => x >= GUTTER && x <= view.width;

export const inPlot = (x) => Math.max(GUTTER, Math.min(view.width, x));

export const moment = (micros) => ({ fromMicros: micros, toMicros: micros });

/** The range [first, end) of places whose times are in view. */
export const placesInView = (length, microsOf) => [
  firstAtLeast(length, microsOf, view.fromMicros),
  firstAtLeast(length, microsOf, view.toMicros),
];

/** The range [first, end) of places that has all items that overlap the view, and perhaps others. */
export function reachingIntoView(latestMicros, startMicrosOf) {
  const first = firstAtLeast(latestMicros.length, (i) => latestMicros[i], view.fromMicros);
  return [first, Math.max(first, firstAtLeast(latestMicros.length, startMicrosOf, view.toMicros))];
}

/** The places of the items that last into the view, in a list in which each ends the one before. */
export function* lastingInView(list) {
  for (let i = lastBegun(list, view.fromMicros); list[i]?.atMicros <= view.toMicros; i++) yield i;
}

/** The phases in view that are at least a pixel wide, as [place, x1, x2], within a span of time. */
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

export function show(fromMicros, toMicros) {
  const marginMicros = Math.max(500, data.endMicros * 0.02);
  const mostMicros = data.endMicros + 2 * marginMicros;
  const spanMicros = Math.min(mostMicros, Math.max(SHORTEST_MICROS, toMicros - fromMicros));
  const beginMicros = (fromMicros + toMicros) / 2 - spanMicros / 2;
  const latestMicros = data.endMicros + marginMicros - spanMicros;
  view.fromMicros = Math.max(-marginMicros, Math.min(beginMicros, latestMicros));
  view.toMicros = view.fromMicros + spanMicros;
  view.scale = (view.width - GUTTER) / spanMicros;
  redraw();
}

export const showWhole = () => show(-data.endMicros * 0.01 - 200, data.endMicros * 1.01 + 200);

export function showStart() {
  const { fromMicros, toMicros } = data.focus;
  const spanMicros = toMicros - fromMicros;
  const marginMicros = Math.max(spanMicros * 0.03, spanMicros < 1000 ? 1000 : 0);
  show(fromMicros - marginMicros, toMicros + marginMicros);
}

export function zoom(factor, aroundMicros = (view.fromMicros + view.toMicros) / 2) {
  const spanMicros = view.toMicros - view.fromMicros;
  const kept = Math.max(SHORTEST_MICROS, spanMicros * factor) / spanMicros;
  show(
    aroundMicros - (aroundMicros - view.fromMicros) * kept,
    aroundMicros + (view.toMicros - aroundMicros) * kept,
  );
}

export function move(share) {
  const byMicros = (view.toMicros - view.fromMicros) * share;
  show(view.fromMicros + byMicros, view.toMicros + byMicros);
}

/** Moves a time span into view. Zooms out only if it is longer than the current range. */
export function bringIntoView({ fromMicros, toMicros }) {
  const spanMicros = view.toMicros - view.fromMicros;
  const middleMicros = (fromMicros + toMicros) / 2;
  const isLonger = toMicros - fromMicros > spanMicros * 0.9;
  const halfMicros = isLonger ? (toMicros - fromMicros) * 0.6 : spanMicros / 2;
  show(middleMicros - halfMicros, middleMicros + halfMicros);
}

/** Adapts to a new size of the canvas. Keeps the time at the left edge and the scale. */
export function resize(width, whole) {
  const { scale } = view;
  Object.assign(view, { width, whole, height: whole });
  if (scale === undefined) showStart();
  else show(view.fromMicros, view.fromMicros + (width - GUTTER) / scale);
}
