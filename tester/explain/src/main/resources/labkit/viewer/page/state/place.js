// The user's place in the run. Every view draws this one value, and the address stores it.

import { clamp } from '../lib/dom.js';
import { trace } from '../data/code.js';
import { mainRun, operationOf, partiesOf } from '../data/run.js';
import { attemptsOf } from '../data/service.js';
import { redraw } from './frames.js';

export const SHORTEST_MICROS = 50;

/**
 * Never modified: each move replaces it.
 *
 * @type {Place}
 */
export let currentPlace;

// Its parts have names of their own, and so does what follows from them. Only setPlace assigns these.
/** @type {Moment} */
export let cursor = { micros: 0, event: Infinity };
export let currentView = 'cluster';
/** @type {Item | null} */
export let selected = null;
export let isBeside = false;
/**
 * The servers and clients that the selection involves.
 *
 * @type {Party[]}
 */
export let selectedParties = [];
/**
 * The index of the operation that the selection is or belongs to; null if there is none.
 *
 * @type {number | null}
 */
export let followed = null;
/**
 * Its attempts; see attemptsOf.
 *
 * @type {Attempt[]}
 */
export let followedAttempts = [];
/**
 * Its requests in the log, including any that cannot be traced to one attempt.
 *
 * @type {Entry[]}
 */
export let followedEntries = [];

/** @returns {Operation | undefined} */
export const followedOperation = () => mainRun.operations[followed ?? -1];

/**
 * Whether the selection is this server, which the timeline draws as a series of roles.
 *
 * @param {number} number
 */
export const isSelectedServer = (number) =>
  selected?.type === 'role' && !selected.isInPassingRun && selected.server === number;

/** @param {number} index */
export const isSelectedMessage = (index) =>
  selected?.type === 'message' && !selected.isInPassingRun && selected.index === index;

let leaveListener = () => {};

/**
 * Tells a view as soon as the moment or the view changes, before the next frame.
 *
 * @param {() => void} listener
 */
export function onLeave(listener) {
  leaveListener = listener;
}

/** @param {Place} next */
export function setPlace(next) {
  if (next.cursor !== cursor || next.view !== currentView) leaveListener();
  const isNewSelection = next.selected !== selected;
  currentPlace = next;
  ({ cursor, view: currentView, selected, isBeside } = next);
  if (isNewSelection) {
    const own = selected?.isInPassingRun ? null : selected;
    selectedParties = partiesOf(own);
    followed = operationOf(own);
    followedAttempts = followed === null ? [] : attemptsOf(followed);
    followedEntries = mainRun.service.entries.filter((it) => it.operation === followed);
  }
  redraw();
}

/**
 * A place with some parts changed, and the others made to agree with those: an execution sets the
 * moment, any other moment lets go of the execution, and the timeline's range follows the moment.
 *
 * @param {Place} place
 * @param {Partial<Place>} changes
 * @returns {Place}
 */
export function changed(place, changes) {
  const next = { ...place, ...changes };
  if (trace?.isSameRun && changes.code) {
    const { micros } = trace.steps[changes.code.step];
    if (micros !== next.cursor.micros) next.cursor = { micros, event: Infinity };
  } else if (trace?.isSameRun && changes.cursor) next.code = undefined;
  const { micros } = next.cursor;
  const { fromMicros, toMicros } = next.range;
  if (
    !changes.range &&
    next.cursor !== place.cursor &&
    (micros < fromMicros || micros > toMicros)
  ) {
    const halfMicros = (toMicros - fromMicros) / 2;
    next.range = rangeOf(micros - halfMicros, micros + halfMicros);
  }
  if (!next.isBeside && next.selected?.isInPassingRun) next.selected = null;
  return next;
}

/**
 * Every control moves the place with this. The trail decides which moves Back undoes together.
 *
 * @param {Partial<Place>} changes
 */
export const changePlace = (changes) => setPlace(changed(currentPlace, changes));

/**
 * The nearest range that the timeline can show, in whole microseconds.
 *
 * @param {number} fromMicros
 * @param {number} toMicros
 */
export function rangeOf(fromMicros, toMicros) {
  const endMicros = Math.max(mainRun.endMicros, mainRun.beside?.run.endMicros ?? 0);
  const margin = Math.round(Math.max(500, endMicros * 0.02));
  const span = Math.round(clamp(toMicros - fromMicros, SHORTEST_MICROS, endMicros + 2 * margin));
  const from = clamp(
    Math.round((fromMicros + toMicros - span) / 2),
    -margin,
    endMicros + margin - span,
  );
  return { fromMicros: from, toMicros: from + span };
}
