// What the solution's code did: the data from CodeTrace.java. Steps and values go by their indexes.

import { required } from '../lib/required.js';
import { mainRun } from './run.js';
import { linesOfFile, statementEnd, statementStart, statementText } from './statements.js';

export const ABSENT = -1;
export const OMITTED = -2;

/**
 * Undefined if the page has no code. Whatever leads to the Code view checks that first.
 *
 * @type {CodeTrace}
 */
export let trace;

/** @type {(call: number) => number[]} */
let stepsByCall;
/** @type {(step: number) => number[]} */
let valuesByStep;
/** @type {(step: number) => number[]} */
let callsByCaller;
/** @type {(method: number) => number[]} */
export let sitesByMethod;
/** @type {(key: string) => number[]} */
let changesByField;

/**
 * By step, how often its call had jumped backward or passed over omitted steps.
 *
 * @type {Int32Array}
 */
let laps;

/**
 * Returns a function that finds the indexes of the items with a given key.
 *
 * @template T, K
 * @param {T[]} items
 * @param {(item: T) => K} keyOf
 * @returns {(key: K) => number[]}
 */
function indexBy(items, keyOf) {
  const groups = new Map();
  items.forEach((item, index) => {
    const key = keyOf(item);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key).push(index);
  });
  return (key) => groups.get(key) ?? [];
}

export function indexCode() {
  trace = /** @type {CodeTrace} */ (mainRun.code);
  if (!trace) return;
  for (const site of trace.sites) {
    const file = trace.files[trace.methods[site.method].file];
    if (file) site.line = statementStart(file, site.line);
  }
  stepsByCall = indexBy(trace.steps, (it) => it.call);
  valuesByStep = indexBy(trace.values, (it) => it.step);
  callsByCaller = indexBy(trace.calls, (it) => it.caller);
  sitesByMethod = indexBy(trace.sites, (it) => it.method);
  changesByField = indexBy(trace.values, (it) => it.access?.isChange && historyKey(it));
  laps = new Int32Array(trace.steps.length);
  for (const call of trace.calls.keys()) {
    stepsByCall(call).reduce((before, step) => {
      const isSameLap = follows(before, step) && siteNumber(step) >= siteNumber(before);
      laps[step] = laps[before] + (isSameLap ? 0 : 1);
      return step;
    });
  }
}

/**
 * For a value that is known to belong to a field.
 *
 * @param {CodeTrace.Value} value
 */
export const accessOf = (value) => required(value.access);

/** @param {CodeTrace.Value} value */
const historyKey = (value) => `${accessOf(value).field} ${callOfStep(value.step).server}`;

/** @param {number} step */
export const siteNumber = (step) => trace.steps[step].site;

/**
 * @param {number} before
 * @param {number} step
 */
export const follows = (before, step) =>
  trace.steps[step].position === trace.steps[before].position + 1;

/** @param {number} step */
export const stepsBeside = (step) => stepsByCall(trace.steps[step].call);

/** @param {number} step */
export const microsOfStep = (step) => trace.steps[step].micros;

/** @param {number} step */
export const siteOfStep = (step) => trace.sites[siteNumber(step)];

/** @param {number} step */
export const callOfStep = (step) => trace.calls[trace.steps[step].call];

/** @param {number} step */
export const methodOfStep = (step) => trace.methods[siteOfStep(step).method];

/**
 * @param {number} step
 * @param {Party | undefined} party
 */
export function isStepOf(step, party) {
  const { server, client } = callOfStep(step);
  return party?.kind === 'SERVER'
    ? server === party.number
    : server < 0 && client === party?.number;
}

/**
 * Whether two steps belong to one execution of one line.
 *
 * @param {number} first
 * @param {number} second
 */
export const isSameExecution = (first, second) =>
  trace.steps[first].call === trace.steps[second].call &&
  laps[first] === laps[second] &&
  siteOfStep(first).line === siteOfStep(second).line;

// ---- One call

/**
 * Its thread was waiting there when the record ended, or had crashed or thrown.
 *
 * @param {number} step
 */
export const isLastOfUnfinishedCall = (step) =>
  trace.steps[step].exit === ABSENT && !callOfStep(step).hasReturned;

/**
 * If a step's thread was waiting for a lock there when the record ended, who had that lock.
 *
 * @param {number} step
 */
export const lockWaitAt = (step) => trace.lockWaits.find((it) => isSameExecution(it.step, step));

/**
 * An exception or a crash has ended its call there.
 *
 * @param {number} step
 */
export const isCutShort = (step) => isLastOfUnfinishedCall(step) && !trace.waiting.includes(step);

/**
 * The line that declares a step's method, and so its parameters.
 *
 * @param {number} step
 */
