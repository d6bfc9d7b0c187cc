// Draws the contents of lanes: operations of clients, roles and indices of servers.

import { at } from '../../lib/text.js';
import { RESULTS, ROLES, inTerm, operationLine } from '../../data/names.js';
import { isLaneShown, isOperationShown } from '../../state/filters.js';
import { item } from '../../state/items.js';
import { data, drawn, lanes, operationEndMicros, pane } from '../../state/pane.js';
import {
  GUTTER,
  inPlot,
  isInPlot,
  lastingInView,
  phasesInView,
  view,
  xOf,
} from '../../state/viewport.js';
import { colors } from '../colors.js';
import { drawLabel, isTaken, labelWidth, planLabel } from './labels.js';
import { PROGRESS_NEEDS, operationBox, operationsInView, progressY, roleBar } from './layout.js';
import {
  BOLD,
  FONT,
  fillBox,
  firstFitting,
  fit,
  hatching,
  line,
  pen,
  strokeBox,
  widthOf,
  write,
  writeLabel,
  writeOver,
} from './paint.js';

// ---- Operations

/** @param {Lane} lane */
export function drawOperations(lane) {
  const lastX = new Float64Array(lane.rows).fill(-10);
  pen.globalAlpha = pane.focused.size > 0 ? 0.6 : 1;
  const [first, end] = operationsInView(lane);
  for (let place = first; place < end; place++) {
    const i = lane.operations[place];
    const operation = data.operations[i];
    // Skips an operation that ends in the same pixel as the one before it.
    if (
      !pane.focused.has(i) &&
      isOperationShown(operation) &&
      xOf(operationEndMicros(operation)) - lastX[operation.row] >= 1
    ) {
      lastX[operation.row] = drawOperation(i, operation);
    }
  }
  pen.globalAlpha = 1;
}

/**
 * @param {number} i
 * @param {Operation} operation
 */
function drawOperation(i, operation) {
  const { x1, x2, y1, y2 } = operationBox(i);
  const [left, right] = [inPlot(x1), Math.max(inPlot(x1) + 1, inPlot(x2) - 0.5)];
  if (right <= GUTTER + 1) return -10;
  fillBox(colors[RESULTS[operation.result]], left, y1, right, y2);
  if (right - left > 4) drawEnds(operation, left, right, y1, y2);
  if (y2 - y1 >= 11 && right - left > 34) {
    const text = operationLine(operation);
    write(text, left + 4, (y1 + y2) / 2, right - left - 6, colors['on-result']);
  }
  drawn.boxes.push({ ...item('operation', i), x1: left, y1, x2: right, y2 });
  drawn.operations++;
  return right;
}

// Operations that may or may not have been executed are hatched. Those without an answer are open
// to the right.
/**
 * @param {Operation} operation
 * @param {number} left
 * @param {number} right
 * @param {number} y1
 * @param {number} y2
 */
function drawEnds(operation, left, right, y1, y2) {
  const isOpen = operation.result === 'PENDING';
  if (isOpen || operation.result === 'MAYBE') fillBox(hatching('rule'), left, y1, right, y2);
  pen.strokeStyle = colors.faint;
  pen.beginPath();
  pen.moveTo(right, y1);
  pen.lineTo(left + 0.5, y1);
  pen.lineTo(left + 0.5, y2);
  pen.lineTo(right, y2);
  if (!isOpen) pen.closePath();
  pen.stroke();
}

// ---- The operations that the verdict mentions: framed, with a full label

/** @param {number[]} operations */
const thoseInView = (operations) =>
  operations.filter((i) => {
    const { x1, x2 } = operationBox(i);
    const operation = data.operations[i];
    const isShown = isOperationShown(operation) && isLaneShown(operation.lane);
    return x2 >= GUTTER && x1 <= view.width && isShown;
  });

export function drawFocused() {
  const inView = thoseInView([...pane.focused]);
  const frames = inView.map(drawFrame);
  for (const frame of frames) drawn.taken.push({ ...frame, x2: frame.x2 + 1 });
  // Too many labels would hide each other.
  if (inView.length <= MAX_LABELS) {
    inView.forEach((i, place) => drawFocusedLabel(i, frames[place]));
  }
}

