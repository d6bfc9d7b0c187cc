// The cluster at one moment of the run. A moment is {micros, event}; see ClusterData.java. An event
// of Infinity stands for the last event at that time.

import { begunAt, firstAtLeast } from '../lib/lists.js';
import { indexRange } from '../lib/text.js';
import { ROLES, clientName } from './names.js';
import { groupOf, isDuring, livesOf, mainRun } from './run.js';
import { areIndexesShifted, isHeld, requestsIn, snapshotSource } from './service.js';

const TERM_COLORS = 8;
/** @type {ClusterData.State} */
const NO_STATE = {
  event: -1,
  atMicros: 0,
  role: 'DOWN',
  term: -1,
  vote: -1,
  snapshot: 0,
  log: -1,
  commit: -1,
  applied: -1,
};

/**
 * The name of the color for a term or a group. Unknown terms are gray.
 *
 * @param {number} term
 */
export const termColor = (term) => 'term-' + (term > 0 ? 1 + ((term - 1) % TERM_COLORS) : 0);

/**
 * @param {Change} change
 * @param {Moment} moment
 */
export const hasHappened = (change, { micros, event }) =>
  change.atMicros <= micros && change.event <= event;

/**
 * The position of the last change that has happened by a moment; -1 if there is none.
 *
 * @param {Change[]} changes
 * @param {Moment} moment
 */
export const lastPosition = (changes, moment) =>
  firstAtLeast(changes.length, (i) => (hasHappened(changes[i], moment) ? 0 : 1), 1) - 1;

/**
 * A log as runs of equal terms: [{first, last, term}].
 *
 * @param {number} position
 */
function logAt(position) {
  const { logs } = mainRun.cluster;
  const runs = [];
  for (let run = logs[position]; run; run = logs[run[3]]) {
    runs.push({ first: run[0], last: run[1], term: run[2] });
  }
  return runs.reverse();
}

/**
 * @param {ClusterData.History} history
 * @param {Moment} moment
 * @returns {Server}
 */
function serverAt({ number, hasLog, states }, moment) {
  const state = states[lastPosition(states, moment)] ?? NO_STATE;
  const snapshot = Math.max(0, state.snapshot);
  let log = logAt(state.log);
  // If the RPCs are unreadable, the only entries known to exist are those that were applied.
  if (!mainRun.cluster.areLogsReadable && state.commit > snapshot) {
    log = [{ first: snapshot + 1, last: state.commit, term: 0 }];
  }
  return {
    ...state,
    number,
    name: 'S' + number,
    hasLog,
    hasStarted: state !== NO_STATE,
    isPaused: state.role !== 'DOWN' && isPausedAt(number, moment),
    log,
    /** The last index before its log starts. */
    base: log.length > 0 ? log[0].first - 1 : snapshot,
    last: log.at(-1)?.last ?? snapshot,
  };
}

/**
 * @param {number} number
 * @param {Moment} moment
 */
function isPausedAt(number, moment) {
  const { steps } = mainRun.cluster;
  return steps[lastPosition(steps, moment)]?.paused.includes(number) ?? false;
}

/**
 * The groups that exist at a moment, each with its servers and the sides of its partition.
 *
 * @param {Moment} moment
 * @returns {Group[]}
 */
export function groupsAt(moment) {
  const { servers, partitions } = mainRun.cluster;
  const happened = partitions.slice(0, lastPosition(partitions, moment) + 1);
  return [...new Set(servers.map(({ number }) => groupOf(number)))]
    .filter((number) => livesOf(mainRun, number).some((life) => isDuring(life, moment.micros)))
    .map((number) => {
      const sides = happened.findLast(({ group }) => group === number)?.sides ?? [];
      return {
        number,
        sides: sides.length > 1 ? sides : [],
        servers: servers
          .filter((server) => groupOf(server.number) === number)
          .map((server) => serverAt(server, moment)),
      };
    });
}

/** @param {Moment} moment */
export const serversAt = (moment) => groupsAt(moment).flatMap(({ servers }) => servers);

/**
 * Whether an entry is known to exist by a moment. A request may wait for a lock before it gets one.
 *
 * @param {Entry} entry
 * @param {Moment} moment
 */
export const isAppended = (entry, moment) =>
  entry.seenMicros <= moment.micros ||
  groupsAt(moment).some(({ number, servers }) => number === entry.group && isHeld(entry, servers));

/**
 * @param {Group} group
 * @param {Server} a
 * @param {Server} b
 */
export const canReach = ({ sides }, a, b) =>
  a.role !== 'DOWN' &&
  b.role !== 'DOWN' &&
  (sides.length === 0 || sides.some((side) => side.includes(a.number) && side.includes(b.number)));

/**
 * The command of an entry; empty if it is unknown.
 *
 * @param {Server} server
 * @param {number} index
 * @param {number} term
 */
