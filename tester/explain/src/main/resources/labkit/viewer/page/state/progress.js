// How far the problem, the calls and the RPCs have come at the cursor.

import { oneLine, withoutEmpty } from '../lib/text.js';
import { flightsOf, sentBy } from '../data/flights.js';
import { isAppended, problemAt } from '../data/moment.js';
import { mainRun } from '../data/run.js';
import { loggedAttemptsOf } from '../data/service.js';
import { cursor } from './place.js';
import { followedFinding } from './story.js';

/** Whether the cursor is at the problem, rather than merely past it. */
export const isAtProblem = () => problemAt(cursor)?.atMicros === cursor.micros;

/** The RPCs that led to the problem, while the cursor is there. */
export const problemMessages = () =>
  isAtProblem() ? mainRun.focus.messages.filter((i) => i < sentBy(cursor.micros)) : [];

/** The servers that the failure is about, once it has happened. */
export function suspectServers() {
  const replier = followedFinding(cursor.micros)?.server ?? -1;
  return [...(problemAt(cursor)?.servers ?? []), ...(replier >= 0 ? [replier] : [])];
}

/**
 * Where a pending call's entry waits, such as "at index 3"; empty if that is unknown.
 *
 * @param {number} operation
 */
function waitingPlace(operation) {
  const { messages, service } = mainRun;
  /** @param {number} micros */
  const isPast = (micros) => micros >= 0 && micros <= cursor.micros;
  /** @param {number} i */
  const isOver = (i) => isPast(messages.answeredMicros[i]) || isPast(messages.lostMicros[i]);
  const waiting = loggedAttemptsOf(operation).findLast(
    (it) => it.isMatched && !it.isCopy && isPast(it.deliveredMicros) && !isOver(it.message),
  );
  const entry = waiting && service.entries[waiting.entries[0]];
  return entry && isAppended(entry, cursor) ? 'at index ' + entry.index : '';
}

/** @param {Call} call */
export function answerText({ index, answer, isPending, isBlamed }) {
  if (!isPending) return oneLine(answer) || 'done';
  if (isBlamed && answer !== '') return 'will return ' + oneLine(answer);
  return withoutEmpty(['waiting', waitingPlace(index)]).join(' ') + '…';
}

/** @param {Call} call */
export const callText = (call) => `${oneLine(call.what)} → ${answerText(call)}`;

/**
 * What has become of an RPC by some time.
 *
 * @param {number} index
 */
export function outcomeSoFar(index, untilMicros = cursor.micros) {
  const { outcome, answeredMicros, deliveredMicros } = mainRun.messages;
  /** @param {number} micros */
  const isPast = (micros) => micros >= 0 && micros <= untilMicros;
  if (untilMicros === Infinity || isPast(answeredMicros[index]) || flightsOf(index)[0].isLost)
    return oneLine(outcome[index]);
  return isPast(deliveredMicros[index]) ? 'no reply yet' : 'in flight';
}
