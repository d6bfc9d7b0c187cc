// Keeps the place in the browser's history, so that a reload, Back and a copied address restore it.
// Each gesture that moves the place gets an entry, whichever control it has used.

import { mainRun } from '../data/run.js';
import { addressOf, addressedPlace, addressedView, isAddressOfAnotherRun } from './address.js';
import { playback, stopPlaying } from './cursor.js';
import { redraw } from './frames.js';
import { playground } from './mode.js';
import { openingPlace } from './opening.js';
import { currentPlace, currentView, setPlace } from './place.js';

/** Browsers limit how often a page may change its address, so a drag is saved once it pauses. */
const SAVE_PAUSE_MILLIS = 100;

/**
 * The place that the current entry of the history stands for, and its address.
 *
 * @type {Place | undefined}
 */
let savedPlace;
/** @type {string | undefined} */
let savedAddress;

/**
 * Whether the next move leaves the current entry as it is. The entry with which the page opened
 * therefore never names a moment, so reloading a rewritten file shows the new failure.
 */
let needsNewEntry = true;

/**
 * If the latest gesture goes on when it is repeated, what it was.
 *
 * @type {string | undefined}
 */
let repeatable;

/**
 * The place that the page shows in place of one from another run.
 *
 * @type {Place | undefined}
 */
let substitute;

/** @type {number | undefined} */
let pauseTimer;

export function startTrail() {
  addEventListener('popstate', () => mainRun && followAddress(Boolean(playground.server)));
  /**
   * @template {keyof WindowEventMap} Type
   * @param {Type} type
   * @param {(event: WindowEventMap[Type]) => void} listener
   */
  const on = (type, listener) => addEventListener(type, listener, { capture: true, passive: true });
  // The run keeps playing until the button is released, and that is not another move.
  on('pointerdown', () => playback || beginGesture());
  on('click', () => beginGesture());
  on('change', () => beginGesture());
  on('wheel', () => beginGesture('wheel'));
  on('keydown', ({ key }) => beginGesture(`${key} in ${currentView}`));
}

/** @param {string} [kind] given if a series of such gestures counts as one, such as presses of an arrow key */
function beginGesture(kind = undefined) {
  if (!mainRun || (kind !== undefined && kind === repeatable)) return;
  savePlace();
  needsNewEntry = true;
  repeatable = kind;
}

/**
 * Goes to the place in the address, as after a reload or Back. Returns whether it has one.
 *
 * @param {boolean} [acceptsOtherRun] each action in the playground makes another run, which usually shares its
 *   past with the one before
 */
export function followAddress(acceptsOtherRun = false) {
  stopPlaying();
  const isIgnored = isAddressOfAnotherRun() && !acceptsOtherRun;
  const place = isIgnored ? undefined : addressedPlace();
  savedPlace = place ?? openingPlace(addressedView());
  savedAddress = addressOf(savedPlace);
  substitute = isIgnored && !playground.server ? savedPlace : undefined;
  needsNewEntry = true;
  repeatable = undefined;
  setPlace(savedPlace);
  return place !== undefined;
}

/** Whether the page has ignored its address, and the user has not moved since. */
export const hasIgnoredAddress = () => currentPlace === substitute;

/** Call this after each frame. */
export function updateAddress() {
  if (playback || currentPlace === savedPlace) return;
  if (pauseTimer === undefined || needsNewEntry) savePlace();
  clearTimeout(pauseTimer);
  pauseTimer = setTimeout(() => {
    pauseTimer = undefined;
    redraw();
  }, SAVE_PAUSE_MILLIS);
}

function savePlace() {
  const address = addressOf(currentPlace);
  // The playground's first run arrives after the page has opened, and is not a move.
  const isMove = savedPlace !== undefined && address !== savedAddress;
  [savedPlace, savedAddress] = [currentPlace, address];
  if (!isMove) return;
  try {
    history[needsNewEntry ? 'pushState' : 'replaceState'](null, '', address);
    needsNewEntry = false;
  } catch {
    // Some browsers do not allow this for files, and all limit its rate.
  }
}

export const isAddressCurrent = () => currentPlace === savedPlace;
