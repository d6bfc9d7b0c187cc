// Where the Code view is.

import { trace } from '../data/code.js';
import { cursor, jumpTo } from './cursor.js';
import { redraw } from './frames.js';

/**
 * A step, and what the user asked to get there: where a `value` came from, or how the `field` of a
 * value changed, or why the site that is `absent` has not run. A `note` explains any other jump.
 * `expanded` is a value whose elements are shown, and `isEntry` stands for the method's parameters.
 *
 * @type {Place}
 */
export let codePlace;

export function setCodePlace(place) {
  codePlace = place;
}

/** If the failure is a wrong result, its path is open from the start. */
export function placeOfStart(position) {
  const { reason, step, remark, wrong } = trace.starts[position];
  const note = reason === 'SUSPECT' ? 'The report says: ' + remark : undefined;
  return { step, note, value: wrong >= 0 ? wrong : undefined };
}

/** A run that has passed has no failure to open at, so the Code view follows the other views. */
export function placeAtCursor() {
  const microsOf = ({ step }) => trace.steps[step].micros;
  if (trace?.starts[0].reason !== 'STAGE' || microsOf(codePlace) === cursor.micros)
    return codePlace;
  const next = trace.starts.findIndex((it) => microsOf(it) >= cursor.micros);
  return placeOfStart(next < 0 ? trace.starts.length - 1 : next);
}

export function resetPlace() {
  codePlace = trace && placeOfStart(0);
}

/** Makes the other views show the moment of the current step. */
export function shareMoment() {
  if (trace.isSameRun) jumpTo(trace.steps[codePlace.step].micros);
  redraw();
}
