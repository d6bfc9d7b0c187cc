// Moves the time cursor, which is the moment of the place.

import { clamp } from '../lib/dom.js';
import { at } from '../lib/text.js';
import { serversAt, serverFacts, serverTitle } from '../data/moment.js';
import { mainRun } from '../data/run.js';
import { redraw } from './frames.js';
import { changePlace, cursor } from './place.js';

/**
 * The moment at a time, after all of its events unless one is given.
 *
 * @param {number} micros
 * @param {number} [event]
 * @param {number} [step]
 */
export const momentAt = (micros, event = Infinity, step = undefined) => ({
  micros: clamp(micros, 0, mainRun.endMicros),
  event,
  step,
});

/**
 * @param {number} micros
 * @param {number} [event]
 * @param {number} [step]
 */
export const setCursor = (micros, event = Infinity, step = undefined) =>
  changePlace({ cursor: momentAt(micros, event, step) });

/**
 * Goes to a moment that the user has asked for.
 *
 * @param {number} micros
 * @param {number} [event]
 * @param {number} [step]
 */
export function jumpTo(micros, event, step) {
  stopPlaying();
  setCursor(micros, event, step);
}

/**
 * Null unless the run is playing.
 *
 * @type {{frame: number, lastMillis: number, restMillis: number, isWaiting?: boolean, isPastAnswer: boolean} | null}
 */
export let playback = null;

/**
 * @param {FrameRequestCallback} onFrame
 * @param {boolean} isPastAnswer
 */
export function startPlaying(onFrame, isPastAnswer) {
  const frame = requestAnimationFrame(onFrame);
  playback = { frame, lastMillis: performance.now(), restMillis: 0, isPastAnswer };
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
  /** @param {Server} server */
  const describe = (server) =>
    [serverTitle(server), ...serverFacts(server).map((it) => it.join(' '))].join(', ');
  return ['At ' + at(cursor.micros, 1), ...serversAt(cursor).map(describe)].join('\n');
}
