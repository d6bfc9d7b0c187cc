// The recorded steps that belong to an operation, a log entry or a message.

import { lastOf } from '../lib/lists.js';
import {
  ABSENT,
  argumentsOf,
  callOfStep,
  methodOfStep,
  microsOfStep,
  stepsBeside,
  trace,
} from './code.js';
import { groupOf, mainRun } from './run.js';

/** @param {(step: number) => boolean} matches */
const stepsWhere = (matches) => [...trace.steps.keys()].filter(matches);

/**
 * @param {number} step
 * @param {string} method
 */
const isEntryOf = (step, method) =>
  trace.steps[step].position === 0 &&
  !methodOfStep(step).isLambda &&
  methodOfStep(step).name.endsWith('.' + method);

/**
 * The steps that a thread took from the start of a call until it returned.
 *
 * @param {number} entry
 */
function stepsDuringCall(entry) {
  const { thread, hasReturned } = callOfStep(entry);
  const last = hasReturned ? lastOf(stepsBeside(entry)) : Infinity;
  return stepsWhere((it) => it >= entry && it <= last && callOfStep(it).thread === thread);
}

/**
 * The step that sent a request, and those of its handler.
 *
 * @param {number} index
 */
export function stepsOfMessage(index) {
  const { sender = ABSENT, handler = ABSENT } = rpcOf(index) ?? {};
  return [...(sender >= 0 ? [sender] : []), ...(handler >= 0 ? stepsDuringCall(handler) : [])];
}

/** @param {number} message */
export const rpcOf = (message) => trace.rpcs.find((it) => it.id === mainRun.messages.id[message]);

/**
 * Whether a step belongs to the submit() call that the test has made for an operation.
 *
 * @param {number} step
 * @param {Operation} operation
 */
export function isSubmitOf(step, operation) {
  const { submittedTo, request, fromMicros, toMicros = Infinity } = operation;
  const [entry] = stepsBeside(step);
  return (
    callOfStep(entry).server === submittedTo &&
    callOfStep(entry).caller === ABSENT &&
    microsOfStep(entry) >= fromMicros &&
    microsOfStep(entry) <= toMicros &&
    isEntryOf(entry, 'submit') &&
    argumentsOf(entry).some((it) => trace.values[it].text === request)
  );
}

/**
 * The steps of an operation's submit() call, or of its clerk and the handlers of its RPCs.
 *
 * @param {number} index
 */
export function stepsOfOperation(index) {
  const operation = mainRun.operations[index];
  const { client, submittedTo, fromMicros, toMicros = Infinity } = operation;
  if (submittedTo !== undefined) {
    const entry = trace.steps.findIndex((it, step) => !it.position && isSubmitOf(step, operation));
    return entry < 0 ? [] : stepsDuringCall(entry);
  }
  /** @param {number} step */
  const isOfClerk = (step) =>
    callOfStep(step).server < 0 &&
    callOfStep(step).client === client &&
    microsOfStep(step) >= fromMicros &&
    microsOfStep(step) <= toMicros;
  const handlers = mainRun.messages.operation
    .flatMap((its, message) => (its === index ? stepsOfMessage(message) : []))
    .filter((step) => microsOfStep(step) <= toMicros);
  return [...stepsWhere(isOfClerk), ...handlers].sort((a, b) => a - b);
}

/**
 * Each time that a server's doOp() executed an entry: the last step of that call, or undefined if
 * the page does not have it.
 *
 * @param {Entry} entry
 */
export function executionsOf({ group, index, isCommitted, seenMicros }) {
  const all = mainRun.service.executions;
  const ends = stepsWhere((it) => isEntryOf(it, 'doOp')).map((it) => lastOf(stepsBeside(it)));
  return all.flatMap(({ server, index: executed, atMicros }, i) => {
    if (!isCommitted || executed !== index || groupOf(server) !== group || atMicros < seenMicros)
      return [];
    const since = all.findLast((it, j) => j < i && it.server === server)?.atMicros ?? 0;
    const step = ends.findLast(
      (it) =>
        callOfStep(it).server === server &&
        microsOfStep(it) > since &&
        microsOfStep(it) <= atMicros,
    );
    return { server, atMicros, step };
  });
}
