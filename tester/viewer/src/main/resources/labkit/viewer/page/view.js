// The range of time that is shown, and the layout of the lanes.

import { isLaneShown, isOperationShown, shown } from './filters.js';
import { redraw } from './frames.js';
import { GROUP_LANE, areSeveralGroups, isGroupInView } from './groups.js';
import { data, firstAtLeast, lanes, lanesOf, lastBegun, operationEndMicros, pane } from './run.js';
import {
  SHARD_LANE,
  SHARD_LANE_WITH_STEPS,
  isConcerned,
  isShardShown,
  movesNow,
} from './shards.js';

export let GUTTER = 46; // pixels at the left, for the names of the lanes

export function fitGutter() {
  GUTTER = areSeveralGroups() ? 62 : 46;
}

export const AXIS = 20;
export const STRIP = 15; // height of a band of the network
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

// ---- Layout: the lanes share the height. Lanes of servers shrink last, so that all stay visible.

export function layOut() {
  const clients = lanesOf('client').filter(isLaneShown);
  for (const lane of lanesOf('client')) Object.assign(lane, { y: 0, height: 0 });
  const servers = lanesOf('server').filter(isLaneShown);
  const strips = stripKinds().length;
  const shards = lanesOf('shard').filter(({ number }) => isShardShown(number));
  const groups = lanesOf('group').filter(isGroupInView);
  const shardHeights = shards.map(({ number }) =>
    isConcerned(number, shards.length) ? SHARD_LANE_WITH_STEPS : SHARD_LANE,
  );
  const small = servers.filter(isWithoutLog);
  const smallLanes = shards.length + groups.length + small.length;
  const fixed = sum(shardHeights) + (groups.length + small.length) * GROUP_LANE;
  const room = view.height - AXIS - STRIP - 8 - strips * STRIP - 6 - fixed;
  const heights = clientHeights(
    clients,
    Math.min(room * 0.5, Math.max(room * 0.25, room - servers.length * 50)),
  );
  const left = room - sum(heights);
  const serverHeight = Math.min(160, left / Math.max(1, servers.length - small.length));

  // If no lane needs the rest of the height, all small ones get some of it.
  const isRoomLeft = servers.length === small.length && smallLanes > 0;
  const more = isRoomLeft ? Math.max(0, Math.min(6, left / smallLanes)) : 0;

  let y = AXIS;
  const place = (lane, height) => {
    Object.assign(lane, { y, height });
    y += height;
  };
  place(lanes[0], STRIP + 4);
  y += 2;
  clients.forEach((lane, i) => place(lane, heights[i]));
  y += 4;
  view.stripsY = y;
  y += strips * STRIP;
  for (const lane of lanes) if (lane.phases) Object.assign(lane, { y, height: 0 });
  shards.forEach((lane, i) => place(lane, shardHeights[i] + more));
  for (const lane of lanes) {
    if (groups.includes(lane)) place(lane, GROUP_LANE + more);
    if (servers.includes(lane))
      place(lane, small.includes(lane) ? GROUP_LANE + more : serverHeight);
  }
  view.bottom = y;
}

/** Whether it is the store beside groups of replicas: there is little to tell of it. */
const isWithoutLog = ({ phases }) =>
  areSeveralGroups() && phases.every(({ role }) => role === 'RUNNING' || role === 'DOWN');

// Makes lanes as high as possible. If there is too little room, clients without operations in view
// become thin lines, or disappear if a key is selected. Clients that the verdict mentions get their
// height first.
function clientHeights(clients, room) {
  const folded = new Set(clients.filter(waitsOnly).slice(1));
  const heights = heightsOf(
    clients.filter((lane) => !folded.has(lane)),
    room,
  );
  return clients.map((lane) => (folded.has(lane) ? 0 : heights.shift()));
}

const MANY_WAIT = 5;

/**
 * Whether a lane has only waiting operations. Of many such lanes only one is shown, with their
 * number.
 */
const waitsOnly = (lane) =>
  pane.waiting.size > MANY_WAIT &&
  callsNow(lane, (_, i) => pane.waiting.has(i)) &&
  !callsNow(lane, (_, i) => !pane.waiting.has(i));

function heightsOf(clients, room) {
  const rest = shown.key === '' ? 4 : 0;
  const busy = clients.map((lane) => callsNow(lane, isOperationShown) || movesNow(lane));
  for (const height of [26, 22, 18, 15]) {
    const heights = clients.map((lane, i) => (rest > 0 || busy[i] ? height * lane.rows : 0));
    if (sum(heights) <= room) return heights;
  }
  const first = clients.map((lane) => callsNow(lane, (_, i) => pane.focused.has(i)));
  const heights = clients.map((lane, i) => (first[i] ? 18 : busy[i] ? 15 : rest) * lane.rows);
  const firstHeight = sum(heights.filter((_, i) => first[i]));
  const others = sum(heights) - firstHeight;
  const share = Math.min(1, Math.max(0, room - firstHeight) / Math.max(1, others));
  const firstShare = Math.min(1, room / Math.max(1, firstHeight));
  return heights.map((height, i) => height * (first[i] ? firstShare : share));
}

export const sum = (numbers) => numbers.reduce((total, number) => total + number, 0);

/** Whether a client has such an operation in view. */
function callsNow(lane, isSuch) {
  const [first, end] = operationsInView(lane);
  for (let i = first; i < end; i++) {
    const operation = data.operations[lane.operations[i]];
    if (operationEndMicros(operation) >= view.fromMicros && isSuch(operation, lane.operations[i]))
      return true;
  }
  return false;
}

export const operationsInView = (lane) =>
  reachingIntoView(lane.latestMicros, (i) => data.operations[lane.operations[i]].fromMicros);

/** The kinds of bands in this run. Each has a row above the servers. */
export function stripKinds() {
  return [...new Set(data.bands.map((band) => band.kind))];
}

/** The place of an operation. */
export function operationBox(i) {
  const operation = data.operations[i];
  const { lane } = operation;
  const height = lane.height / lane.rows;
  const y = lane.y + operation.row * height;
  return {
    x1: xOf(operation.fromMicros),
    x2: xOf(operationEndMicros(operation)),
    y1: y + 1,
    y2: y + height - 1,
  };
}

/** The bar of a server's roles. Below it are the row of marks and the row of indices, if they fit. */
export function roleBar(lane) {
  const isAlone = lane.height < PROGRESS_NEEDS - 14;
  const height = isAlone
    ? Math.max(2, Math.min(18, lane.height - 3))
    : Math.max(6, Math.min(18, lane.height * 0.36));
  const y = lane.y + Math.min(6, lane.height * 0.06);
  return { y1: y, y2: y + height };
}

export const marksY = (lane) =>
  lane.kind === 'server' ? roleBar(lane).y2 + 8 : lane.y + lane.height / 2;
export const MARKS_NEED = 30;
export const PROGRESS_NEEDS = 40;

/** The row of indices, which is the row of marks if there is no room for another. */
export const progressY = (lane) => roleBar(lane).y2 + (lane.height < PROGRESS_NEEDS ? 8 : 20);
