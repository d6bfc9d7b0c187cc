// Where the Code view is, and the trail that the browser's Back button retraces.

import { trace } from '../data/code.js';
import { mainRun } from '../data/run.js';
import { cursor, jumpTo, readAddress } from './cursor.js';
import { redraw } from './frames.js';
import { currentView, playground } from './mode.js';

/**
 * A step, and what the user asked to get there: where a `value` came from, or how the `field` of a
 * value changed, or why the site that is `absent` has not run. A `note` explains any other jump.
 * `expanded` is a value whose elements are shown, and `isEntry` stands for the method's parameters.
 *
 * @type {Place}
 */
export let codePlace;

let showView;

export function startPlaces(setView) {
  showView = setView;
  addEventListener('popstate', () => {
    if (!restorePlace()) return;
    showView(history.state.view);
    if (currentView !== 'code') readAddress();
  });
}

/** The file may have been rewritten since an entry of the browser's history was made. */
const fingerprint = () => `${mainRun?.endMicros} ${trace?.steps.length} ${trace?.values.length}`;

/** Returns false unless the user has been here before, as after Back or a reload. */
export function restorePlace() {
  if (history.state?.fingerprint !== fingerprint()) return false;
  codePlace = history.state.place;
  return true;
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

/** Follows a link, which Back undoes. */
export function visit(place, view = 'code') {
  remember('replaceState');
  codePlace = place;
  showView(view);
  remember('pushState');
}

/** Moves a little, without lengthening the trail. */
export function moveWithin(step, note = undefined) {
  codePlace = { ...codePlace, step, note, isEntry: false, expanded: undefined };
  shareMoment();
  remember('replaceState');
}

function remember(method) {
  if (playground.server) return; // its next run may be a different one
  try {
    history[method]({ view: currentView, place: codePlace, fingerprint: fingerprint() }, '');
  } catch {
    // Browsers limit how often a page may do this.
  }
}
