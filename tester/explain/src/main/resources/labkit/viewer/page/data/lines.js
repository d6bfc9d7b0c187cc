// What each line of a method did in one call, and in one iteration of each of its loops.

import { lastOf } from '../lib/lists.js';
import {
  ABSENT,
  callOfStep,
  follows,
  OMITTED,
  siteNumber,
  siteOfStep,
  sitesByMethod,
  sourceLine,
  stepsBeside,
  trace,
} from './code.js';

/**
 * @param {number} site
 * @param {number} start
 */
const isInLoop = (site, start) => start <= site && site <= trace.sites[start].loopEnd;

/**
 * The first sites of a method's loops, outer ones before inner ones.
 *
 * @param {number} step
 */
const loopsAround = (step) =>
  sitesByMethod(siteOfStep(step).method).filter((it) => trace.sites[it].loopEnd !== ABSENT);

/**
 * Divides the steps of a loop. A site takes several steps in a row if it calls other methods.
 *
 * @param {number} loop
 * @param {number[]} someSteps
 */
function iterationsOf(loop, someSteps) {
  /** @type {number[][]} */
  const iterations = [];
  for (const step of someSteps.filter((it) => isInLoop(siteNumber(it), loop))) {
    const before = iterations.at(-1)?.at(-1);
    const isNew =
      before === undefined ||
      !follows(before, step) ||
      (siteNumber(step) === loop && siteNumber(before) !== loop);
    if (isNew) iterations.push([]);
    lastOf(iterations).push(step);
  }
  return iterations;
}

/**
 * Whether these steps only found that a loop was over.
 *
 * @param {number[]} iteration
 * @param {number} loop
 */
function isFinalTest(iteration, loop) {
  const { exit } = trace.steps[lastOf(iteration)];
  return (
    exit >= 0 &&
    !isInLoop(exit, loop) &&
    /^(\w+:\s*)?(for|while)\b(?!.*\b(break|return)\b)/.test(sourceLine(iteration[0])) &&
    iteration.every((it) => siteOfStep(it).line === trace.sites[loop].line)
  );
}

/**
 * @param {number[]} iteration
 * @param {number} loop
 */
function isWholeIteration(iteration, loop) {
  const { exit } = trace.steps[lastOf(iteration)];
  const hasEnded = exit === loop || (exit !== OMITTED && !isInLoop(exit, loop));
  return siteNumber(iteration[0]) === loop && hasEnded;
}

/**
 * The innermost scope that has one of these sites. The first scope is the whole call.
 *
 * @param {Scope[]} scopes
 * @param {number[]} sites
 */
const scopeAround = (scopes, sites) =>
  scopes.findLast(({ loop }) => loop !== undefined && sites.some((it) => isInLoop(it, loop))) ??
  scopes[0];

/**
 * One path through a step's call: of each loop, the step's own iteration or else the nearest.
 *
 * @param {number} step
 */
function pathThrough(step) {
  let path = stepsBeside(step);
  /** @type {Scope[]} */
  const scopes = [{ loop: undefined, isWhole: path.length === callOfStep(step).length }];
  for (const loop of loopsAround(step)) {
    const all = iterationsOf(loop, path);
    const full = all.filter((it) => !isFinalTest(it, loop));
    const chosen =
      all.find((it) => it.includes(step)) ?? full.findLast((it) => it[0] < step) ?? all[0];
    if (!chosen) continue;
    const outer = scopeAround(scopes, [loop]);
    const position = all.indexOf(chosen);
    scopes.push({
      loop,
      isWhole: isWholeIteration(chosen, loop),
      // Both are unknown if steps are missing.
      number: outer.isWhole ? full.indexOf(chosen) + 1 : undefined,
      count: outer.isWhole ? full.length : undefined,
      others: all.filter((it) => it !== chosen).flat(),
      previous: all[position - 1]?.[0],
      next: all[position + 1]?.[0],
    });
    const own = new Set(chosen);
    path = path.filter((it) => own.has(it) || !isInLoop(siteNumber(it), loop));
  }
  return { path, scopes };
}

/**
 * By line, its `steps` on the path through a step's call. A line that has none may have the
 * `condition` that went the other way, and a step from `anotherIteration`, or else the
 * `jump` that ran it without a step of its own. It also has the `loops` that
 * begin on it, outer ones first.
 *
 * @param {number} step
 */
