// The layout of the lanes.

import { sum } from '../../lib/lists.js';
import { required } from '../../lib/required.js';
import {
  isConcerned,
  isGroupInView,
  isLaneShown,
  isOperationShown,
  isSelectedParty,
  isShardShown,
  isStepOfShown,
  shown,
} from '../../state/filters.js';
import {
  areSeveralGroups,
  data,
  laneOf,
  lanes,
  lanesOf,
  operationEndMicros,
  pane,
} from '../../state/pane.js';
import { reachingIntoView, view, xOf } from '../../state/viewport.js';

const GROUP_LANE = 18;

const SHARD_LANE = 14;
export const SHARD_LANE_WITH_STEPS = 32;

export const AXIS = 20;
export const STRIP = 15; // height of a band of the network

/** The lanes share the height. Lanes of servers shrink last, so that all stay visible. */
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
  /**
   * @param {Lane} lane
   * @param {number} height
   */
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
  for (const lane of lanes) if ('phases' in lane) Object.assign(lane, { y, height: 0 });
  shards.forEach((lane, i) => place(lane, shardHeights[i] + more));
  for (const lane of lanes) {
    if (lane.kind === 'group' && groups.includes(lane)) place(lane, GROUP_LANE + more);
    if (lane.kind === 'server' && servers.includes(lane))
      place(lane, small.includes(lane) ? GROUP_LANE + more : serverHeight);
  }
  view.bottom = y;
}

/**
 * Whether it is the store beside groups of replicas: there is little to tell of it.
 *
 * @param {ServerLane} lane
 */
const isWithoutLog = ({ phases }) =>
  areSeveralGroups() && phases.every(({ role }) => role === 'RUNNING' || role === 'DOWN');

// Makes lanes as high as possible. If there is too little room, clients without operations in view
// become thin lines, or disappear if a key is selected. Clients that the verdict mentions get their
// height first.
/**
 * @param {Lane[]} clients
 * @param {number} room
 */
function clientHeights(clients, room) {
  const folded = new Set(
    clients
      .filter(waitsOnly)
      .slice(1)
      .filter((lane) => !isSelectedParty('CLIENT', lane.number)),
  );
  const heights = heightsOf(
    clients.filter((lane) => !folded.has(lane)),
    room,
  );
  return clients.map((lane) => (folded.has(lane) ? 0 : required(heights.shift())));
}

const MANY_WAIT = 5;

/**
 * Whether a lane has only waiting operations. Of many such lanes only one is shown, with their
 * number.
 *
 * @param {Lane} lane
 */
const waitsOnly = (lane) =>
  pane.waiting.size > MANY_WAIT &&
  callsNow(lane, (_, i) => pane.waiting.has(i)) &&
  !callsNow(lane, (_, i) => !pane.waiting.has(i));

/**
 * @param {Lane[]} clients
 * @param {number} room
 */
function heightsOf(clients, room) {
  const rest = shown.key === '' ? 4 : 0;
  const busy = clients.map(
    (lane) =>
      callsNow(lane, isOperationShown) || movesNow(lane) || isSelectedParty('CLIENT', lane.number),
  );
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

/**
 * Whether a client has such an operation in view.
 *
 * @param {Lane} lane
 * @param {(operation: Operation, index: number) => boolean} isSuch
 */
function callsNow(lane, isSuch) {
  const [first, end] = operationsInView(lane);
  for (let i = first; i < end; i++) {
    const operation = data.operations[lane.operations[i]];
    if (operationEndMicros(operation) >= view.fromMicros && isSuch(operation, lane.operations[i]))
      return true;
  }
  return false;
}

/** @param {Lane} lane */
export const operationsInView = (lane) =>
  reachingIntoView(lane.latestMicros, (i) => data.operations[lane.operations[i]].fromMicros);

/** The kinds of bands in this run. Each has a row above the servers. */
export function stripKinds() {
  return [...new Set(data.bands.map((band) => band.kind))];
}

/**
 * The place of an operation.
 *
 * @param {number} i
 */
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

/**
 * The bar of a server's roles. Below it are the row of marks and the row of indices, if they fit.
 *
 * @param {Lane} lane
 */
export function roleBar(lane) {
  const isAlone = lane.height < PROGRESS_NEEDS - 14;
  const height = isAlone
    ? Math.max(2, Math.min(18, lane.height - 3))
    : Math.max(6, Math.min(18, lane.height * 0.36));
  const y = lane.y + Math.min(6, lane.height * 0.06);
  return { y1: y, y2: y + height };
}

/** @param {Lane} lane */
export const marksY = (lane) =>
  lane.kind === 'server' ? roleBar(lane).y2 + 8 : lane.y + lane.height / 2;
export const MARKS_NEED = 30;
export const PROGRESS_NEEDS = 40;

/**
 * The row of indices, which is the row of marks if there is no room for another.
 *
 * @param {Lane} lane
 */
export const progressY = (lane) => roleBar(lane).y2 + (lane.height < PROGRESS_NEEDS ? 8 : 20);

/**
 * Whether a client moves a shown shard in the time in view.
 *
 * @param {Lane} lane
 */
function movesNow(lane) {
  const { from, lane: laneOfParty, sentMicros, endsMicros } = data.messages;
  for (const i of pane.shardMoves) {
    const isInView = endsMicros[i] >= view.fromMicros && sentMicros[i] <= view.toMicros;
    if (isInView && laneOfParty[from[i]] === lane && isStepOfShown(i)) return true;
  }
  return false;
}

/**
 * The lane of the shard that a mark is about, if it is shown.
 *
 * @param {PageData.Mark} mark
 */
export function laneOfShard(mark) {
  const lane = laneOf('shard', mark.shard);
  return lane && lane.height > 0 ? lane : undefined;
}