const MAX_LABELS = 40;

/** Draws lines from errors down to the servers, to show the servers' state at that time. */
export function drawGuides() {
  for (const { atMicros, result } of data.checks) {
    const x = xOf(atMicros);
    if (result === 'FAILED' && isInPlot(x)) {
      line(colors.error, x, lanes[0].y + lanes[0].height, x, view.bottom);
    }
  }
  pen.setLineDash([2, 3]);
  pen.globalAlpha = 0.75;
  for (const i of pane.focused) {
    if (!isOperationShown(data.operations[i])) continue;
    const { x1, x2, y2 } = operationBox(i);
    for (const x of data.operations[i].toMicros ? [x1, x2] : [x1]) {
      if (isInPlot(x)) line(colors.error, x, y2, x, view.bottom);
    }
  }
  pen.globalAlpha = 1;
  pen.setLineDash([]);
}

/** Draws one label for all operations that only wait, not in the color of errors. */
export function drawWaiting() {
  const inView = thoseInView(data.focus.waiting);
  if (inView.length === 0) return;
  const [first] = inView; // they are in call order
  const { fromMicros } = data.operations[first];
  const shownFirst = inView.find((i) => data.operations[i].lane.height > 0) ?? first;
  const text =
    inView.length === 1
      ? operationLine(data.operations[first])
      : `${inView.length} operations pending since ${at(fromMicros, 1000)}`;
  const box = operationBox(shownFirst);
  const frame = { ...box, x1: inPlot(box.x1), x2: inPlot(box.x1) + 1 };
  const one = item('operation', first);
  drawLabel(planLabel(one, text, frame, ['rule', 'ink'], clientsArea()));
}

/** The area of the clients' lanes. Their labels must not cover the servers. */
const clientsArea = () => ({ y1: lanes[0].y + lanes[0].height, y2: view.stripsY });

/** @param {number} i */
function drawFrame(i) {
  drawOperation(i, { ...data.operations[i], what: '', answer: '' });
  const { x1, x2, y1, y2 } = operationBox(i);
  const frame = { x1: inPlot(x1), y1, x2: Math.max(inPlot(x1) + 3, inPlot(x2)), y2 };
  strokeBox(colors.error, frame.x1, y1, frame.x2 - frame.x1, y2 - y1, 3);
  return frame;
}

/**
 * Writes the label within the frame if there is room, else beside it, but never in another lane.
 *
 * @param {number} i
 * @param {Box} frame
 */
function drawFocusedLabel(i, frame) {
  const text = operationLine(data.operations[i]);
  const middle = (frame.y1 + frame.y2) / 2;
  const width = labelWidth(text);
  if (frame.x2 - frame.x1 >= width + 4 && frame.y2 - frame.y1 >= 12) {
    write(text, frame.x1 + 5, middle, width, colors['on-result'], BOLD);
    drawn.labels.push(text);
  } else {
    writeBeside(i, text, frame, width);
  }
}

/**
 * Plain text with a pointer to its bar, because a colored box would look like an operation.
 *
 * @param {number} i
 * @param {string} text
 * @param {Box} frame
 * @param {number} width
 */
function writeBeside(i, text, frame, width) {
  const y = (frame.y1 + frame.y2) / 2;
  const inRow = drawn.taken.filter((box) => box.y1 < y && y < box.y2);
  const rightEdge = Math.min(view.width, ...inRow.map(({ x1 }) => x1).filter((x) => x > frame.x1));
  const leftEdge = Math.max(GUTTER, ...inRow.filter(({ x1 }) => x1 < frame.x1).map(({ x2 }) => x2));
  const [rightRoom, leftRoom] = [rightEdge - frame.x2 - 6, frame.x1 - leftEdge - 6];
  const isRight = rightRoom >= width + 14 || rightRoom >= leftRoom;
  const room = Math.min(width + 14, isRight ? rightRoom : leftRoom);
  const fitting = fit(text, room - 20, BOLD);
  if (fitting === '') return;
  const pointing = isRight ? '◂ ' + fitting : fitting + ' ▸';
  const used = widthOf(pointing, BOLD) + 6;
  const x1 = isRight ? frame.x2 + 3 : frame.x1 - 3 - used;
  writeLabel(pointing, x1, y, used + 1, colors.error, colors.paper, BOLD);
  const place = { x1, y1: y - 7, x2: x1 + used, y2: y + 7 };
  drawn.taken.push(place);
  drawn.boxes.push({ ...item('operation', i), ...place });
  drawn.labels.push(text);
}