export function commandAt(server, index, term) {
  const requests = requestsIn(server, index, term);
  if (requests.length > 0) return requests.map(({ label }) => label).join(', ');
  const table = mainRun.cluster.commands.findLast(
    ({ group, event }) => group === groupOf(server.number) && event <= server.event,
  );
  if (!table) return '';
  table.byPosition ??= new Map(table.entries.map((it) => [`${it.index}/${it.term}`, it.text]));
  const applied =
    index <= server.commit && !areIndexesShifted ? table.byPosition.get(`${index}/0`) : undefined;
  return (term > 0 ? table.byPosition.get(`${index}/${term}`) : undefined) ?? applied ?? '';
}

/**
 * An operation as it stands at a moment; null if it has not been called yet.
 *
 * @param {number} index
 * @param {Moment} moment
 * @returns {Call | null}
 */
export function callAt(index, moment) {
  const operation = mainRun.operations[index];
  const call = { atMicros: operation.fromMicros, event: operation.fromEvent };
  const result = { atMicros: operation.toMicros ?? Infinity, event: operation.toEvent };
  if (!hasHappened(call, moment)) return null;
  return { ...operation, index, isPending: !hasHappened(result, moment) };
}

/** Finds the calls on a key that are part of one without, as a lock's Gets and Puts are. */
export function indexNestedCalls() {
  const { operations } = mainRun;
  /** @type {Map<number, number>} */
  const outermost = new Map();
  operations.forEach((operation, i) => {
    const outer = outermost.get(operation.client) ?? -1;
    const outerEnd = operations[outer]?.toEvent;
    if (operation.key === '') outermost.set(operation.client, i);
    else if (outerEnd < 0 || outerEnd > operation.fromEvent) operation.outer = outer;
  });
}

/**
 * The clients that have done anything by a moment, each with its latest call.
 *
 * @param {Moment} moment
 * @returns {Client[]}
 */
export function clientsAt(moment) {
  const { operations, clients, cluster } = mainRun;
  /** @type {Map<number, Call>} */
  const calls = new Map();
  const end = firstAtLeast(operations.length, (i) => operations[i].fromMicros, moment.micros + 1);
  for (let i = end - 1; i >= 0 && calls.size < clients.length; i--) {
    const call = calls.has(operations[i].client) ? null : callAt(operations[i].outer ?? i, moment);
    if (call) calls.set(call.client, call);
  }
  const happened = cluster.reaches.slice(0, lastPosition(cluster.reaches, moment) + 1);
  const reaches = new Map(happened.map(({ client, servers }) => [client, servers]));
  const restricted = [...reaches.keys()].filter((client) => reaches.get(client));
  return [...new Set([...calls.keys(), ...restricted])]
    .sort((a, b) => a - b)
    .map((number) => ({
      number,
      name: clientName(number),
      call: calls.get(number),
      reach: reaches.get(number),
    }));
}

/**
 * Each shard with the groups that serve it or have frozen it.
 *
 * @param {Moment} moment
 */
export const shardsAt = ({ micros }) =>
  mainRun.shards.flatMap(({ number, phases }) => {
    const phase = begunAt(phases, micros);
    return phase ? [{ ...phase, number }] : [];
  });

/**
 * The run's first problem, if it has occurred by this moment.
 *
 * @param {Moment} moment
 */
export function problemAt(moment) {
  const { problem } = mainRun.cluster;
  return problem && hasHappened(problem, moment) ? problem : null;
}

// ---- A server in words

/** @param {Server} server */
export function roleName({ role, hasStarted, isPaused }) {
  if (role === 'DOWN') return hasStarted ? 'crashed' : 'not started';
  return isPaused ? 'paused' : ROLES[role].name;
}

/** @param {Server} server */
function logInWords({ log, snapshot }) {
  const runs = log.slice(-6).map((run) => `${indexRange(run.first, run.last)} t${run.term || '?'}`);
  const isPartial = log.length > 6 || snapshot < 0 || !mainRun.cluster.areLogsReadable;
  if (runs.length === 0) return isPartial ? 'unknown' : 'empty';
  return (log.length > 6 ? '… ' : '') + runs.join(', ');
}

/**
 * What is known about a server, as pairs of name and value.
 *
 * @param {Server} server
 */
export function serverFacts(server) {
  if (!server.hasLog) return [];
  const { vote, snapshot, commit, applied, match = {} } = server;
  const source = snapshotSource(server);
  const matches = Object.entries(match).map(([follower, index]) => `S${follower} ${index}`);
  return [
    ['voted for', vote < 0 ? '' : 'S' + vote],
    ['snapshot', snapshot > 0 ? `through ${snapshot}${source && ` (${source})`}` : ''],
    ['log', logInWords(server)],
    ['committed', String(Math.max(0, commit))],
    ['applied', String(Math.max(0, applied))],
    ['matchIndex', matches.join(', ')],
  ].filter(([, value]) => value !== '');
}

/** @param {Server} server */
export const serverTitle = (server) =>
  `${server.name}: ${roleName(server)}${server.term > 0 ? ', term ' + server.term : ''}`;
