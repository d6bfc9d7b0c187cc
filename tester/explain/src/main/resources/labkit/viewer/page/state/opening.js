// The place at which a run opens: its first problem, if it has one.

import { trace } from '../data/code.js';
import { hasLogs, hasProof, isScript, mainRun } from '../data/run.js';
import { finalStep, momentOfStep, steps } from '../data/steps.js';
import { changed, rangeOf } from './place.js';

/** @returns {Moment} */
export function openingMoment() {
  const { cluster, focus, endMicros, verdict, operations, service } = mainRun;
  if (cluster.problem) return momentOfStep(cluster.problem);
  const returnedMicros = operations[service.guilty]?.toMicros;
  if (returnedMicros !== undefined) return { micros: returnedMicros, event: Infinity };
  if (!isScript()) return { micros: Math.min(focus.toMicros, endMicros), event: Infinity };
  const step = verdict.result === 'PASSED' && steps[0].isQuestion ? 0 : finalStep();
  return { ...momentOfStep(steps[step]), step };
}

export function openingRange() {
  const { fromMicros, toMicros } = mainRun.focus;
  const spanMicros = toMicros - fromMicros;
  const marginMicros = Math.max(spanMicros * 0.03, spanMicros < 1000 ? 1000 : 0);
  return rangeOf(fromMicros - marginMicros, toMicros + marginMicros);
}

/** @returns {Item | null} */
export const guiltyItem = () =>
  mainRun.service.guilty >= 0 && mainRun.servers.length > 0
    ? { type: 'operation', index: mainRun.service.guilty, server: null }
    : null;

/**
 * If the failure is a wrong result, its path is open from the start.
 *
 * @param {number} position
 * @returns {CodePlace}
 */
export function placeOfStart(position) {
  const { step, wrong } = trace.starts[position];
  return { step, value: wrong >= 0 ? wrong : undefined };
}

function usualView() {
  if (trace?.starts[0].reason === 'EXCEPTION') return 'code';
  // Without logs, a script or a story, as in MapReduce, the timeline has more to say.
  return hasLogs() || isScript() || hasProof() || guiltyItem() ? 'cluster' : 'timeline';
}

export function openingPlace(view = usualView()) {
  const start = { micros: 0, event: Infinity };
  return changed(
    { view, cursor: start, selected: guiltyItem(), range: openingRange(), isBeside: false },
    { cursor: openingMoment(), code: view === 'code' ? placeOfStart(0) : undefined },
  );
}
