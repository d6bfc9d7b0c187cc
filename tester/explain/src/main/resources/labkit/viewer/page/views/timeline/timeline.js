// Draws the timeline on its canvas.

import { element, setAria } from '../../lib/dom.js';
import { at } from '../../lib/text.js';
import { TYPES, isSame, spanOf } from '../../state/items.js';
import { drawn, enter, forgetDrawn, lanes, pane, visibleLanes } from '../../state/pane.js';
import { joinLanes, panes, placePanes, selectedPane } from '../../state/panes.js';
import { cursor, isBeside, selected } from '../../state/place.js';
import { pointer } from '../../state/pointing.js';
import { isInPlot, view, xOf } from '../../state/viewport.js';
import { colors } from '../colors.js';
import { drawAxis, drawBands, drawChecks, drawGround, drawGutter, drawLimits } from './backdrop.js';
import { drawDifference } from './beside.js';
import { drawGroup } from './groups.js';
import { drawLabel, planMarkLabels, planMessageLabels } from './labels.js';
import {
  drawFocused,
  drawGuides,
  drawOperations,
  drawProgress,
  drawRoles,
  drawWaiting,
} from './lanes.js';
import { AXIS, layOut } from './layout.js';
import { drawMarks } from './marks.js';
import {
  MAX_TEXTS,
  drawCrosses,
  drawFocusedMessages,
  drawFollowedMessages,
  drawMessages,
  drawSelectedMessage,
  messagesInView,
  writeMessages,
} from './messages.js';
import { drawOverview, invalidateOverview } from './overview.js';
import { fillBox, flushTexts, hatching, line, pen, strokeBox, writeLabel } from './paint.js';
import { drawShard } from './shards.js';

export function drawTimeline() {
  setAria(element('beside'), 'pressed', isBeside);
  const active = isBeside ? pane : panes[0];
  for (const each of placePanes(view.whole)) {
    enter(each);
    view.height = pane.height;
    pen.openPane(pane.top, view.width, pane.height);
    drawRun();
    pen.closePane();
  }
  enter(panes[0]);
  drawOverview();
  sayThinned();
  enter(active);
  view.height = pane.height;
}

/** Draws the run of the current pane. */
function drawRun() {
  forgetDrawn();
  joinLanes();
  layOut();
  pen.textBaseline = 'middle';
  drawGround();
  drawBands();
  drawAxis();
  drawLimits();
  const servers = visibleLanes('server');
  drawGuides();
  const inView = messagesInView();
  const focus = inView.filter((i) => pane.focusedMessages.has(i));
  const labels = [...planMarkLabels(), ...planMessageLabels(focus)];
  // Arrows are drawn before the bars of servers, which stay readable; crosses are drawn after them.
  const { arrows, crosses } = drawMessages(inView);
  visibleLanes('shard').forEach(drawShard);
  visibleLanes('group').forEach(drawGroup);
  servers.forEach(drawRoles);
  servers.forEach(drawProgress);
  drawCrosses(crosses);
  [lanes[0], ...servers].forEach(drawMarks);
  drawChecks();
  visibleLanes('client').forEach(drawOperations);
  drawFollowedMessages();
  drawFocusedMessages(focus);
  flushTexts();
  drawFocused();
  drawWaiting();
  labels.forEach(drawLabel);
  drawn.texts.push(...drawn.taken);
  if (arrows.length <= MAX_TEXTS) writeMessages(arrows);
  flushTexts();
  drawSelected();
  drawGutter();
  drawCursor();
  drawDifference();
  const { range } = pointer;
  if (range) fillBox(hatching('hit', 10), range.x1, 0, range.x2, view.bottom);
}

function drawSelected() {
  if (!selected || selectedPane() !== pane) return;
  if (selected.type === 'message') {
    drawSelectedMessage(selected.index);
    return;
  }
  const { x1, y1, x2, y2 } =
    drawn.boxes.find((box) => isSame(box, selected)) ?? placeInLane(selected);
  strokeBox(colors.hit, x1 - 2, y1 - 2, x2 - x1 + 4, y2 - y1 + 4, 3);
}

/**
 * The place of an item that is hidden or too small to be drawn.
 *
 * @param {Item} one
 */
function placeInLane(one) {
  const { y, height } = TYPES[one.type].lane(one);
  const { fromMicros, toMicros } = spanOf(one);
  return { x1: xOf(fromMicros), x2: xOf(toMicros), y1: y + 2, y2: y + height - 2 };
}

function sayThinned() {
  const { every, lost, marks, marksLeftOut, bars } = drawn;
  const said = [];
  if (bars > 0) said.push(`${bars.toLocaleString('en')} messages are shown as gray bars`);
  if (every > 1) {
    said.push(
      `1 in ${every} arrows is drawn` +
        (lost > 0 ? `, plus crosses for all ${lost} lost messages` : ''),
    );
  }
  if (marksLeftOut > 0) said.push(`${marks} of ${marks + marksLeftOut} marks are drawn`);
  element('thinned').textContent =
    said.length > 0
      ? said.join('; ') + '; zoom in for the rest' + (bars > 0 ? ', or show “all arrows”' : '')
      : '';
}

/** @type {number | undefined} */
let ratio; // devicePixelRatio when the canvas was fitted

export function fitCanvas() {
  const canvas = element('lanes');
  const { clientWidth: width, clientHeight: height } = canvas;
  if (width === 0) return; // the cluster view is showing
  if (width === view.width && height === view.whole && ratio === devicePixelRatio) return;
  ratio = devicePixelRatio;
  canvas.width = Math.round(width * devicePixelRatio);
  canvas.height = Math.round(height * devicePixelRatio);
  invalidateOverview();
  Object.assign(view, { width, whole: height, height });
}

function drawCursor() {
  const x = xOf(cursor.micros);
  if (isInPlot(x)) {
    pen.setLineDash([6, 2]);
    line(colors.hit, x, AXIS, x, view.bottom);
    pen.setLineDash([]);
    const left = Math.min(x, view.width - 78);
    writeLabel(at(cursor.micros, 1), left, AXIS / 2, 90, colors.paper, colors.hit);
  }
}
