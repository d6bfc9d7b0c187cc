// Plays the run. Messages can take microseconds and timeouts take seconds, so no constant speed
// shows both. The clock slows down while a message is in flight, and speeds up in between.

import { clamp, element } from '../lib/dom.js';
import { lastOf } from '../lib/lists.js';
import { required } from '../lib/required.js';
import { flightsAt, isHeartbeat, nextDepartureMicros, usualFlightMicros } from '../data/flights.js';
import { problemAt } from '../data/moment.js';
import { isScript, mainRun } from '../data/run.js';
import { finalStep, momentOfStep, steps } from '../data/steps.js';
import { playback, setCursor, startPlaying, stopPlaying } from './cursor.js';
import { drawIfDue } from './frames.js';
import { playground } from './mode.js';
import { goToProblem, goToStep, stepPosition } from './navigation.js';
import { cursor } from './place.js';

/** Wall-clock durations at normal speed. */
const FLIGHT_MILLIS = 700;
const HEARTBEAT_MILLIS = 300;
const STEP_MILLIS = 650;

/** The speed when nothing is in flight, in virtual microseconds per millisecond. */
const IDLE_RATE = 400;

export function togglePlaying() {
  if (playback) return stopPlaying();
  if (stepPosition() >= finalStep() && !canRunOn()) goToStep(0);
  startPlaying(playFrame, stepPosition() > finalStep());
}

/** @param {number} nowMillis */
function playFrame(nowMillis) {
  const current = required(playback);
  const millis = clamp(nowMillis - current.lastMillis, 0, 100) * Number(element('speed').value);
  current.lastMillis = nowMillis;
  current.frame = requestAnimationFrame(playFrame);
  current.restMillis -= millis;
  if (current.restMillis > 0 || current.isWaiting) return;
  const next = Math.floor(stepPosition()) + 1;
  if (next > finalStep()) {
    if (isAnswerNext()) return goToStep(steps.length);
    return canRunOn() ? runOn() : stopPlaying();
  }
  const micros = advanced(cursor.micros, millis);
  const { problem } = mainRun.cluster;
  const reached =
    micros < steps[next].atMicros ? { micros, event: Infinity } : momentOfStep(steps[next]);
  if (problem && !problemAt(cursor) && problemAt(reached)) return goToProblem();
  if (reached.event === Infinity) setCursor(micros);
  else {
    setCursor(reached.micros, reached.event, next);
    const isRunningOn = next === finalStep() && canRunOn() && !isAnswerNext();
    current.restMillis = isScript() && !isRunningOn ? STEP_MILLIS : 0;
  }
  drawIfDue();
}

/** Playing stops at the answer, unless it began there. */
const isAnswerNext = () => lastOf(steps).isAnswer && !playback?.isPastAnswer;

/** In the playground, the clock keeps running past the end of a script that has not failed. */
const canRunOn = () => playground.advance !== undefined && mainRun.verdict.result === 'PASSED';

async function runOn() {
  const current = required(playback);
  current.isWaiting = true;
  const hasMore = await playground.advance?.();
  current.isWaiting = false;
  if (!hasMore && playback === current) stopPlaying();
}

/**
 * The virtual time after this much wall-clock time. It never skips a departure.
 *
 * @param {number} micros
 * @param {number} millis
 */
function advanced(micros, millis) {
  const rates = flightsAt(micros).map(({ index, startMicros, endMicros }) => {
    const duration = Math.max(endMicros - startMicros, usualFlightMicros);
    return duration / (isHeartbeat(index) ? HEARTBEAT_MILLIS : FLIGHT_MILLIS);
  });
  const wanted = micros + millis * Math.min(IDLE_RATE, ...rates);
  return rates.length > 0 ? wanted : Math.min(wanted, nextDepartureMicros(micros));
}
