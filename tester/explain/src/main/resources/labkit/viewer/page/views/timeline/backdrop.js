// Draws what surrounds the lanes: the time axis, the test's steps, the bands and the names.

import { at, firstLine } from '../../lib/text.js';
import { groupOf } from '../../data/run.js';
import { isGroupOpen } from '../../state/filters.js';
import { item } from '../../state/items.js';
import { data, drawn, lanes } from '../../state/pane.js';
import { GUTTER, inPlot, isInPlot, placesInView, view, xOf } from '../../state/viewport.js';
import { colors } from '../colors.js';
import { errorLabel } from './labels.js';
import { AXIS, STRIP, roleBar, stripKinds } from './layout.js';
import {
  BOLD,
  FONT,
  WIDEST_LABEL,
  fillBox,
  hatching,
  line,
  strokeBox,
  widthOf,
  write,
  writeLabel,
  writeOver,
} from './paint.js';

// ---- The time axis

/** The time between two ticks: 1, 2 or 5 times a power of ten. */
function tickStepMicros() {
  const leastMicros = 95 / view.scale;
  const powerMicros = 10 ** Math.floor(Math.log10(leastMicros));
  return powerMicros * ([1, 2, 5].find((times) => times * powerMicros >= leastMicros) ?? 10);
}

export function drawAxis() {
  const stepMicros = tickStepMicros();
  const firstMicros = Math.ceil(view.fromMicros / stepMicros) * stepMicros;
  for (let micros = firstMicros; micros <= view.toMicros; micros += stepMicros) {
    if (micros < 0) continue;
    const x = xOf(micros);
    line(colors.grid, x, AXIS, x, view.bottom);
    if (view.width - x > 60) write(at(micros, stepMicros), x + 3, AXIS / 2, 90, colors.faint);
    line(colors.rule, x, 4, x, AXIS);
  }
  line(colors.rule, 0, AXIS - 0.5, view.width, AXIS - 0.5);
}

/** Hatches the time before the run's start and after its end. */
export function drawLimits() {
  const [start, end] = [inPlot(xOf(0)), inPlot(xOf(data.endMicros))];
  if (start > GUTTER) fillBox(hatching('rule', 8), GUTTER, AXIS, start, view.bottom);
  if (end < view.width) fillBox(hatching('rule', 8), end, AXIS, view.width, view.bottom);
}

// ---- The test's steps

export function drawChecks() {
  const y = lanes[0].y + lanes[0].height / 2;
  const { checks } = data;
  const [first, end] = placesInView(checks.length, (i) => checks[i].atMicros);
  const failures = [];
  let lastX = -10;
  // Includes the last step before the left edge, which tells where the test is.
  for (let i = Math.max(0, first - 1); i < end; i++) {
    const x = Math.max(GUTTER + 1, xOf(checks[i].atMicros));
    if (checks[i].result === 'FAILED') {
      failures.push(i);
    } else if (x - lastX >= 2) {
      const next = i + 1 < checks.length ? xOf(checks[i + 1].atMicros) : view.width;
      drawCheck(i, x, y, Math.min(next, view.width) - x);
      lastX = x;
    }
  }
  let free = GUTTER;
  for (const i of failures) free = drawFailedCheck(i, xOf(checks[i].atMicros), y, free);
  pointToFailure(y);
}

/**
 * Points to the failure if it is not in view.
 *
 * @param {number} y
 */
function pointToFailure(y) {
  const i = data.checks.findIndex((check) => check.result === 'FAILED');
  if (i < 0) return;
  const { atMicros } = data.checks[i];
  if (atMicros >= view.fromMicros && atMicros <= view.toMicros) return;
  const isLater = atMicros > view.toMicros;
  const failed = `✗ failed at ${at(atMicros, 1000)}`;
  const text = isLater ? failed + ' ▸' : '◂ ' + failed;
  const width = widthOf(text, BOLD) + 6;
  writeFailure(i, text, isLater ? view.width - width - 2 : GUTTER + 2, y, width);
}

/**
 * @param {number} i
 * @param {string} text
 * @param {number} x
 * @param {number} y
 * @param {number} width
 */
