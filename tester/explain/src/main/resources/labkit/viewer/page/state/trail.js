// Keeps the place in the browser's history, so that a reload, Back and a copied address restore it.

import { mainRun } from '../data/run.js';
import { addressOf, addressedPlace, addressedView } from './address.js';
import { playback, stopPlaying } from './cursor.js';
import { redraw } from './frames.js';
import { playground } from './mode.js';
import { openingPlace } from './opening.js';
import { currentPlace, setPlace, takeDeparture } from './place.js';

/** Browsers limit how often a page may change its address, so a drag is saved once it pauses. */
const SAVE_PAUSE_MILLIS = 100;

/** The place that the current entry of the history stands for. */
let savedPlace;

/**
 * The entry with which the page opened names no moment, and stays that way. Back then returns to the
 * failure, and reloading a rewritten file shows the new one.
 */
let isOpeningEntry = false;

let pauseTimer;

export function startTrail() {
  addEventListener('popstate', () => mainRun && followAddress());
}

/** Goes to the place in the address, as after a reload or Back. Returns whether it has one. */
export function followAddress() {
  stopPlaying();
  takeDeparture();
  const place = addressedPlace();
  isOpeningEntry = place === undefined;
  savedPlace = place ?? openingPlace(addressedView());
  setPlace(savedPlace);
  return !isOpeningEntry;
}

/** Call this after each frame. */
export function updateAddress() {
  const departure = takeDeparture();
  if (departure && !playground.server) {
    savePlace(departure);
    savePlace(currentPlace, 'pushState');
  }
  if (playback || currentPlace === savedPlace) return;
  if (pauseTimer === undefined) savePlace(currentPlace);
  clearTimeout(pauseTimer);
  pauseTimer = setTimeout(() => {
    pauseTimer = undefined;
    redraw();
  }, SAVE_PAUSE_MILLIS);
}

/**
 * The playground has a single entry, because its earlier places may belong to other runs.
 *
 * @param {'replaceState' | 'pushState'} method
 */
function savePlace(place, method = isOpeningEntry ? 'pushState' : 'replaceState') {
  const address = addressOf(place);
  const isSaved = address === (playground.server ? location.hash : addressOf(savedPlace));
  savedPlace = place;
  if (isSaved) return;
  isOpeningEntry = false;
  try {
    history[playground.server ? 'replaceState' : method](null, '', address);
  } catch {
    // Some browsers do not allow this for files, and all limit its rate.
  }
}

export const isAddressCurrent = () => currentPlace === savedPlace;
