// The trail that the browser's Back button retraces. An entry's address says where the user was,
// and its state adds what they had asked the Code view there.

import { trace } from '../data/code.js';
import { mainRun } from '../data/run.js';
import { addressValue, addressedCodeStep, currentAddress, showAddressedTime } from './address.js';
import { playback, stopPlaying } from './cursor.js';
import { currentView, playground } from './mode.js';
import { codePlace, setCodePlace, shareMoment } from './place.js';

/** Browsers limit how often a page may change its address, so a drag is saved once it pauses. */
const SAVE_PAUSE_MILLIS = 100;

let showView;

/** The address of the last place that was drawn or saved. */
let latestAddress;

let pauseTimer;

export function startTrail(setView) {
  showView = setView;
  addEventListener('popstate', () => mainRun && followAddress(currentView));
}

/** Goes to the place in the address, as after a reload or Back. */
export function followAddress(usualView) {
  stopPlaying();
  const step = addressedCodeStep();
  if (step !== undefined) setCodePlace(history.state?.step === step ? history.state : { step });
  const wanted = addressValue('view') ?? usualView;
  showView(wanted === 'timeline' || (wanted === 'code' && trace) ? wanted : 'cluster');
  if (currentView !== 'code') showAddressedTime();
}

/** Follows a link, which Back undoes. */
export function visit(place, view = 'code') {
  saveEntry('replaceState');
  setCodePlace(place);
  showView(view);
  saveEntry('pushState');
}

/** Moves a little, without lengthening the trail. */
export function moveWithin(step, note = undefined) {
  setCodePlace({ ...codePlace, step, note, isEntry: false, expanded: undefined });
  shareMoment();
  saveEntry('replaceState');
}

/**
 * Keeps the address up to date after each frame. A single move is saved at once, because Chromium
 * drops an entry's state if its address changes during a reload. The opening place is not saved, so
 * that reloading a rewritten file shows the new failure.
 */
export function updateAddress() {
  if (playback) return;
  const address = currentAddress();
  latestAddress ??= address;
  if (address === latestAddress) return;
  latestAddress = address;
  if (pauseTimer === undefined) saveEntry('replaceState');
  clearTimeout(pauseTimer);
  pauseTimer = setTimeout(() => {
    pauseTimer = undefined;
    if (location.hash !== currentAddress()) saveEntry('replaceState');
  }, SAVE_PAUSE_MILLIS);
}

/** @param {'replaceState' | 'pushState'} method */
function saveEntry(method) {
  if (playground.server) return; // its next run may be a different one
  latestAddress = currentAddress();
  try {
    history[method](codePlace, '', latestAddress);
  } catch {
    // Some browsers do not allow this for files, and all limit its rate.
  }
}
