// The execution that the Code view shows: the one that the place names, or else the
// selection's, or else one at the place's moment.

import { firstAtLeast } from '../lib/lists.js';
import { required } from '../lib/required.js';
import { ABSENT, callOfStep, isStepOf, trace } from '../data/code.js';
import { executionsOf, stepsOfMessage, stepsOfOperation } from '../data/item-steps.js';
import { problemAt } from '../data/moment.js';
import { isScript, mainRun } from '../data/run.js';
import { steps } from '../data/steps.js';
import { stopPlaying } from './cursor.js';
import { guiltyItem, openingMoment, placeOfStart } from './opening.js';
import { changePlace, currentPlace, cursor, selected, selectedParties } from './place.js';

/** A step that is farther from a moment says little about it. */
export const NEAR_MICROS = 50_000;

/** These script lines only start something, whose code runs just afterward. */
const STARTS_WORK = /^(submit|put|get|acquire|release|join|leave|recover|restart) /;
const START_MICROS = 1000;

/**
 * The first step at or after a time; the number of steps if there is none.
 *
 * @param {number} micros
 */
export const firstStepFrom = (micros) =>
  firstAtLeast(trace.steps.length, (i) => trace.steps[i].micros, micros);

/**
 * @param {number} fromMicros
 * @param {number} toMicros
 */
function stepsBetween(fromMicros, toMicros) {
  const first = firstStepFrom(fromMicros);
  return Array.from({ length: firstStepFrom(toMicros + 1) - first }, (_, i) => first + i);
}

/** @returns {CodePlace | undefined} undefined if the page has no such record */
export function shownExecution() {
  if (currentPlace.code) return currentPlace.code;
  if (!trace.isSameRun) return placeOfStart(0);
  const isFailure = selected?.type === 'operation' && selected.index === guiltyItem()?.index;
  const start = !hasSubject() || (isFailure && !selected?.entry) ? startAtCursor() : -1;
  if (start >= 0) return placeOfStart(start);
  const step = hasSubject() ? stepOfSelection() : stepAtCursor();
  return step === undefined ? undefined : { step };
}

/** Whether the selection is something that runs code, and has begun by the cursor. */
export function hasSubject() {
  if (selectedParties.length === 0) return false;
  const { type, index, entry } = required(selected);
  if (type === 'message') return mainRun.messages.sentMicros[index] <= cursor.micros;
  return type !== 'operation' || entry || mainRun.operations[index].fromMicros <= cursor.micros;
}

/** The selection's latest step by the cursor, or its first one. It is never anything else's. */
function stepOfSelection() {
  const micros = Math.floor(cursor.micros);
  /** @param {number[]} own */
  const latestOf = (own) => own.findLast((it) => trace.steps[it].micros <= micros) ?? own[0];
  const { type, index, entry } = required(selected);
  if (type === 'message') return latestOf(stepsOfMessage(index));
  if (type !== 'operation') {
    const near = stepsBetween(micros - NEAR_MICROS, micros + NEAR_MICROS);
    return latestOf(near.filter((it) => isStepOf(it, selectedParties[0])));
  }
  const executions = entry ? executionsOf(mainRun.service.entries[entry.position]) : [];
  const done = executions.filter(({ atMicros }) => atMicros < micros + START_MICROS);
  if (done.length > 0) return (done.findLast((it) => it.server === entry?.server) ?? done[0]).step;
  const own = stepsOfOperation(index);
  return micros - mainRun.operations[index].fromMicros < START_MICROS ? own[0] : latestOf(own);
}

/** The script line at whose end the cursor is, if any. */
const lineAtCursor = () => (isScript() ? steps[cursor.step ?? -1] : undefined);

/** The place to start that belongs to the failure or to the script line at the cursor; else -1. */
function startAtCursor() {
  const { micros } = cursor;
  /**
   * @param {number} fromMicros
   * @param {CodeTrace.Start} start
   */
  const isWithin = (fromMicros, { step }) =>
    trace.steps[step].micros >= fromMicros && trace.steps[step].micros <= micros;
  if (mainRun.verdict.result !== 'PASSED' && micros === openingMoment().micros) {
    /** @param {CodeTrace.Start} start */
    const isWaiting = ({ step }) => trace.waiting.includes(step);
    return trace.starts.findIndex((it) => isWithin(isWaiting(it) ? 0 : micros - NEAR_MICROS, it));
  }
  const line = lineAtCursor();
  return line && !STARTS_WORK.test(line.text)
    ? trace.starts.findLastIndex((it) => it.reason === 'STAGE' && isWithin(line.startMicros, it))
    : -1;
}

function stepAtCursor() {
  const micros = Math.floor(cursor.micros);
  const parties = /** @type {Party[]} */ (partiesAtCursor());
  const line = lineAtCursor();
  const entry =
    line && STARTS_WORK.test(line.text) ? entryOf(parties[0], line.startMicros) : undefined;
  if (entry !== undefined) return entry;
  const before = stepsBetween(micros - NEAR_MICROS, micros);
  return [
    ...parties.map((party) => before.findLast((it) => isStepOf(it, party))),
    before.at(-1),
    stepsBetween(micros, micros + NEAR_MICROS)[0],
  ].find((it) => it !== undefined);
}

/**
 * The step at which the test called into a server or a client, right after a time.
 *
 * @param {Party | undefined} party
 * @param {number} micros
 */
const entryOf = (party, micros) =>
  stepsBetween(micros, micros + START_MICROS).find(
    (step) =>
      trace.steps[step].position === 0 &&
      callOfStep(step).caller === ABSENT &&
      isStepOf(step, party),
  );

/** The servers and clients that the user is most likely looking at, best first. */
function partiesAtCursor() {
  const named = [...(steps[cursor.step ?? -1]?.text ?? '').matchAll(/\b([SC])(\d+)\b/g)];
  return [
    ...named.map(([, kind, it]) => ({ kind: kind === 'S' ? 'SERVER' : 'CLIENT', number: +it })),
    ...(problemAt(cursor)?.servers ?? []).map((number) => ({ kind: 'SERVER', number })),
  ];
}

/**
 * Follows a link to an execution.
 *
 * @param {CodePlace} code
 */
export function visitCode(code) {
  stopPlaying();
  changePlace({ view: 'code', code });
}

/**
 * The same question about another step.
 *
 * @param {CodePlace} code
 * @param {number} step
 */
export const withStep = ({ value, field, absent }, step) => ({ step, value, field, absent });

/**
 * Moves to another step, and keeps the question.
 *
 * @param {number} step
 * @param {string} [note]
 */
export function moveWithin(step, note = undefined) {
  changePlace({ code: { ...withStep(required(shownExecution()), step), note } });
}