export function declarationLine(step) {
  const { name, isLambda } = methodOfStep(step);
  const first = trace.sites[sitesByMethod(siteOfStep(step).method)[0]].line;
  const lines = linesOfFile(fileOfStep(step));
  const start = `${name.replace(/'s .*/, '').replace(/.*\./, '')}(`;
  /** @param {string} text */
  const isDeclaration = (text) =>
    isLambda ? text.includes('->') : text.replace(/\s+\(/g, '(').includes(' ' + start);
  const end = isLambda ? statementEnd(fileOfStep(step), first) : first;
  const found = lines
    .slice(0, end)
    .findLastIndex((it) => !/^\s*(\*|\/[/*])/.test(it) && isDeclaration(it));
  return found < 0 ? first : statementStart(fileOfStep(step), found + 1);
}

/**
 * The value with which a step changed a field, preferably the one with this name.
 *
 * @param {number} step
 * @param {string} name
 */
export function changeMadeBy(step, name) {
  const changes = valuesByStep(step).filter((it) => trace.values[it].access?.isChange);
  return (
    changes.find((it) => trace.fields[accessOf(trace.values[it]).field] === name) ?? changes[0]
  );
}

/**
 * The values that some steps read and wrote, without repetitions.
 *
 * @param {number[]} someSteps
 */
export function shownValues(someSteps) {
  const all = someSteps.flatMap(valuesByStep);
  const stored = all
    .map((it) => trace.values[it])
    .filter(({ role }) => role === 'WRITE' || role === 'RESULT');
  const seen = new Set();
  return all.filter((value) => {
    const { role, name, text, access } = trace.values[value];
    const key = [role, name, text].join('\n');
    const isEcho =
      role === 'READ' && !access && text.endsWith(']') && stored.some((it) => it.text === text);
    return role !== 'LINK' && role !== 'ARGUMENT' && !isEcho && !seen.has(key) && seen.add(key);
  });
}

/** @param {number} step */
export const argumentsOf = (step) =>
  valuesByStep(stepsBeside(step)[0]).filter(
    (it) => trace.values[it].role === 'ARGUMENT' && !/^(this\b|…)/.test(trace.values[it].name),
  );

/**
 * For each method, handler or lambda that some steps called, the first step of its first call.
 *
 * @param {number[]} someSteps
 */
export function calleesOf(someSteps) {
  const entries = someSteps.flatMap(callsByCaller).map((call) => stepsByCall(call)[0]);
  const seen = new Set();
  return entries
    .sort((a, b) => a - b)
    .filter((it) => !/\.(equals|hashCode|toString)$/.test(methodOfStep(it).name))
    .filter((it) => !seen.has(methodOfStep(it)) && seen.add(methodOfStep(it)));
}

/**
 * The next or previous line of a call; undefined at either end of what is kept.
 *
 * @param {number} step
 * @param {number} by
 */
export function adjacentLine(step, by) {
  const others = stepsBeside(step).filter(
    (it) => !isSameExecution(it, step) && !siteOfStep(it).isSilent && /\w/.test(sourceLine(it)),
  );
  return by > 0 ? others.find((it) => it > step) : others.findLast((it) => it < step);
}

/**
 * How many steps of a call are missing between two that are kept.
 *
 * @param {number} first
 * @param {number} second
 */
export function omittedBetween(first, second) {
  const all = stepsBeside(first);
  const distance = trace.steps[first].position - trace.steps[second].position;
  return Math.abs(distance) - Math.abs(all.indexOf(first) - all.indexOf(second));
}

// ---- Other calls

/**
 * The nearest step in one direction that is on the same server and matches.
 *
 * @param {number} step
 * @param {number} by
 * @param {(step: number) => boolean} matches
 */
export function nearestStep(step, by, matches) {
  const { server } = callOfStep(step);
  for (let other = step + by; other >= 0 && other < trace.steps.length; other += by) {
    if (callOfStep(other).server === server && matches(other)) return other;
  }
  return undefined;
}

/**
 * The nearest other execution of a step's line, at its last step. A line may have many sites, and
 * the executions of a line that waits may overlap, so they are ordered by when they end.
 *
 * @param {number} step
 * @param {number} by
 * @param {number} micros the result is never on the wrong side of this time
 */
export function otherExecution(step, by, micros) {
  const { method, line } = siteOfStep(step);
  return nearestStep(step, by, (it) => {
    const site = siteOfStep(it);
    return (
      site.method === method &&
      site.line === line &&
      by * (trace.steps[it].micros - micros) >= 0 &&
      !isSameExecution(it, step) &&
      stepsBeside(it).findLast((other) => isSameExecution(other, it)) === it &&
      stepsBeside(it).some((other) => isSameExecution(other, it) && !siteOfStep(other).isSilent)
    );
  });
}

/**
 * If a value is an object that had been changed by then, that change. It may be OMITTED.
 *
 * @param {number} value
 */
export function lastChangeOf(value) {
  let link = trace.values[value];
  // A decoded message has the changes of its original.
  while (link.change === ABSENT && link.origin === 'COPY' && link.from >= 0)
    link = trace.values[link.from];
  return link.change;
}

/**
 * The changes that the page has of the field that a value belongs to, newest first.
 *
 * @param {number} value
 */
export const keptChanges = (value) =>
  changesByField(historyKey(trace.values[value])).toSorted(
    (a, b) => accessOf(trace.values[b]).changes - accessOf(trace.values[a]).changes,
  );

/**
 * A value and all that it was copied from. Passes over omitted copies where it can.
 *
 * @param {number} value
 */
export function pathOfValue(value) {
  const path = [];
  let producer = ABSENT;
  for (let next = value; next >= 0;) {
    path.push(next);
    const link = trace.values[next];
    producer = link.producer >= 0 || producer === next ? link.producer : producer;
    next = link.from === OMITTED ? producer : link.from;
  }
  return path;
}

/** @param {number} step */
export const fileOfStep = (step) => trace.files[methodOfStep(step).file];

/** @param {number} step */
export const sourceLine = (step, line = siteOfStep(step).line) =>
  statementText(fileOfStep(step), line);
