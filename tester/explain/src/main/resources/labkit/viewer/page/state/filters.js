// The filters. Search also finds hidden items, and no filter hides the selected one or its lane.

import { MARKS } from '../data/names.js';
import { groupOf } from '../data/run.js';
import { data, laneOf, pane, serversOf } from './pane.js';
import { followedOperation, selected, selectedParties } from './place.js';
import { involvedClients } from './story.js';
import { view } from './viewport.js';

export const shown = {
  kinds: /** @type {boolean[]} */ ([]), // for each kind of message, whether it is shown
  heartbeats: false,
  replies: true,
  lost: true,
  allArrows: false, // draws all messages as arrows, however many
  marks: /** @type {Record<string, boolean>} */ ({}), // for each kind of mark, whether it is shown
  hiddenServers: /** @type {Set<number>} */ (new Set()),
  allShards: false, // includes shards other than the selected key's
  allClients: true, // includes clients that are not involved in the failure
  key: '',
};

// Marks that are usually many and say little. They are hidden if there are more than MANY.
const QUIET_MARKS = ['SAVE', 'APPLY'];
const MANY = 200;

// Of more servers in several groups only the groups are shown at first.
const MANY_SERVERS = 9;

export function startFilters() {
  shown.allClients = involvedClients() === null;
  shown.heartbeats = data.focus.isAboutRpcs;
  shown.kinds = data.messages.kinds.map(() => true);
  shown.key = data.operations.some(({ key }) => key !== data.focus.key) ? data.focus.key : '';
  if (data.shards.length > 0 || data.servers.length > MANY_SERVERS) {
    for (const { number } of data.servers) {
      const group = groupOf(number);
      if (laneOf('group', group) && !hasServerError(group)) shown.hiddenServers.add(number);
    }
  }
  for (const [kind, count] of Object.entries(markCounts())) {
    shown.marks[kind] = !(QUIET_MARKS.includes(kind) && count > MANY);
  }
}

/**
 * Whether an error is about one of this group's servers rather than about sharding.
 *
 * @param {number} group
 */
const hasServerError = (group) =>
  pane.errorMarks.some((i) => {
    const { server, shard } = data.marks[i];
    return groupOf(server) === group && shard === undefined;
  });

/** The number of marks of each kind, in the order of MARKS. */
export function markCounts() {
  /** @type {Record<string, number>} */
  const counts = {};
  for (const kind of Object.keys(MARKS)) counts[kind] = 0;
  for (const mark of data.marks) counts[mark.kind]++;
  return Object.fromEntries(Object.entries(counts).filter(([, count]) => count > 0));
}

/**
 * @param {Party['kind']} kind
 * @param {number} number
 */
export const isSelectedParty = (kind, number) =>
  selectedParties.some((it) => it.kind === kind && it.number === number);

/**
 * A group's lane can stand in for its servers, except for a message from one to another.
 *
 * @param {number} number
 */
const isNeededBySelection = (number) =>
  isSelectedParty('SERVER', number) &&
  (!laneOf('group', groupOf(number)) ||
    selected?.type === 'role' ||
    selectedParties.filter((it) => it.kind === 'SERVER' && groupOf(it.number) === groupOf(number))
      .length > 1);

/** @param {number} number */
const isServerShown = (number) => !shown.hiddenServers.has(number) || isNeededBySelection(number);

/** @param {Operation} operation */
export const isOperationShown = (operation) =>
  shown.key === '' || operation.key === shown.key || operation === followedOperation();

/** @param {number} i */
export function isMessageShown(i) {
  const { messages } = data;
  const passesFilters =
    shown.kinds[messages.kind[i]] &&
    (shown.heartbeats || messages.empty[i] === 0) &&
    (shown.lost || messages.lostMicros[i] < 0);
  return (passesFilters || pane.focusedMessages.has(i)) && isOfShownOperation(i) && hasLanes(i);
}

/** @param {number} i */
export function hasLanes(i) {
  const { from, to, lane } = data.messages;
  const [sender, receiver] = [lane[from[i]], lane[to[i]]];
  // Within a group whose servers are not shown, messages are not either.
  return sender !== receiver && isLaneShown(sender) && isLaneShown(receiver);
}

/**
 * Whether a message is not from a client, or belongs to a shown operation or shard.
 *
 * @param {number} i
 */
function isOfShownOperation(i) {
  const { messages } = data;
  if (shown.key === '' || messages.lane[messages.from[i]].kind !== 'client') return true;
  if (isStepOfShown(i)) return true;
  return messages.operation[i] >= 0 && isOperationShown(data.operations[messages.operation[i]]);
}

/**
 * Errors are always shown.
 *
 * @param {PageData.Mark} mark
 */
export const isMarkShown = (mark) => mark.kind === 'ERROR' || shown.marks[mark.kind];

/**
 * Clients without operations, such as Lab 5's controllers, always stay.
 *
 * @param {number} number
 */
const isClientShown = (number) =>
  shown.allClients ||
  isSelectedParty('CLIENT', number) ||
  pane.involvedClients.has(number) ||
  !pane.callers.has(number);

/** @param {Lane | undefined} lane */
export const isLaneShown = (lane) =>
  lane !== undefined &&
  (lane.kind !== 'client' || isClientShown(lane.number)) &&
  (lane.kind !== 'server' || isServerShown(lane.number)) &&
  (lane.kind !== 'group' || isGroupInView(lane));

/**
 * The lane in which a server is shown: its own, or its group's.
 *
 * @param {number} number
 */
export function laneOfServer(number) {
  const own = laneOf('server', number);
  return own && !isServerShown(number) ? (laneOf('group', groupOf(number)) ?? own) : own;
}

/**
 * @param {GroupLane} lane
 * @param {number} fromMicros
 * @param {number} toMicros
 */
const existsIn = ({ lives }, fromMicros, toMicros) =>
  lives.some((life) => life.fromMicros <= toMicros && (life.toMicros ?? Infinity) >= fromMicros);

/** @param {GroupLane} lane */
export const isGroupInView = (lane) => existsIn(lane, view.fromMicros, view.toMicros);

/** @param {number} group */
export const isGroupOpen = (group) =>
  serversOf(group).some(({ number }) => !shown.hiddenServers.has(number));

/**
 * @param {number} number
 * @param {boolean} isOn
 */
export function showServer(number, isOn) {
  if (isOn) shown.hiddenServers.delete(number);
  else shown.hiddenServers.add(number);
}

/**
 * If a key is selected, only the lane of its shard is shown.
 *
 * @param {number} number
 */
export function isShardShown(number) {
  const ofKey = data.shardsOfKeys[shown.key];
  return shown.allShards || ofKey === undefined || number === ofKey;
}

/** @param {number} i */
export const isStepOfShown = (i) => pane.shardMoves.has(i) && isShardShown(data.messages.shard[i]);

/**
 * Whether the failure is about this shard, or it is the only one that is shown.
 *
 * @param {number} number
 * @param {number} count
 */
export const isConcerned = (number, count) => count === 1 || concernedShards().has(number);

/** The shards that an error is about, and those that no group has served for a long time at the end. */
export function concernedShards() {
  const stuck = data.shards.filter(({ phases }) => phases.at(-1)?.missing).map((it) => it.number);
  return new Set([...stuck, ...pane.errorMarks.flatMap((i) => data.marks[i].shard ?? [])]);
}
