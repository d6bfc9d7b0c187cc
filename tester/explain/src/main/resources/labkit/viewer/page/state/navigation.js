// Moves the cursor by steps, scenes, messages and events.

import { announce, clamp } from '../lib/dom.js';
import { firstAtLeast } from '../lib/lists.js';
import { withoutEmpty } from '../lib/text.js';
import { flightsAt, nextDepartureMicros, usualFlightMicros } from '../data/flights.js';
import { lastPosition } from '../data/moment.js';
import { isScript, mainRun } from '../data/run.js';
import { momentOfStep, scenes, steps } from '../data/steps.js';
import { jumpTo, setCursor, statesInWords, stopPlaying } from './cursor.js';
import { TYPES } from './items.js';
import { guiltyItem } from './opening.js';
import { data, pane } from './pane.js';
import { changePlace, cursor, selected } from './place.js';

/** Where a moment lies among the steps. Between two steps, this is a fraction. */
export function stepPosition(moment = cursor) {
  if (moment.step !== undefined) return moment.step;
  const i = Math.max(0, lastPosition(steps, moment));
  const [step, next] = [steps[i], steps[i + 1]];
  const isAtStep = moment.micros <= step.atMicros && [step.event, Infinity].includes(moment.event);
  if (isAtStep || !next) return i;
  return (
    i + clamp((moment.micros - step.atMicros) / (next.atMicros - step.atMicros || 1), 1e-3, 0.999)
  );
}

/** The script line that is running, or the last notable event of a test. */
export const currentStep = (moment = cursor) =>
  (isScript() ? Math.ceil : Math.floor)(stepPosition(moment));

/** @param {number} position */
export function goToStep(position) {
  const step = clamp(position, 0, steps.length - 1);
  jumpTo(steps[step].atMicros, steps[step].event, step);
  announce(`${stepCaption(step)}\n${statesInWords()}`);
}

/** @param {number} by */
export const stepBy = (by) => goToStep((by > 0 ? Math.floor : Math.ceil)(stepPosition()) + by);

/**
 * Goes to the end of the next or previous scene. A test has no scenes, so it skips ten steps.
 *
 * @param {number} by
 */
export function sceneBy(by) {
  const here = stepPosition();
  if (!isScript()) goToStep(Math.round(here) + 10 * by);
  else if (by > 0) goToStep(scenes.find(({ last }) => last > here)?.last ?? steps.length);
  else goToStep(scenes.findLast(({ last }) => last < here)?.last ?? 0);
}

export function goToProblem() {
  const { problem } = mainRun.cluster;
  if (!problem) return;
  stopPlaying();
  changePlace({ cursor: momentOfStep(problem), selected: guiltyItem() ?? selected });
}

/** @param {number} position */
export function scrubTo(position) {
  const i = Math.floor(position);
  if (Math.abs(position - Math.round(position)) < 0.04) return goToStep(Math.round(position));
  const [from, to] = [steps[i].atMicros, steps[i + 1].atMicros];
  if (from === to) jumpTo(from, steps[i].event, i);
  else jumpTo(Math.round(from + (to - from) * (position - i)));
}

/** @param {number} i */
const stepCaption = (i) => withoutEmpty([steps[i].scene?.caption ?? '', steps[i].text]).join(' ');

/** Moves the cursor to the middle of the next flight. */
export function goToNextFlight() {
  const departure = nextDepartureMicros(cursor.micros);
  if (departure === Infinity) return;
  const ends = flightsAt(departure)
    .filter(({ startMicros }) => startMicros === departure)
    .map(({ endMicros }) => endMicros);
  stopPlaying();
  setCursor(Math.floor((departure + Math.min(departure + usualFlightMicros, ...ends)) / 2));
}

/**
 * Moves to the next or previous event, of the selected server or of all.
 *
 * @param {number} by
 * @param {boolean} ofOne
 */
export function stepCursor(by, ofOne) {
  const lane = ofOne && selected ? TYPES[selected.type].lane(selected) : null;
  const number = lane?.kind === 'server' ? lane.number : -1;
  const micros = pane.eventMicros.get(number) ?? eventMicrosOf(number);
  pane.eventMicros.set(number, micros);
  const place =
    by > 0
      ? firstAtLeast(micros.length, (i) => micros[i], cursor.micros + 1)
      : firstAtLeast(micros.length, (i) => micros[i], cursor.micros) - 1;
  if (place < 0 || place >= micros.length) return;
  jumpTo(micros[place]);
  announce(statesInWords());
}

/**
 * The sorted times of events at a server; -1 for all servers.
 *
 * @param {number} number
 */
function eventMicrosOf(number) {
  /** @param {number} server */
  const isIt = (server) => number < 0 || server === number;
  const micros = [];
  for (const { number: server, states } of data.cluster.servers) {
    if (isIt(server)) for (const { atMicros } of states) micros.push(atMicros);
  }
  for (const { atMicros, server } of data.marks) if (isIt(server)) micros.push(atMicros);
  const { from, to, parties, sentMicros, deliveredMicros } = data.messages;
  for (let i = 0; i < from.length; i++) {
    if (isIt(parties[from[i]].number)) micros.push(sentMicros[i]);
    if (isIt(parties[to[i]].number) && deliveredMicros[i] >= 0) micros.push(deliveredMicros[i]);
  }
  return [...new Set(micros)].sort((a, b) => a - b);
}