function writeFailure(i, text, x, y, width) {
  writeLabel(text, x, y, width + 1, colors['on-error'], colors.error, BOLD);
  drawn.boxes.push({ ...item('check', i), x1: x, y1: y - 8, x2: x + width, y2: y + 8 });
  drawn.labels.push(text);
}

/**
 * @param {number} i
 * @param {number} x
 * @param {number} y
 * @param {number} room
 */
function drawCheck(i, x, y, room) {
  const { text, result, atMicros } = data.checks[i];
  const isEarlier = atMicros < view.fromMicros;
  if (!isEarlier) line(colors.faint, x, y - 7, x, y + 7);
  const sign = (isEarlier ? '◂ ' : '') + (result === 'OK' ? '✓ ' : '');
  const color = isEarlier ? colors.faint : colors.ink;
  const width = write(sign + firstLine(text), x + 4, y, room - 8, color);
  drawn.boxes.push({ ...item('check', i), x1: x - 2, y1: y - 8, x2: x + 6 + width, y2: y + 8 });
}

// Draws a failure unless another label is in its place. Returns the right end of the last label.
/**
 * @param {number} i
 * @param {number} x
 * @param {number} y
 * @param {number} free
 */
function drawFailedCheck(i, x, y, free) {
  if (!isInPlot(x)) return free;
  const text = '✗ ' + errorLabel(data.checks[i].text, 200);
  const width = Math.min(widthOf(text, BOLD) + 6, WIDEST_LABEL, view.width - GUTTER);
  const left = Math.max(GUTTER, Math.min(x, view.width - width));
  if (left < free) return free;
  writeFailure(i, text, left, y, width);
  return left + width;
}

// ---- The bands of the network

export function drawBands() {
  const kinds = stripKinds();
  data.bands.forEach((band, i) => {
    const x1 = inPlot(xOf(band.fromMicros));
    const x2 = inPlot(xOf(band.toMicros ?? data.endMicros));
    if (x2 <= x1) return;
    const y = view.stripsY + kinds.indexOf(band.kind) * STRIP;
    fillBox(colors.stripe, x1, y + 1, x2, y + STRIP - 1);
    strokeBox(colors.network, x1 + 0.5, y + 1.5, Math.max(1, x2 - x1 - 1), STRIP - 3);
    writeOver(band.text, x1 + 5, y + STRIP / 2, x2 - x1 - 8, colors.network, colors.stripe);
    drawn.boxes.push({ ...item('band', i), x1, y1: y, x2, y2: y + STRIP });
  });
}

// ---- The names of the lanes

export function drawGutter() {
  fillBox(colors.paper, 0, AXIS, GUTTER - 1, view.height);
  line(colors.rule, GUTTER - 0.5, AXIS, GUTTER - 0.5, view.bottom);
  for (const lane of lanes) {
    if (lane.height < 9) continue;
    const y =
      lane.kind === 'server' ? (roleBar(lane).y1 + roleBar(lane).y2) / 2 : lane.y + lane.height / 2;
    const left = ['shard', 'group'].includes(lane.kind) ? 2 : 6;
    const sign = lane.kind === 'group' ? (isGroupOpen(lane.number) ? '▾' : '▸') : '';
    const font = ['server', 'group'].includes(lane.kind) ? BOLD : FONT;
    write(sign + lane.name, left, y, GUTTER - left, colors.ink, font);
  }
  if (stripKinds().length > 0) write('network', 2, view.stripsY + STRIP / 2, GUTTER, colors.faint);
}

export function drawGround() {
  fillBox(colors.paper, 0, 0, view.width, view.height);
  lanes.forEach((lane, i) => {
    if (i % 2 === 1) fillBox(colors.stripe, GUTTER, lane.y, view.width, lane.y + lane.height);
    if (lane.kind === 'server') {
      const before = lanes[i - 1];
      const isNewGroup =
        before.kind === 'server' && groupOf(before.number) !== groupOf(lane.number);
      const color = isNewGroup ? colors.ink : colors.grid;
      line(color, 0, lane.y + 0.5, view.width, lane.y + 0.5);
    }
  });
}
