// Moves the time cursor, which is the moment of the place.

import { clamp } from '../lib/dom.js';
import { at } from '../lib/text.js';
import { serversAt, serverFacts, serverTitle } from '../data/moment.js';
import { mainRun } from '../data/run.js';
import { redraw } from './frames.js';
import { changePlace, cursor } from './place.js';

/** The moment at a time, after all of its events unless one is given. */
export const momentAt = (micros, event = Infinity, step = undefined) => ({
  micros: clamp(micros, 0, mainRun.endMicros),
  event,
  step,
});

export const setCursor = (micros, event = Infinity, step = undefined) =>
  changePlace({ cursor: momentAt(micros, event, step) });

/** Goes to a moment that the user has asked for. */
export function jumpTo(micros, event, step) {
  stopPlaying();
  setCursor(micros, event, step);
}

/** While playing: {frame, lastMillis, restMillis, isWaiting, isPastAnswer}. */
export let playback = null;

export function startPlaying(onFrame, isPastAnswer) {
  playback = { lastMillis: performance.now(), restMillis: 0, isPastAnswer };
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
