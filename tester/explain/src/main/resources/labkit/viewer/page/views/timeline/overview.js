// The strip with the whole run: its activity, leaders, errors, and the range that is shown below.

import { element } from '../../lib/dom.js';
import { required } from '../../lib/required.js';
import { spanOf } from '../../state/items.js';
import { data, lanesOf, pane } from '../../state/pane.js';
import { hits } from '../../state/pointing.js';
import { GUTTER, view } from '../../state/viewport.js';
import { colors } from '../colors.js';
import { FONT } from './paint.js';

/** @type {HTMLCanvasElement | undefined} */
let picture; // the strip without the range; redrawn only if it changes

export function invalidateOverview() {
  picture = undefined;
}

/** @param {number} micros */
const stripX = (micros) =>
  GUTTER + (micros / Math.max(1, data.endMicros)) * (view.width - GUTTER - 4);

/** @param {number} x */
export const stripMicros = (x) => ((x - GUTTER) / (view.width - GUTTER - 4)) * data.endMicros;

export function drawOverview() {
  if (!picture) picture = drawPicture();
  const ink = required(element('overview').getContext('2d'));
  ink.setTransform(1, 0, 0, 1, 0, 0);
  ink.drawImage(picture, 0, 0);
  ink.scale(devicePixelRatio, devicePixelRatio);
  const x1 = Math.max(GUTTER, stripX(view.fromMicros));
  const x2 = Math.min(view.width, stripX(view.toMicros));
  ink.globalAlpha = 0.65;
  ink.fillStyle = colors.paper;
  ink.fillRect(GUTTER, 0, x1 - GUTTER, 34);
  ink.fillRect(x2, 0, view.width - x2, 34);
  ink.globalAlpha = 1;
  ink.lineWidth = 2;
  ink.strokeStyle = colors.ink;
  ink.strokeRect(x1 - 1, 1, Math.max(3, x2 - x1 + 2), 31);
}

function drawPicture() {
  const strip = element('overview');
  const canvas = document.createElement('canvas');
  canvas.width = strip.width = view.width * devicePixelRatio;
  canvas.height = strip.height = 34 * devicePixelRatio;
  const ink = required(canvas.getContext('2d'));
  ink.scale(devicePixelRatio, devicePixelRatio);
  ink.fillStyle = colors.paper;
  ink.fillRect(0, 0, view.width, 34);
  drawDensity(ink);
  if (data.shards.length > 0) drawRows(ink, lanesOf('shard'), 22, 11, ownerColor);
  else drawRows(ink, lanesOf('server'), 23, 10, leaderColor);
  /**
   * @param {Item[]} list
   * @param {string} color
   * @param {number} y1
   * @param {number} y2
   */
  const ticks = (list, color, y1, y2) => {
    ink.fillStyle = color;
    for (const one of list) ink.fillRect(stripX(spanOf(one).fromMicros) - 1, y1, 2, y2 - y1);
  };
  ticks(hits, colors.hit, 0, 8);
  ticks(pane.errors, colors.error, 0, 33);
  ink.font = FONT;
  ink.textBaseline = 'middle';
  ink.fillStyle = colors.faint;
  ink.fillText('run', 6, 13);
  ink.fillText(data.shards.length > 0 ? 'shards' : 'leader', 6, 28);
  return canvas;
}

/**
 * Draws how many messages and operations begin in each pixel.
 *
 * @param {CanvasRenderingContext2D} ink
 */
function drawDensity(ink) {
  const counts = new Uint32Array(Math.ceil(view.width) + 1);
  for (const micros of data.messages.sentMicros) counts[Math.floor(stripX(micros))]++;
  for (const { fromMicros } of data.operations) counts[Math.floor(stripX(fromMicros))]++;
  const most = counts.reduce((a, b) => Math.max(a, b), 1);
  ink.fillStyle = colors.rule;
  counts.forEach((count, x) => ink.fillRect(x, 21 - (20 * count) / most, 1, (20 * count) / most));
}

/**
 * Shows which group has served a shard, and in red if none has, or several.
 *
 * @param {ShardOwners.Phase} phase
 */
function ownerColor({ serving, missing }) {
  if (serving.length === 1) return colors['group-' + (serving[0] % 5)];
  return serving.length > 0 || missing ? colors.error : null;
}

/** @param {PageData.Phase} phase */
const leaderColor = ({ role }) => (role === 'LEADER' ? colors.leader : null);

/**
 * Each lane has a row of its own, so that two leaders at once are visible.
 *
 * @template T
 * @param {CanvasRenderingContext2D} ink
 * @param {{phases: Lasting<T & Timed>[]}[]} rows
 * @param {number} top
 * @param {number} whole
 * @param {(phase: T) => string | null} colorOf
 */
function drawRows(ink, rows, top, whole, colorOf) {
  const height = whole / rows.length;
  rows.forEach(({ phases }, row) => {
    for (const phase of phases.filter(colorOf)) {
      const x = stripX(phase.atMicros);
      ink.fillStyle = required(colorOf(phase));
      ink.fillRect(x, top + row * height, Math.max(1, stripX(phase.toMicros) - x), height);
    }
  });
}
