// Navigates the timeline: search results, errors, neighbors, and the keys for them.

import { element } from '../../lib/dom.js';
import { firstAtLeast, following } from '../../lib/lists.js';
import { required } from '../../lib/required.js';
import { momentAt, setCursor, stopPlaying } from '../../state/cursor.js';
import { redraw } from '../../state/frames.js';
import { TYPES, isSame, item, mainItems, messagesFrom, spanOf } from '../../state/items.js';
import { stepCursor } from '../../state/navigation.js';
import { data, enter, lanes, pane } from '../../state/pane.js';
import { panes } from '../../state/panes.js';
import { changePlace, currentPlace, cursor, isBeside, selected } from '../../state/place.js';
import { findHits, hits } from '../../state/pointing.js';
import { clearSelection } from '../../state/story.js';
import {
  bringIntoView,
  move,
  show,
  showStart,
  showWhole,
  view,
  zoom,
} from '../../state/viewport.js';
import { choose } from './details.js';
import { invalidateOverview } from './overview.js';

let hit = -1; // index of the current hit; -1 if none

let sought = '';

export function seek() {
  const text = element('find').value;
  if (text === sought) return;
  sought = text;
  enter(panes[0]);
  findHits(text);
  hit = -1;
  invalidateOverview();
  sayHits();
  redraw();
}

/** @param {number} by */
export function goToHit(by) {
  if (hits.length === 0) return;
  enter(panes[0]);
  hit = following(hit, by, hits);
  sayHits();
  goTo(hits[hit]);
}

function sayHits() {
  const { length } = hits;
  element('hits').textContent =
    sought === '' ? '' : hit < 0 ? `${length} found` : `${hit + 1} of ${length}`;
}

/** @param {number} by */
export function goToError(by) {
  const { errors } = pane;
  const now = errors.findIndex((error) => isSame(error, selected));
  if (errors.length > 0) goTo(errors[following(now, by, errors)]);
}

/** @param {number} by */
function goToNeighbor(by) {
  if (!selected) return goToLane(by);
  const all = TYPES[selected.type].neighbors(selected);
  const next = all[all.findIndex((one) => isSame(one, selected)) + by];
  if (next) goTo(next);
}

/**
 * Goes to the next lane, at the time of the selected item.
 *
 * @param {number} by
 */
function goToLane(by) {
  const all = lanes.filter((lane) => lane.height > 0 && mainItems(lane).length > 0);
  const outside = by > 0 ? -1 : all.length;
  const lane = all[(selected ? all.indexOf(TYPES[selected.type].lane(selected)) : outside) + by];
  if (!lane) return;
  const items = mainItems(lane);
  const micros = selected
    ? Math.max(spanOf(selected).fromMicros, view.fromMicros)
    : (view.fromMicros + view.toMicros) / 2;
  const later = firstAtLeast(items.length, (i) => spanOf(items[i]).fromMicros, micros + 1);
  goTo(items[Math.max(0, later - 1)]);
}

function goToMessage() {
  if (!selected) return;
  const { fromMicros } = spanOf(selected);
  const after = messagesFrom(TYPES[selected.type].lane(selected)).find(
    (i) => data.messages.sentMicros[i] >= fromMicros && !isSame(item('message', i), selected),
  );
  if (after !== undefined) goTo(item('message', after));
}

/**
 * Selects an item and brings it into view. The time cursor goes to its start, unless it is within
 * the item already.
 *
 * @param {Item} one
 */
export function goTo(one) {
  stopPlaying();
  choose(one);
  const span = spanOf(one);
  const { fromMicros, toMicros } = span;
  const isLong = toMicros - fromMicros > view.toMicros - view.fromMicros;
  const isSeen = isLong
    ? fromMicros < view.toMicros && toMicros > view.fromMicros
    : fromMicros >= view.fromMicros && toMicros <= view.toMicros;
  const { range } = currentPlace;
  if (cursor.micros < fromMicros || cursor.micros > toMicros) {
    const visibleMicros = isSeen ? Math.max(fromMicros, view.fromMicros) : fromMicros;
    changePlace({ cursor: momentAt(visibleMicros), range });
  }
  if (!isSeen || one === hits[hit]) bringIntoView(span);
}

/** @type {Keys} */
export const TIMELINE_KEYS = {
  '+': () => zoom(0.6),
  '=': () => zoom(0.6),
  '-': () => zoom(1 / 0.6),
  ArrowLeft: () => move(-0.15),
  ArrowRight: () => move(0.15),
  PageUp: () => move(-0.9),
  PageDown: () => move(0.9),
  0: showStart,
  Home: showStart,
  w: showWhole,
  n: () => goToError(1),
  p: () => goToError(-1),
  '.': () => goToNeighbor(1),
  ',': () => goToNeighbor(-1),
  ArrowDown: () => goToLane(1),
  ArrowUp: () => goToLane(-1),
  m: goToMessage,
  b: () => showBeside(!isBeside),
  '}': () => stepCursor(1, true),
  '{': () => stepCursor(-1, true),
  '/': () => element('find').focus(),
  Escape: () => {
    if (element('filters').open) element('filters').open = false;
    else clearSelection();
  },
};

/** @param {boolean} isWanted */
export function showBeside(isWanted) {
  enter(panes[0]);
  changePlace({ isBeside: isWanted && panes.length > 1 });
  if (isBeside) {
    const { atMicros } = required(data.beside).difference;
    const halfMicros = Math.max(60_000, (view.toMicros - view.fromMicros) / 2);
    setCursor(atMicros);
    show(atMicros - halfMicros / 2, atMicros + halfMicros * 1.5);
  }
}
