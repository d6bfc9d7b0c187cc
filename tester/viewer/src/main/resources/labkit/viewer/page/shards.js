// Draws who has each shard (Lab 5), and the steps of its moves.

import { shown } from './filters.js';
import { item } from './items.js';
import {
  BOLD,
  colors,
  fillBox,
  firstFitting,
  hatching,
  inPlot,
  line,
  widthOf,
  write,
  writeOver,
} from './paint.js';
import { data, drawn, laneOf, pane } from './run.js';
import { at } from './text.js';
import { GUTTER, lastingInView, placesInView, view, xOf } from './view.js';

export const SHARD_LANE = 14;
export const SHARD_LANE_WITH_STEPS = 32;

/** If a key is selected, only the lane of its shard is shown. */
export function isShardShown(number) {
  const ofKey = data.shardsOfKeys[shown.key];
  return shown.allShards || ofKey === undefined || number === ofKey;
}

/** Whether the failure is about this shard, or it is the only one that is shown. */
export const isConcerned = (number, count) => count === 1 || concernedShards().has(number);

/** A lab test's failure message is free text, so the shards in it can only be found by name. */
export function concernedShards() {
  const named = [...data.verdict.sentence.matchAll(/\bshard (\d+)/g)].map(([, n]) => Number(n));
  return new Set([...named, ...pane.errorMarks.flatMap((i) => data.marks[i].shard ?? [])]);
}

/** The lane of the shard that a mark is about, if it is shown. */
export function laneOfShard(mark) {
  const lane = laneOf('shard', mark.shard);
  return lane && lane.height > 0 ? lane : undefined;
}

/** Maps the index of each request that moves a shard to that shard. */
export function indexShardMoves() {
  pane.shardsOfSteps = new Map();
  data.messages.shard.forEach((shard, i) => {
    if (shard >= 0 && laneOf('shard', shard)) pane.shardsOfSteps.set(i, shard);
  });
}

export const isStepOfShown = (i) =>
  pane.shardsOfSteps.has(i) && isShardShown(pane.shardsOfSteps.get(i));

/** Whether a client moves a shown shard in the time in view. */
export function movesNow(lane) {
  const { from, lane: laneOfParty, sentMicros, endsMicros } = data.messages;
  for (const i of pane.shardsOfSteps.keys()) {
    const isInView = endsMicros[i] >= view.fromMicros && sentMicros[i] <= view.toMicros;
    if (isInView && laneOfParty[from[i]] === lane && isStepOfShown(i)) return true;
  }
  return false;
}

/** Who has the shard, in words. */
export function phaseText({ serving, frozen }) {
  const several = (groups) => (groups.length > 1 ? 'groups ' : 'group ') + groups.join(' and ');
  if (serving.length > 0) return several(serving);
  return frozen.length > 0 ? `frozen at ${several(frozen)}` : 'no group';
}

export function drawShard(lane) {
  const { phases } = lane;
  const hasSteps = lane.height >= SHARD_LANE_WITH_STEPS;
  const [y1, y2] = [lane.y + 1, lane.y + (hasSteps ? 17 : lane.height - 1)];
  let lastX = GUTTER;
  for (const i of lastingInView(phases)) {
    const x1 = Math.max(lastX, inPlot(xOf(phases[i].atMicros)));
    const x2 = inPlot(xOf(phases[i].toMicros));
    if (x2 - lastX < 1) continue;
    drawPhase(lane, i, { x1, y1, x2, y2 });
    lastX = x2;
  }
  if (hasSteps) drawMoveSteps(lane, y2 + 7);
}

/** The colors of the ground and the text. It is an error if several groups serve a shard. */
function shardColors({ serving, missing }) {
  if (serving.length === 0) return ['paper', missing ? 'error' : 'ink'];
  return serving.length > 1 ? ['error', 'on-error'] : ['group-' + (serving[0] % 5), 'on-result'];
}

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

/** Writes the steps where there is room; each has a tick. */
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

/** The steps during a phase, for the details. */
export function stepsIn({ phases, steps }, i) {
  const toMicros = phases[i + 1]?.atMicros ?? Infinity;
  return steps
    .filter(({ atMicros }) => atMicros >= phases[i].atMicros && atMicros < toMicros)
    .map(({ atMicros, what }) => `${at(atMicros, 1)} ${what}`)
    .join('\n');
}