export function linesAround(step) {
  const { path, scopes } = pathThrough(step);
  /** @param {number} site */
  const hasLine = (site) => !trace.sites[site].isSilent || site === siteNumber(step);
  const sites = sitesByMethod(siteOfStep(step).method).filter(hasLine);
  /** @type {Map<number, LineState>} */
  const lines = new Map();
  for (const [line, own] of Map.groupBy(sites, (it) => trace.sites[it].line)) {
    const isPunctuation = /^([\s});]|else|\{)*$/.test(sourceLine(step, line));
    if (isPunctuation && line !== siteOfStep(step).line) continue;
    const scope = scopeAround(scopes, own);
    /** @param {number} it */
    const isOwn = (it) => own.includes(siteNumber(it));
    const steps = path.filter(isOwn);
    // The compiler lets a condition jump straight to where a break or a continue leads.
    const isJump = /^(break|continue)\b/.test(sourceLine(step, line).trim());
    const jump = isJump && steps.length === 0 ? jumpFor(own[0], line, path) : undefined;
    if (isJump && steps.length === 0 && jump === undefined) continue;
    const others = steps.length > 0 ? [] : (scope.others ?? []).filter(isOwn);
    lines.set(line, {
      site: own.find((it) => !trace.sites[it].isEmpty) ?? own[0],
      steps,
      jump,
      condition: steps.length === 0 ? conditionAgainst(own, path) : undefined,
      anotherIteration: others.findLast((it) => it < step) ?? others[0],
      isWhole: scope.isWhole,
      isInLoop: scope.loop !== undefined,
      loops: scopes.filter(({ loop }) => loop !== undefined && own.includes(loop)),
    });
  }
  return lines;
}

/**
 * The step at which an `if` went straight to where its body, a `break` or a `continue`, leads.
 *
 * @param {number} site
 * @param {number} line
 * @param {number[]} path
 */
function jumpFor(site, line, path) {
  const test = path.findLast((it) => siteNumber(it) < site);
  if (test === undefined || siteOfStep(test).line !== trace.sites[site - 1].line) return undefined;
  const { exit } = trace.steps[test];
  const isBodyOfIf = /^[\s}]*(else\s+)?if\b.*[){]\s*$/s.test(sourceLine(test));
  if (!isBodyOfIf || exit < 0 || exit === site + 1) return undefined;
  // The other way out may be a shortcut too, unless it leads to the next line.
  const isOnlyShortcut = trace.sites[site + 1]?.guards.some(
    ({ from, to }) => to === site + 1 && trace.sites[from].line === siteOfStep(test).line,
  );
  const loop = loopsAround(test).findLast((it) => isInLoop(siteNumber(test), it));
  const hasLeftLoop =
    /^\s*break\b/.test(sourceLine(test, line)) &&
    loop !== undefined &&
    exit > trace.sites[loop].loopEnd;
  return isOnlyShortcut || hasLeftLoop ? test : undefined;
}

/**
 * Where a step's call entered the innermost loop around it: the `first` step in that loop, which is
 * undefined if the page cannot tell. The result is undefined outside a loop.
 *
 * @param {number} step
 */
export function stayInLoop(step) {
  const loops = loopsAround(step).filter((it) => isInLoop(siteNumber(step), it));
  if (loops.length === 0) return undefined;
  const earlier = stepsBeside(step).filter((it) => it <= step);
  const start = earlier.findLastIndex((it) => !isInLoop(siteNumber(it), lastOf(loops))) + 1;
  /** @param {number} i */
  const isUnbroken = (i) =>
    i === 0 ? trace.steps[earlier[0]].position === 0 : follows(earlier[i - 1], earlier[i]);
  // Among omitted steps, an outer loop may have left this one and entered it again.
  const isCertain =
    loops.length === 1 ? isUnbroken(start) : earlier.every((_, i) => i < start || isUnbroken(i));
  return { first: isCertain ? earlier[start] : undefined };
}

/**
 * Climbs from sites that did not run to the last branch that turned away from them.
 *
 * @param {number[]} sites
 * @param {number[]} path
 */
function conditionAgainst(sites, path) {
  const real = sites.filter((it) => !trace.sites[it].isEmpty);
  const unreached = new Set(real.length > 0 ? real : sites);
  // Staying in a loop only postpones what comes after it.
  const earlierLoops = sitesByMethod(trace.sites[sites[0]].method).filter(
    (it) => trace.sites[it].loopEnd < sites[0],
  );
  /**
   * @param {CodeTrace.Step} test
   * @param {number} to
   */
  const leadsAway = ({ site, exit }, to) =>
    exit >= 0 &&
    exit !== to &&
    !earlierLoops.some((it) => isInLoop(site, it) && isInLoop(exit, it));
  const found = [];
  for (const site of unreached) {
    for (const { from, to } of trace.sites[site].guards) {
      const test = path.findLast((it) => siteNumber(it) === from);
      if (test === undefined) unreached.add(from);
      else if (leadsAway(trace.steps[test], to)) found.push(test);
    }
  }
  return found.length > 0 ? Math.max(...found) : undefined;
}
