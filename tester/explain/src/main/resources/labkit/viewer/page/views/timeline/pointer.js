// Handles the pointer in the timeline: dragging, clicking and tooltips.

import { element } from '../../lib/dom.js';
import { begunAt } from '../../lib/lists.js';
import { required } from '../../lib/required.js';
import { at, beginning, long, oneLine, withoutEmpty } from '../../lib/text.js';
import { setCursor, stopPlaying } from '../../state/cursor.js';
import { redraw } from '../../state/frames.js';
import { TYPES, item, momentOf, spanOf } from '../../state/items.js';
import { data, drawn, laneOf, pane } from '../../state/pane.js';
import { enterAt } from '../../state/panes.js';
import { selected } from '../../state/place.js';
import { pointer } from '../../state/pointing.js';
import { GUTTER, microsAt, move, show, view, zoom } from '../../state/viewport.js';
import { choose } from './details.js';
import { clickName } from './groups.js';
import { labelMicros } from './labels.js';
import { AXIS } from './layout.js';
import { stripMicros } from './overview.js';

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
  /** @param {PointerEvent} event */
  const centre = (event) => {
    if (event.type === 'pointermove' && event.buttons === 0) return;
    const halfMicros = (view.toMicros - view.fromMicros) / 2;
    const middleMicros = stripMicros(event.offsetX);
    show(middleMicros - halfMicros, middleMicros + halfMicros);
  };
  element('overview').onpointerdown = centre;
  element('overview').onpointermove = centre;
}

/** @param {WheelEvent} event */
function onWheel(event) {
  event.preventDefault();
  const unit = event.deltaMode === 0 ? 1 : 30;
  if (event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY)) {
    move(((event.deltaX || event.deltaY) * unit) / (view.width - GUTTER));
  } else {
    zoom(Math.exp(event.deltaY * unit * 0.002), microsAt(event.offsetX));
  }
}

/**
 * Dragging moves the picture or marks a range of time. A click selects.
 *
 * @param {PointerEvent} event
 */
function onDown(event) {
  if (event.button !== 0) return;
  const canvas = element('lanes');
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
  /** @param {PointerEvent} event */
  const onMove = ({ offsetX }) => {
    hasMoved ||= Math.abs(offsetX - begin.x) > 3;
    if (!hasMoved) return;
    pointer.range = marks
      ? { x1: Math.min(begin.x, offsetX), x2: Math.max(begin.x, offsetX) }
      : null;
    const byMicros = marks ? 0 : (begin.x - offsetX) / view.scale;
    show(begin.fromMicros + byMicros, begin.toMicros + byMicros);
  };
  const onUp = () => {
    canvas.removeEventListener('pointermove', onMove);
    canvas.removeEventListener('pointerup', onUp);
    canvas.removeEventListener('pointercancel', onUp);
    const marked = pointer.range;
    pointer.range = null;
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
 *
 * @param {Point} place
 */
function pointAt(place) {
  if (place.x > view.width || clickName(place)) return;
  stopPlaying();
  const one = place.y >= AXIS ? itemAt(place.x, place.y) : null;
  const micros = (one && momentOf(one)) ?? labelMicros(place) ?? microsAt(place.x);
  if (place.y >= AXIS && (one || selected)) choose(one);
  setCursor(Math.round(micros));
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

/**
 * The text of the tooltip.
 *
 * @param {Item} one
 */
function tip(one) {
  const { type, server } = one;
  const { fromMicros, toMicros } = spanOf(one);
  const lines = [TYPES[type].title(one)];
  if (type === 'message') lines.push(oneLine(beginning(data.messages.outcome[one.index], 300)));
  if (type === 'mark') lines.push(data.marks[one.index].code ?? '');
  if (type === 'message') lines.push(data.messages.code[one.index]);
  if (type === 'role')
    lines.push(indicesAt(required(laneOf('server', server)), microsAt(pointer.x)));
  lines.push(
    at(fromMicros, 10) +
      (toMicros > fromMicros ? ` to ${at(toMicros, 10)}, ${long(toMicros - fromMicros)}` : ''),
  );
  return withoutEmpty(lines).join('\n');
}

/**
 * @param {ServerLane} lane
 * @param {number} micros
 */
function indicesAt({ progress }, micros) {
  const step = begunAt(progress, micros);
  return step ? `committed ${step.commit}, applied ${step.applied} at that time` : '';
}

/**
 * @param {number} x
 * @param {number} y
 */
function itemAt(x, y) {
  const box = drawn.boxes.findLast(
    (each) => x >= each.x1 - 1 && x <= each.x2 + 1 && y >= each.y1 && y <= each.y2,
  );
  // Arrows are thin and cross the bars of servers, so an arrow near the pointer comes first.
  const reach = box === undefined ? 6 : box.type === 'role' || box.type === 'band' ? 3 : 0;
  const segment = nearest(x, y, reach);
  if (segment) return item('message', segment.index);
  return box ? item(box.type, box.index, box.server) : null;
}

/**
 * @param {number} x
 * @param {number} y
 * @param {number} reach
 */
function nearest(x, y, reach) {
  let best = null;
  for (const segment of drawn.segments) {
    const distance = distanceTo(segment, x, y);
    if (distance <= reach) {
      best = segment;
      reach = distance;
    }
  }
  return best;
}

/**
 * @param {Box} leg
 * @param {number} x
 * @param {number} y
 */
function distanceTo({ x1, y1, x2, y2 }, x, y) {
  const [dx, dy] = [x2 - x1, y2 - y1];
  const share = ((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy || 1);
  const along = Math.max(0, Math.min(1, share));
  return Math.hypot(x - x1 - along * dx, y - y1 - along * dy);
}
