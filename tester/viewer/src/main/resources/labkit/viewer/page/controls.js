// Handles user input: navigation, the panel of details, keys, the pointer.

import { enterAt, isBeside, panes, showBeside } from './beside.js';
import { setCursor, stepCursor } from './cursor.js';
import { element, html, patch } from './dom.js';
import { redraw } from './frames.js';
import { clickName } from './groups.js';
import {
  TYPES,
  isSame,
  item,
  itemAt,
  mainItems,
  messagesFrom,
  momentOf,
  search,
  spanOf,
  tip,
} from './items.js';
import { labelMicros } from './labels.js';
import { actionButton, playground } from './menu.js';
import { invalidateOverview, stripMicros } from './overview.js';
import { stopPlaying } from './playback.js';
import { data, enter, firstAtLeast, lanes, pane } from './run.js';
import { announce } from './shell.js';
import { follow, followed, operationTitle, storyParts } from './story.js';
import { fitCanvas } from './timeline.js';
import {
  AXIS,
  GUTTER,
  bringIntoView,
  microsAt,
  move,
  show,
  showStart,
  showWhole,
  view,
  xOf,
  zoom,
} from './view.js';

export let selected = null;
export let selectedIn; // its pane: an item is an index into the data of one run
export let hits = []; // of the search, in order of time
let hit = -1; // index of the current hit; -1 if none
export let range = null; // the range that is being marked with the pointer, in pixels
export const pointer = { x: 0, y: 0 };

// ---- Navigation

let sought = '';

export function seek() {
  const text = element('find').value;
  if (text === sought) return;
  sought = text;
  enter(panes[0]);
  hits = search(text);
  hit = -1;
  invalidateOverview();
  sayHits();
  redraw();
}

/** The next or previous place in a ring; from -1, the first or the last one. */
export const following = (place, by, { length }) =>
  place < 0 && by < 0 ? length - 1 : (place + by + length) % length;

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

export function goToError(by) {
  const { errors } = pane;
  const now = errors.findIndex((error) => isSame(error, selected));
  if (errors.length > 0) goTo(errors[following(now, by, errors)]);
}

function goToNeighbor(by) {
  if (!selected) return goToLane(by);
  const all = TYPES[selected.type].neighbors(selected);
  const next = all[all.findIndex((one) => isSame(one, selected)) + by];
  if (next) goTo(next);
}

/** Goes to the next lane, at the time of the selected item. */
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

/** Selects an item, brings it into view, and puts the time cursor there if it is one moment. */
function goTo(one) {
  const micros = momentOf(one);
  if (micros !== null) setCursor(micros);
  choose(one);
  const span = spanOf(one);
  const { fromMicros, toMicros } = span;
  const isLong = toMicros - fromMicros > view.toMicros - view.fromMicros;
  const isSeen = isLong
    ? fromMicros < view.toMicros && toMicros > view.fromMicros
    : fromMicros >= view.fromMicros && toMicros <= view.toMicros;
  if (!isSeen || one === hits[hit]) bringIntoView(span);
}

// ---- The panel

export function choose(one) {
  selected = one;
  selectedIn = pane;
  const operation = pane === panes[0] ? operationOf(one) : -1;
  if (operation >= 0 || one === null) follow(operation >= 0 ? operation : null);
  if (one) fillDetails(one, operation >= 0);
  if (element('details').hidden !== (one === null)) {
    element('details').hidden = one === null;
    // Resizes at once, because the caller may scroll to the item next.
    fitCanvas();
  }
  redraw();
}

/** The operation that an item is or belongs to; -1 if there is none. */
function operationOf(one) {
  if (one?.type === 'operation') return one.index;
  return one?.type === 'message' ? data.messages.operation[one.index] : -1;
}

function fillDetails(one, hasStory) {
  const isOfMessage = one.type === 'message';
  patch(
    element('details-story'),
    hasStory && [isOfMessage && html('h3', {}, operationTitle(followed)), storyParts(Infinity)],
  );
  // An operation's story is its main content, but a message's own facts come first.
  if (isOfMessage) element('texts').after(element('details-story'));
  else element('facts').before(element('details-story'));
  const type = TYPES[one.type];
  element('title').textContent = type.title(one);
  announce(type.title(one));
  const actions = one.type === 'message' ? playground.message?.(one.index, false) : undefined;
  element('details-actions').replaceChildren(...(actions ?? []).map(actionButton));
  const tagged = (pairs, nameTag, valueTag) =>
    pairs
      .filter(([, value]) => value !== '')
      .flatMap(([name, value]) => [withText(nameTag, name), withText(valueTag, value)]);
  element('facts').replaceChildren(...tagged(type.facts(one), 'dt', 'dd'));
  element('texts').replaceChildren(...tagged(type.texts(one), 'h3', 'pre'));
}

