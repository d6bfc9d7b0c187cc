// Where the Code view is, and the trail that the browser's Back button retraces.

import { trace } from '../data/code.js';
import { jumpTo } from './cursor.js';
import { redraw } from './frames.js';
import { currentView } from './mode.js';

/**
 * A step, and what the user asked to get there: where a `value` came from, or how the `field` of a
 * value changed. A `note` explains any other jump.
 *
 * @type {Place}
 */
export let codePlace;

let showView;

export function startPlaces(setView) {
  showView = setView;
  addEventListener('popstate', ({ state }) => {
    // The file may have been rewritten since that entry was made.
    if (!trace || state?.stepCount !== trace.steps.length) return;
    codePlace = state.place;
    showView(state.view);
  });
}

export function resetPlace() {
  codePlace = trace && { step: trace.starts[0].step };
}

/** Makes the other views show the moment of the current step. */
export function shareMoment() {
  if (trace.isSameRun) jumpTo(trace.steps[codePlace.step].micros);
  redraw();
}

/** Follows a link, which Back undoes. */
export function visit(place) {
  remember('replaceState');
  codePlace = place;
  showView('code');
  remember('pushState');
}

/** Moves a little, without lengthening the trail. */
export function moveWithin(step, note = undefined) {
  codePlace = { ...codePlace, step, note };
  shareMoment();
  remember('replaceState');
}

function remember(method) {
  try {
    history[method]({ view: currentView, place: codePlace, stepCount: trace.steps.length }, '');
  } catch {
    // Browsers limit how often a page may do this.
  }
}
