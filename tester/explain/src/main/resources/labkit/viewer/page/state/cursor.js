// The time cursor, which all views share.

import { clamp } from '../lib/dom.js';
import { at } from '../lib/text.js';
import { serversAt, serverFacts, serverTitle } from '../data/moment.js';
import { mainRun } from '../data/run.js';
import { redraw } from './frames.js';
import { bringIntoView, moment, view } from './viewport.js';

/** @type {Moment} */
export let cursor = { micros: 0, event: Infinity };

let cursorListener = () => {};

/** Tells a view whenever the cursor moves, before the next frame. */
export function onCursorMove(listener) {
  cursorListener = listener;
}

/** Puts the cursor where a new run opens. */
export function resetCursor(moment) {
  cursor = moment;
}

export function setCursor(micros, event = Infinity, step = undefined) {
  cursor = { micros: clamp(micros, 0, mainRun.endMicros), event, step };
  cursorListener();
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
}

/** Every server's state at the cursor, for screen readers. */
export function statesInWords() {
  const describe = (server) =>
    [serverTitle(server), ...serverFacts(server).map((it) => it.join(' '))].join(', ');
  return ['At ' + at(cursor.micros, 1), ...serversAt(cursor).map(describe)].join('\n');
}
