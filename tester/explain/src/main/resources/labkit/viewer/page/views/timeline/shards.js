// Draws who has each shard (Lab 5), and the steps of its moves.

import { phaseText } from '../../data/names.js';
import { item } from '../../state/items.js';
import { drawn } from '../../state/pane.js';
import { inPlot, phasesInView, placesInView, xOf } from '../../state/viewport.js';
import { colors } from '../colors.js';
import { SHARD_LANE_WITH_STEPS } from './layout.js';
import { BOLD, fillBox, firstFitting, hatching, line, widthOf, write, writeOver } from './paint.js';

/** @param {ShardLane} lane */
export function drawShard(lane) {
  const hasSteps = lane.height >= SHARD_LANE_WITH_STEPS;
  const [y1, y2] = [lane.y + 1, lane.y + (hasSteps ? 17 : lane.height - 1)];
  for (const [i, x1, x2] of phasesInView(lane.phases)) drawPhase(lane, i, { x1, y1, x2, y2 });
  if (hasSteps) drawMoveSteps(lane, y2 + 7);
}

/**
 * The colors of the ground and the text. It is an error if several groups serve a shard.
 *
 * @param {ShardOwners.Phase} phase
 */
function shardColors({ serving, missing }) {
  if (serving.length === 0) return ['paper', missing ? 'error' : 'ink'];
  return serving.length > 1 ? ['error', 'on-error'] : ['group-' + (serving[0] % 5), 'on-result'];
}

/**
 * @param {ShardLane} lane
 * @param {number} i
 * @param {Box} box
 */
function drawPhase(lane, i, { x1, y1, x2, y2 }) {
  const phase = lane.phases[i];
  const { serving, missing } = phase;
  const [color, ink] = shardColors(phase);
  fillBox(colors[color], x1, y1, x2, y2);
  if (serving.length === 0) fillBox(hatching('rule'), x1, y1, x2, y2);
  line(colors.ink, x1 + 0.5, y1, x1 + 0.5, y2);
  const who = phaseText(phase);
  const texts = missing ? [`${who}: ${missing}`, missing, who] : [who];
  const text = firstFitting(texts, x2 - x1 - 8, BOLD);
  if (y2 - y1 >= 11 && text) {
    const right = x1 + 7 + widthOf(text, BOLD);
    if (serving.length === 0) fillBox(colors.paper, x1 + 3, y1 + 1, right, y2 - 1);
    write(text, x1 + 5, (y1 + y2) / 2, x2 - x1, colors[ink], BOLD);
    drawn.phases.push(text);
  }
  drawn.boxes.push({ ...item('shard', i, lane.number), x1, y1, x2, y2 });
}

/**
 * Writes the steps where there is room; each has a tick.
 *
 * @param {ShardLane} lane
 * @param {number} y
 */
function drawMoveSteps(lane, y) {
  const { steps } = lane;
  const [first, end] = placesInView(steps.length, (i) => steps[i].atMicros);
  for (let i = first; i < end; i++) {
    const x = inPlot(xOf(steps[i].atMicros));
    const room = inPlot(xOf(steps[i].toMicros)) - x - 6;
    line(colors.ink, x + 0.5, y - 7, x + 0.5, y + 5);
    if (room >= 40) writeOver(steps[i].what, x + 4, y, room, colors.faint);
  }
}