export function withText(tag, text) {
  const made = document.createElement(tag);
  made.textContent = text;
  return made;
}

// ---- Keys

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
  w: () => showWhole(),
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
    else choose(null);
  },
};

// ---- The pointer

export function startPointer() {
  const canvas = element('lanes');
  canvas.onwheel = onWheel;
  canvas.onpointerdown = onDown;
  canvas.onpointermove = (event) => {
    if (event.buttons !== 0) return;
    Object.assign(pointer, { x: event.offsetX, y: enterAt(event.offsetY) });
    showTip();
  };
  canvas.onpointerleave = () => (element('tooltip').hidden = true);
  const centre = (event) => {
    if (event.type === 'pointermove' && event.buttons === 0) return;
    const halfMicros = (view.toMicros - view.fromMicros) / 2;
    const middleMicros = stripMicros(event.offsetX);
    show(middleMicros - halfMicros, middleMicros + halfMicros);
  };
  element('overview').onpointerdown = centre;
  element('overview').onpointermove = centre;
}

function onWheel(event) {
  event.preventDefault();
  const unit = event.deltaMode === 0 ? 1 : 30;
  if (event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY)) {
    move(((event.deltaX || event.deltaY) * unit) / (view.width - GUTTER));
  } else {
    zoom(Math.exp(event.deltaY * unit * 0.002), microsAt(event.offsetX));
  }
}

/** Dragging moves the picture or marks a range of time. A click selects. */
function onDown(event) {
  if (event.button !== 0) return;
  const canvas = event.target;
  const begin = {
    x: event.offsetX,
    y: enterAt(event.offsetY),
    fromMicros: view.fromMicros,
    toMicros: view.toMicros,
  };
  const marks = event.shiftKey || begin.y < AXIS;
  let hasMoved = false;
  canvas.setPointerCapture(event.pointerId);
  element('tooltip').hidden = true;
  const onMove = ({ offsetX }) => {
    hasMoved ||= Math.abs(offsetX - begin.x) > 3;
    if (!hasMoved) return;
    range = marks ? { x1: Math.min(begin.x, offsetX), x2: Math.max(begin.x, offsetX) } : null;
    const byMicros = marks ? 0 : (begin.x - offsetX) / view.scale;
    show(begin.fromMicros + byMicros, begin.toMicros + byMicros);
  };
  const onUp = () => {
    canvas.removeEventListener('pointermove', onMove);
    canvas.removeEventListener('pointerup', onUp);
    canvas.removeEventListener('pointercancel', onUp);
    const marked = range;
    range = null;
    if (marked) show(microsAt(marked.x1), microsAt(marked.x2));
    else if (!hasMoved) pointAt(begin);
    redraw();
  };
  canvas.addEventListener('pointermove', onMove);
  canvas.addEventListener('pointerup', onUp);
  canvas.addEventListener('pointercancel', onUp);
}

/**
 * A click selects the item there, and sets the time cursor: to the item's moment, if it has one, since
 * its label may be far from it; else to the clicked time.
 */
function pointAt(place) {
  if (place.x > view.width || clickName(place)) return;
  stopPlaying();
  const micros = microsAt(place.x);
  const one = place.y >= AXIS ? itemAt(place.x, place.y) : null;
  setCursor((one && momentOf(one)) ?? labelMicros(place) ?? micros);
  if (place.y >= AXIS) select(place);
}

/** Selects an item. Keeps the clicked time in view when the panel appears. */
function select({ x, y }) {
  const micros = microsAt(x);
  const one = itemAt(x, y);
  choose(one);
  // The label at the edge points to a failure out of view: goes there.
  if (one?.type === 'check') goTo(one);
  if (xOf(micros) > view.width - 30) {
    const byMicros = micros - microsAt(view.width - 150);
    show(view.fromMicros + byMicros, view.toMicros + byMicros);
  }
}

function showTip() {
  const one = itemAt(pointer.x, pointer.y);
  const box = element('tooltip');
  box.hidden = one === null;
  element('lanes').style.cursor = one ? 'pointer' : pointer.y < AXIS ? 'col-resize' : 'grab';
  if (!one) return;
  box.textContent = tip(one);
  const top = pointer.y + pane.top + element('lanes').offsetTop;
  const isLow = pointer.y + pane.top > view.whole / 2;
  box.style.left = Math.max(0, Math.min(pointer.x + 12, view.width - box.offsetWidth - 4)) + 'px';
  box.style.top = (isLow ? top - box.offsetHeight - 10 : top + 16) + 'px';
}
