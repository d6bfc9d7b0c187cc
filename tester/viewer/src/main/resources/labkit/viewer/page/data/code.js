// What the solution's code did: the data from CodeTrace.java. Steps and values go by their indexes.

import { mainRun } from './run.js';
import { statementStart, statementText } from './statements.js';

export const ABSENT = -1;
export const OMITTED = -2;

/** @type {CodeTrace | undefined} */
export let trace;

let stepsByCall;
let valuesByStep;
let callsByCaller;
let sitesByMethod;
let changesByField;

/** By step, how often its call had jumped backward or passed over omitted steps. */
let laps;

/** Returns a function that finds the indexes of the items with a given key. */
function indexBy(items, keyOf) {
  const groups = new Map();
  items.forEach((item, index) => {
    const key = keyOf(item);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key).push(index);
  });
  return (key) => groups.get(key) ?? [];
}

// The rows that PageCode.java writes.
const readStep = ([site, call, position, micros, exit]) => ({ site, call, position, micros, exit });

function readAccess([field, owner, changes, isChange, ...guards]) {
  return { field, owner, changes, isChange, guards };
}

function readValue([step, role, name, text, origin, from, producer, route, access]) {
  return {
    step,
    role,
    name,
    text,
    origin,
    from,
    producer,
    route,
    access: access && readAccess(access),
  };
}

export function indexCode() {
  const { code } = mainRun;
  trace = code && { ...code, steps: code.steps.map(readStep), values: code.values.map(readValue) };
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

const historyKey = (value) => `${value.access.field} ${callOfStep(value.step).server}`;
const siteNumber = (step) => trace.steps[step].site;
const follows = (before, step) => trace.steps[step].position === trace.steps[before].position + 1;
const stepsBeside = (step) => stepsByCall(trace.steps[step].call);

export const siteOfStep = (step) => trace.sites[siteNumber(step)];
export const callOfStep = (step) => trace.calls[trace.steps[step].call];
export const methodOfStep = (step) => trace.methods[siteOfStep(step).method];

/** Whether two steps belong to one execution of one line. */
export const isSameExecution = (first, second) =>
  trace.steps[first].call === trace.steps[second].call &&
  laps[first] === laps[second] &&
  siteOfStep(first).line === siteOfStep(second).line;

// ---- One call

/**
 * What each line of a step's method did in that call, or in that iteration if they share a loop.
 * A line that ran has the `steps` of the nearest of its `count` executions. One that did not has
 * the `condition` that went the other way, if there is one.
 */
export function linesAround(step) {
  const sites = sitesByMethod(siteOfStep(step).method);
  const loops = sites.filter((it) => isInLoop(siteNumber(step), it)).reverse();
  const lines = new Map();
  for (const line of new Set(sites.map((it) => trace.sites[it].line))) {
    const own = sites.filter((it) => trace.sites[it].line === line);
    if (line !== siteOfStep(step).line && /^([\s});]|else|\{)*$/.test(sourceLine(step, line)))
      continue;
    const loop = loops.find((start) => own.some((it) => isInLoop(it, start)));
    const { range, isWhole } = loop === undefined ? wholeCall(step) : iteration(step, loop);
    const ran = range.filter((it) => siteOfStep(it).line === line);
    const nearest = ran.findLast((it) => laps[it] <= laps[step]) ?? ran[0];
    lines.set(line, {
      steps: withLoopSetup(ran.filter((it) => laps[it] === laps[nearest])),
      count: new Set(ran.map((it) => laps[it])).size,
      condition: ran.length === 0 ? conditionAgainst(own, range) : undefined,
      isWhole,
      isInLoop: loop !== undefined,
    });
  }
  return lines;
}

/** A `for` statement evaluates its first part only once, but that matters in every iteration. */
function withLoopSetup(someSteps) {
  const [first] = someSteps;
  if (first === undefined || siteOfStep(first).loopEnd === ABSENT) return someSteps;
  const all = stepsBeside(first);
  let i = all.indexOf(first);
  while (i > 0 && follows(all[i - 1], all[i]) && siteNumber(all[i]) >= siteNumber(first)) i--;
  const setup = all.filter(
    (it) => isSameExecution(it, all[i]) && siteNumber(it) < siteNumber(first),
  );
  return siteOfStep(all[i]).line === siteOfStep(first).line ? [...setup, ...someSteps] : someSteps;
}

const isInLoop = (site, start) => start <= site && site <= trace.sites[start].loopEnd;

function wholeCall(step) {
  const range = stepsBeside(step);
  return { range, isWhole: range.length === callOfStep(step).length };
}

