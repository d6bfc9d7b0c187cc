// The state of a solution's objects before and after a line. Objects go by their indexes in
// trace.states, and moments are as in CodeTrace.Part.

import { lastOf } from '../lib/lists.js';
import { callOfStep, follows, isSameExecution, stepsBeside, trace } from './code.js';

/**
 * The moments at which a step's line began and ended. If it `isOpen`, it never ended.
 *
 * @param {number} step
 */
export function momentsOf(step) {
  const all = stepsBeside(step);
  const own = all.filter((it) => isSameExecution(it, step));
  const last = lastOf(own);
  const next = all[all.indexOf(last) + 1];
  const isOpen = trace.waiting.includes(last);
  const end = next !== undefined && follows(last, next) ? 2 * next : 2 * last + 1;
  return { before: 2 * own[0], after: isOpen ? 2 * trace.steps.length : end, isOpen };
}

/**
 * @param {number} object
 * @param {number} moment
 */
export const partsAt = (object, moment) =>
  trace.states[object].parts.filter(({ from, until }) => from <= moment && moment < until);

/**
 * A collection's size, or the value of a future or an atomic variable.
 *
 * @param {number} object
 * @param {number} moment
 */
export const summaryAt = (object, moment) => partsAt(object, moment).find(({ key }) => key === '');

/**
 * Whether an object, or one inside it, differs between two moments. It looks inside no `roots`.
 *
 * @param {number} object
 * @param {{before: number, after: number}} moments
 * @param {number[]} roots
 */
export function hasChanged(object, { before, after }, roots) {
  const objects = new Set([object]);
  for (const each of objects) {
    for (const { from, until, state } of trace.states[each].parts) {
      const [was, is] = [before, after].map((moment) => from <= moment && moment < until);
      if (was !== is) return true;
      if (is && state >= 0 && !roots.includes(state)) objects.add(state);
    }
  }
  return false;
}

/**
 * The object whose method a step is in, and then the other layers of its server.
 *
 * @param {number} step
 * @param {number} moment
 */
export function rootsAt(step, moment) {
  const { server, incarnation, self } = callOfStep(step);
  const others = trace.calls
    .filter((it) => server >= 0 && it.server === server && it.incarnation === incarnation)
    .map((it) => it.self);
  const existing = [...new Set([self, ...others])].filter(
    (it) => it >= 0 && partsAt(it, moment).length > 0,
  );
  // Lab 5 reuses server numbers. The calls are listed newest first.
  return [...Map.groupBy(existing, (it) => trace.states[it].type).values()].map(([it]) => it);
}
