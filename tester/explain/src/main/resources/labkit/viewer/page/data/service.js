// Looks up what the kit has inferred about the replicated service; see ServiceData.java.

import { firstAtLeast, placesOf } from '../lib/lists.js';
import { required } from '../lib/required.js';
import { groupOf, isDuring, mainRun } from './run.js';

/** @type {Map<string, Entry[]>} by group and index */
let entriesByIndex = new Map();

/** @type {Map<string, Entry[]>} each key's successful writes, in log order */
let writesByKey = new Map();

/** @type {Map<number, ServiceData.Attempt[]>} */
let attemptsByOperation = new Map();

/** @type {Map<number, ServiceData.WrongResult>} */
let findingsByOperation = new Map();

/** Whether the service's indexes differ from the RPCs', as when Raft hides no-op entries. */
export let areIndexesShifted = false;

export function indexService() {
  const { entries, attempts, findings } = mainRun.service;
  entries.forEach((entry, position) => (entry.position = position));
  // Then no request can be matched with an entry that was sent, and so none has a term.
  areIndexesShifted =
    entries.length > 0 &&
    entries.every(({ term }) => term === 0) &&
    mainRun.cluster.commands.some((table) => table.entries.some(({ term }) => term > 0));
  entriesByIndex = Map.groupBy(entries, ({ group, index }) => `${group}/${index}`);
  writesByKey = Map.groupBy(
    entries.filter(({ newVersion }) => newVersion !== undefined),
    ({ key }) => key,
  );
  attemptsByOperation = Map.groupBy(attempts, ({ operation }) => operation);
  findingsByOperation = new Map(findings.map((finding) => [finding.operation, finding]));
}

export const hasService = () => mainRun.service.entries.length > 0;

/** @param {number} operation */
export const findingOf = (operation) => findingsByOperation.get(operation);

/** @param {number} operation */
export const loggedAttemptsOf = (operation) => attemptsByOperation.get(operation) ?? [];

/**
 * The requests at an index, as of some time. Lab 5 may reuse a group's number for a new log.
 *
 * @param {number} group
 * @param {number} index
 * @param {number} micros
 */
function requestsAtIndex(group, index, micros) {
  const life = mainRun.groups.findLast((it) => it.number === group && it.fromMicros <= micros);
  const all = entriesByIndex.get(`${group}/${index}`) ?? [];
  return all.filter(({ seenMicros }) => !life || isDuring(life, seenMicros));
}

/**
 * The requests in a server's entry. There are several if the service batches them.
 *
 * @param {Server} server
 * @param {number} index
 * @param {number} term
 */
export function requestsIn(server, index, term) {
  if (areIndexesShifted) return [];
  const all = requestsAtIndex(groupOf(server.number), index, server.atMicros);
  const exact = all.filter((it) => term > 0 && it.term === term);
  if (exact.length > 0 || index > server.commit) return exact;
  return all.filter((it) => it.isCommitted && (it.term === 0 || term === 0));
}

/**
 * The requests that were committed in place of an entry.
 *
 * @param {Entry} entry
 */
export const replacementsOf = ({ group, index, seenMicros }) =>
  requestsAtIndex(group, index, seenMicros).filter(({ isCommitted }) => isCommitted);

/** The keys that the log writes. Lab 4A's services have the single key ''. */
export const writtenKeys = () => [...writesByKey.keys()];

/**
 * The last write to a key among the entries that a server has applied. Null if there is none, and
 * undefined if the kit cannot tell.
 *
 * @param {Server} server
 * @param {string} key
 */
export function lastWriteAt({ applied }, key) {
  if (applied < 0 || applied > mainRun.service.knownThrough) return undefined;
  const writes = writesByKey.get(key) ?? [];
  return writes[firstAtLeast(writes.length, (i) => writes[i].index, applied + 1) - 1] ?? null;
}

/**
 * Where a server's current snapshot came from, in a few words; empty if that is unknown.
 *
 * @param {Server} server
 */
export function snapshotSource({ number, snapshot }) {
  if (snapshot <= 0) return '';
  const senders = mainRun.service.restores
    .filter(({ server, index }) => server === number && index === snapshot)
    .map(({ sender }) => sender);
  const sender = senders.find((it) => it >= 0);
  if (sender !== undefined) return 'from S' + sender;
  // A snapshot beyond what the server has applied is being installed, so it is not its own.
  const isOwn = mainRun.cluster.areLogsReadable && !senders.includes(UNKNOWN_SENDER);
  return isOwn && !wasSentSnapshot(number, snapshot) ? 'its own' : '';
}

const UNKNOWN_SENDER = -2;

/**
 * Whether a server's snapshot reached an index before its service did.
 *
 * @param {number} number
 * @param {number} index
 */
function wasSentSnapshot(number, index) {
  const { states } = required(mainRun.cluster.servers.find((it) => it.number === number));
  return required(states.find(({ snapshot }) => snapshot === index)).applied < index;
}

/**
 * An operation's RPCs or its call of submit(), in order, each with the entries it may have become.
 *
 * @param {number} operation
 * @returns {Attempt[]}
 */
export function attemptsOf(operation) {
  const { messages, service, operations } = mainRun;
  const logged = new Set(loggedAttemptsOf(operation));
  const loggedByMessage = new Map([...logged].map((attempt) => [attempt.message, attempt]));
  /** @type {(Partial<ServiceData.Attempt> & Pick<Attempt, 'atMicros' | 'message' | 'server'>)[]} */
  const attempts = placesOf(messages.operation, (its) => its === operation).map((message) => {
    const known = loggedByMessage.get(message);
    if (known) logged.delete(known);
    const server = messages.parties[messages.to[message]].number;
    return { ...known, message, server, atMicros: messages.sentMicros[message] };
  });
  for (const other of logged) attempts.push({ ...other, atMicros: other.deliveredMicros });
  const { submittedTo, fromMicros } = operations[operation];
  if (submittedTo !== undefined && attempts.length === 0) {
    attempts.push({ message: -1, server: submittedTo, atMicros: fromMicros });
  }
  let count = 0;
  return attempts
    .sort((a, b) => a.atMicros - b.atMicros)
    .map((attempt) => ({
      ...attempt,
      number: attempt.isCopy ? undefined : ++count,
      isSubmit: submittedTo !== undefined,
      hasTooManyEntries: attempt.entries?.length === 0 && !attempt.isWrong,
      entries: (attempt.entries ?? []).map((i) => service.entries[i]),
    }));
}

/** @param {Attempt} attempt */
export const isUneventful = ({ entries, isWrong, isCopy, hasTooManyEntries }) =>
  entries.length === 0 && !isWrong && !isCopy && !hasTooManyEntries;

/**
 * @param {Entry} entry
 * @param {Server[]} servers
 */
export const isHeld = ({ index, term }, servers) =>
  servers.some(({ log }) =>
    log.some((run) => run.first <= index && index <= run.last && [0, run.term].includes(term)),
  );