function iteration(step, loop) {
  const all = stepsBeside(step);
  const isJoined = (i) => i > 0 && i < all.length && follows(all[i - 1], all[i]);
  const startsAt = (i) =>
    siteNumber(all[i]) === loop && !(isJoined(i) && siteNumber(all[i - 1]) === loop);
  let first = all.indexOf(step);
  let end = first + 1;
  while (!startsAt(first) && isJoined(first)) first--;
  while (isJoined(end) && !startsAt(end) && isInLoop(siteNumber(all[end]), loop)) end++;
  const { exit } = trace.steps[all[end - 1]];
  const hasEnded = exit === loop || (exit !== OMITTED && !isInLoop(exit, loop));
  return { range: all.slice(first, end), isWhole: startsAt(first) && hasEnded };
}

export function endOfPreviousIteration(step) {
  const all = stepsBeside(step);
  const first = all.findIndex((it) => laps[it] === laps[step]);
  if (first === 0 || !follows(all[first - 1], all[first])) return undefined;
  return all.slice(0, first).findLast((it) => /\w/.test(sourceLine(it)));
}

/** Its thread was waiting there when the record ended, or had crashed or thrown. */
export const isLastOfUnfinishedCall = (step) =>
  trace.steps[step].exit === ABSENT && !callOfStep(step).hasReturned;

/** Climbs from sites that did not run to the last branch that turned away from them. */
function conditionAgainst(sites, range) {
  const real = sites.filter((it) => !trace.sites[it].isEmpty);
  const unreached = new Set(real.length > 0 ? real : sites);
  // Staying in a loop only postpones what comes after it.
  const earlierLoops = sitesByMethod(trace.sites[sites[0]].method).filter(
    (it) => trace.sites[it].loopEnd < sites[0],
  );
  const leadsAway = ({ site, exit }, to) =>
    exit >= 0 &&
    exit !== to &&
    !earlierLoops.some((it) => isInLoop(site, it) && isInLoop(exit, it));
  const found = [];
  for (const site of unreached) {
    for (const { from, to } of trace.sites[site].guards) {
      const test = range.findLast((it) => siteNumber(it) === from);
      if (test === undefined) unreached.add(from);
      else if (leadsAway(trace.steps[test], to)) found.push(test);
    }
  }
  return found.length > 0 ? Math.max(...found) : undefined;
}

/** The values that some steps read and wrote, without repetitions. */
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

export const argumentsOf = (step) =>
  valuesByStep(stepsBeside(step)[0]).filter((it) => trace.values[it].role === 'ARGUMENT');

/** For each method, handler or lambda that some steps called, the first step of its first call. */
export function calleesOf(someSteps) {
  const entries = someSteps.flatMap(callsByCaller).map((call) => stepsByCall(call)[0]);
  const seen = new Set();
  return entries
    .sort((a, b) => a - b)
    .filter((it) => !/\.(equals|hashCode|toString)$/.test(methodOfStep(it).name))
    .filter((it) => !seen.has(methodOfStep(it)) && seen.add(methodOfStep(it)));
}

/** The next or previous line of a call; undefined at either end of what is kept. */
export function adjacentLine(step, by) {
  const others = stepsBeside(step).filter(
    (it) => !isSameExecution(it, step) && /\w/.test(sourceLine(it)),
  );
  return by > 0 ? others.find((it) => it > step) : others.findLast((it) => it < step);
}

/** How many steps of a call are missing between two that are kept. */
export function omittedBetween(first, second) {
  const all = stepsBeside(first);
  const distance = trace.steps[first].position - trace.steps[second].position;
  return Math.abs(distance) - Math.abs(all.indexOf(first) - all.indexOf(second));
}

// ---- Other calls

/** The nearest step in one direction that is on the same server and matches. */
export function nearestStep(step, by, matches) {
  const { server } = callOfStep(step);
  for (let other = step + by; other >= 0 && other < trace.steps.length; other += by) {
    if (callOfStep(other).server === server && matches(other)) return other;
  }
  return undefined;
}

/** The changes that the page has of the field that a value belongs to, newest first. */
export const keptChanges = (value) =>
  changesByField(historyKey(trace.values[value])).toSorted(
    (a, b) => trace.values[b].access.changes - trace.values[a].access.changes,
  );

/** A value and all that it was copied from. Passes over omitted copies where it can. */
export function pathOfValue(value) {
  const path = [];
  let producer = ABSENT;
  for (let next = value; next >= 0; ) {
    path.push(next);
    const link = trace.values[next];
    producer = link.producer >= 0 || producer === next ? link.producer : producer;
    next = link.from === OMITTED ? producer : link.from;
  }
  return path;
}

export const fileOfStep = (step) => trace.files[methodOfStep(step).file];

export const sourceLine = (step, line = siteOfStep(step).line) =>
  statementText(fileOfStep(step), line);
