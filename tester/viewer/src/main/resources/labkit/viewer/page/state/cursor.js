// The time cursor, which all views share.

import { clamp } from '../lib/dom.js';
import { at } from '../lib/text.js';
import { serversAt, serverFacts, serverTitle } from '../data/moment.js';
import { mainRun } from '../data/run.js';
import { redraw } from './frames.js';
import { currentView, playground } from './mode.js';
import { bringIntoView, moment, show, view } from './viewport.js';

/** @type {Moment} */
export let cursor = { micros: 0, event: Infinity };

let cursorListener = () => {};

/** Tells a view whenever the cursor moves, before the next frame. */
export function onCursorMove(listener) {
  cursorListener = listener;
}

/** Puts the cursor where a new run opens, without recording that in the address. */
export function resetCursor(moment) {
  cursor = moment;
}

export function setCursor(micros, event = Infinity, step = undefined) {
  cursor = { micros: clamp(micros, 0, mainRun.endMicros), event, step };
  cursorListener();
  if (!playback) saveAddress();
  redraw();
}

/** Goes to a moment that the user has asked for. */
export function jumpTo(micros, event, step) {
  stopPlaying();
  setCursor(micros, event, step);
  followCursor();
}

/** Pans the timeline if the cursor has left it. */
export function followCursor() {
  if (view.scale === undefined) return;
  if (cursor.micros < view.fromMicros || cursor.micros > view.toMicros) {
    bringIntoView(moment(cursor.micros));
  }
}

// ---- The address holds the view, the cursor and the range: #view=timeline&t=2.8348&from=2.4&to=3

let addressTimer;

/** Waits for a pause, because browsers limit how often a page may change its address. */
export function saveAddress() {
  if (playground.server) return; // its next run may be a different one
  clearTimeout(addressTimer);
  addressTimer = setTimeout(() => {
    const seconds = (micros) => (micros / 1e6).toFixed(6);
    const address = new URLSearchParams({ view: currentView, t: seconds(cursor.micros) });
    if (Number.isFinite(cursor.event)) address.set('event', String(cursor.event));
    if (view.scale !== undefined) {
      address.set('from', seconds(view.fromMicros));
      address.set('to', seconds(view.toMicros));
    }
    try {
      history.replaceState(history.state, '', '#' + address);
    } catch {
      // Some browsers do not allow this for files.
    }
  }, 100);
}

export const addressValue = (name) => new URLSearchParams(location.hash.slice(1)).get(name);

export function readAddress() {
  const number = (name) => Number.parseFloat(addressValue(name));
  const micros = (name) => Math.round(number(name) * 1e6);
  if (currentView === 'timeline' && micros('to') > micros('from'))
    show(micros('from'), micros('to'));
  if (Number.isFinite(micros('t'))) {
    setCursor(micros('t'), Number.isFinite(number('event')) ? number('event') : Infinity);
  }
}

/** While playing: {frame, lastMillis, restMillis, isWaiting}. */
export let playback = null;

export function startPlaying(onFrame) {
  playback = { lastMillis: performance.now(), restMillis: 0 };
  playback.frame = requestAnimationFrame(onFrame);
  redraw();
}

export function stopPlaying() {
  if (!playback) return;
  cancelAnimationFrame(playback.frame);
  playback = null;
  redraw();
  saveAddress();
}

/** Every server's state at the cursor, for screen readers. */
export function statesInWords() {
  const describe = (server) =>
    [serverTitle(server), ...serverFacts(server).map((it) => it.join(' '))].join(', ');
  return ['At ' + at(cursor.micros, 1), ...serversAt(cursor).map(describe)].join('\n');
}