// ---- Servers

/** @param {ServerLane} lane */
export function drawRoles(lane) {
  const bar = roleBar(lane);
  for (const [i, x1, x2] of phasesInView(lane.phases)) drawRole(lane, i, { ...bar, x1, x2 });
}

/**
 * @param {ServerLane} lane
 * @param {number} i
 * @param {Box} box
 */
function drawRole(lane, i, { x1, y1, x2, y2 }) {
  const phase = lane.phases[i];
  const { name } = ROLES[phase.role];
  fillBox(colors[name], x1, y1, x2, y2);
  if (phase.role === 'DOWN') fillBox(hatching('rule'), x1, y1, x2, y2);
  if (phase.isCutOff && phase.role !== 'DOWN')
    drawCutOff(phase.role === 'LEADER' ? 'on-leader' : 'cut', x1, y1, x2, y2);
  line(colors.paper, x1 + 0.5, y1, x1 + 0.5, y2);
  line(colors.faint, x1, y1 + 0.5, x2, y1 + 0.5);
  line(colors.faint, x1, y2 - 0.5, x2, y2 - 0.5);
  if (y2 - y1 >= 11) writeRole(phase, x1 + 5, (y1 + y2) / 2, x2 - x1 - 8);
  drawn.boxes.push({ ...item('role', i, lane.number), x1, y1, x2, y2 });
}

/**
 * @param {string} color
 * @param {number} x1
 * @param {number} y1
 * @param {number} x2
 * @param {number} y2
 */
function drawCutOff(color, x1, y1, x2, y2) {
  fillBox(hatching(color, 7), x1, y1, x2, y2);
  pen.setLineDash([5, 3]);
  strokeBox(colors[color], x1 + 1, y1 + 1, Math.max(0, x2 - x1 - 2), y2 - y1 - 2, 2);
  pen.setLineDash([]);
}

// The text leaves out "cut off", since the stripes and the network's line show it.
/**
 * @param {PageData.Phase} phase
 * @param {number} x
 * @param {number} y
 * @param {number} room
 */
function writeRole(phase, x, y, room) {
  const { name, letter } = ROLES[phase.role];
  const font = phase.role === 'LEADER' ? BOLD : FONT;
  const text = firstFitting([name + inTerm(phase), letter + inTerm(phase), letter], room, font);
  if (text) writeOver(text, x, y, room, colors['on-' + name], colors[name], font);
}

/**
 * Writes the indices wherever there is room before they change again.
 *
 * @param {ServerLane} lane
 */
export function drawProgress(lane) {
  if (lane.height < PROGRESS_NEEDS - 14) return;
  const y = progressY(lane);
  for (const i of lastingInView(lane.progress)) {
    const { atMicros, toMicros, commit, applied } = lane.progress[i];
    const x1 = inPlot(xOf(atMicros));
    const room = inPlot(xOf(toMicros)) - x1 - 6;
    if (room < 30) continue;
    const texts = [`committed ${commit}, applied ${applied}`, `committed ${commit}`];
    const text = firstFitting(texts, room);
    if (!text || isTaken({ x1, y1: y - 5, x2: x1 + 4 + widthOf(text), y2: y + 5 })) continue;
    if (atMicros >= view.fromMicros) line(colors.faint, x1 + 0.5, y - 6, x1 + 0.5, y + 6);
    const width = writeOver(text, x1 + 4, y, room, colors.faint);
    drawn.texts.push({ text, x1, y1: y - 6, x2: x1 + 4 + width, y2: y + 6 });
  }
}
