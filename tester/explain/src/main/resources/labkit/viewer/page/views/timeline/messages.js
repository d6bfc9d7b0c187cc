// Draws messages as arrows between the lanes of their senders and receivers.

import { required } from '../../lib/required.js';
import { isUneventful } from '../../data/service.js';
import {
  concernedShards,
  hasLanes,
  isMessageShown,
  isStepOfShown,
  shown,
} from '../../state/filters.js';
import { data, drawn, pane } from '../../state/pane.js';
import { panes } from '../../state/panes.js';
import { followedAttempts } from '../../state/place.js';
import { reachingIntoView, view, xOf } from '../../state/viewport.js';
import { colors } from '../colors.js';
import { drawBars } from './bars.js';
import { isInside, overlap } from './labels.js';
import { isLost, legs } from './legs.js';
import { FONT, fit, line, pen, widthOf, writeOver } from './paint.js';

/** @typedef {{color: string, isDashed?: boolean, lines: PenPath, arrows: PenPath}} Bundle */
/** @typedef {{groups: Record<string, Bundle>, crosses: PenPath}} Paths */
/** @typedef {Map<string, {place: number, top: number, bottom: number}[]>} Fans */

const MAX_ARROWS = 1500;
const MAX_CLEAR = 300; // the most arrows that are still readable together
const MAX_BESIDE = 60; // the same beside highlighted messages
export const MAX_TEXTS = 60;

// Kinds of messages that are rare but important.
const RARE_KINDS = ['REQUEST_VOTE', 'INSTALL_SNAPSHOT'];

/**
 * Draws as many messages as arrows as stay readable, and bars for the others.
 *
 * @param {number[]} messages
 */
export function drawMessages(messages) {
  const { arrows, rest } = chosen(messages.filter((i) => !pane.focusedMessages.has(i)));
  // Selects by the message's number and a power of two, so that the same arrows stay while moving.
  let every = 1;
  while (arrows.length / every > MAX_ARROWS) every *= 2;
  Object.assign(drawn, { messages: messages.length, every, bars: rest.length });
  for (const i of messages) if (isLost(i)) drawn.lost++;
  drawBars(rest);
  const paths = { groups: {}, crosses: pen.newPath() };
  const fans = arrows.length <= MAX_CLEAR ? new Map() : null;
  const crossed = new Set();
  for (const i of arrows) {
    if (i % every === 0 || (isLost(i) && isNewCross(i, crossed))) addMessage(i, paths, fans);
  }
  pen.globalAlpha = every > 1 ? 0.5 : 1;
  stroke(paths);
  pen.globalAlpha = 1;
  return { arrows, crosses: paths.crosses };
}

export function messagesInView() {
  const { sentMicros, endsMicros, latestMicros } = data.messages;
  const [first, end] = reachingIntoView(latestMicros, (i) => sentMicros[i]);
  const inView = [];
  for (let i = first; i < end; i++) {
    if (endsMicros[i] >= view.fromMicros && isMessageShown(i)) inView.push(i);
  }
  return inView;
}

/**
 * Selects the messages that become arrows: all, or as many groups as stay readable together. Shard
 * moves come first, starting with the shards involved in the failure. If the verdict concerns client
 * messages, they come next and the limit is lower; otherwise elections and snapshots come next.
 *
 * @param {number[]} inView
 */
function chosen(inView) {
  const areBeside = data.focus.operations.length > 0 && pane.focusedMessages.size > 0;
  const most = areBeside || data.shards.length > 0 ? MAX_BESIDE : MAX_CLEAR;
  if (shown.allArrows || inView.length <= (data.shards.length > 0 ? most : MAX_CLEAR)) {
    return { arrows: inView, rest: [] };
  }
  const { kinds, kind, from, lane } = data.messages;
  const isRare = kinds.map(({ what }) => RARE_KINDS.includes(what));
  /** @type {number[][]} */
  const groups = [[], [], [], [], []];
  const [clients, elections] = areBeside ? [2, 3] : [3, 2];
  const concerned = concernedShards();
  /** @param {number} shard */
  const isFirst = (shard) => concerned.has(shard) || shown.key !== '';
  /** @param {number} i */
  const rank = (i) => {
    if (isStepOfShown(i)) return isFirst(data.messages.shard[i]) ? 0 : 1;
    if (lane[from[i]].kind === 'client') return clients;
    return isRare[kind[i]] ? elections : 4;
  };
  for (const i of inView) groups[rank(i)].push(i);
  /** @type {number[]} */
  const arrows = [];
  /** @type {number[]} */
  const rest = [];
  for (const group of groups) {
    const isClear = rest.length === 0 && arrows.length + group.length <= most;
    for (const i of group) (isClear ? arrows : rest).push(i);
  }
  return { arrows: arrows.sort((a, b) => a - b), rest };
}

// Lost messages are only left out if their cross would cover another one.
/**
 * @param {number} i
 * @param {Set<string>} crossed
 */
function isNewCross(i, crossed) {
  const { from, to, sentMicros } = data.messages;
  const place = `${from[i]} ${to[i]} ${Math.round(xOf(sentMicros[i]) / 5)}`;
  if (crossed.has(place)) return false;
  crossed.add(place);
  return true;
}

/**
 * The color of a path: for lost messages, for granted or refused votes, else by kind.
 *
 * @param {number} i
 * @param {Leg} way
 */
function wayColor(i, way) {
  const { kind, kinds, agreed } = data.messages;
  if (way.end === 'cross') return 'cut';
  if (way.isReply && kinds[kind[i]].what === 'REQUEST_VOTE') {
    if (agreed[i] === 1) return 'passed';
    if (agreed[i] === 0) return 'refusal';
  }
  return kindColor(kinds[kind[i]]);
}

// Fixed colors, so that a kind of message looks the same on all pages.
/** @type {Partial<Record<RaftMessage.Kind, number>>} */
const KIND_COLORS = { APPEND_ENTRIES: 0, REQUEST_VOTE: 1, INSTALL_SNAPSHOT: 2 };
/** @type {Record<string, number>} */
const CLIENT_COLORS = { get: 3, put: 5 };

/** @param {PageData.MessageKind} kind */
export function kindColor({ name, what }) {
  const known = KIND_COLORS[what] ?? CLIENT_COLORS[name.toLowerCase()];
  const code = [...name].reduce((sum, letter) => sum + required(letter.codePointAt(0)), 0);
  return 'message-' + (known ?? 3 + (code % 3));
}

/**
 * @param {number} i
 * @param {Paths} paths
 * @param {Fans | null} fans
 */
function addMessage(i, { groups, crosses }, fans) {
  for (const way of legs(i)) {
    if (fans) spread(way, fans);
    const color = wayColor(i, way);
    const isDashed = way.isReply && way.end !== 'cross';
    groups[color + isDashed] ??= { color, isDashed, lines: pen.newPath(), arrows: pen.newPath() };
    const group = groups[color + isDashed];
    group.lines.moveTo(way.x1, way.y1);
    group.lines.lineTo(way.x2, way.y2);
    if (way.end === 'arrow') addArrow(group.arrows, way);
    if (way.end === 'cross') addCross(crosses, way.x2, way.y2);
    drawn.segments.push({ index: i, ...way });
  }
}

const FAN = 4; // pixels
const MAX_FANNED = 6;

/**
 * Moves a path aside a little if it would cover another one.
 *
 * @param {Leg} way
 * @param {Fans} fans
 */
function spread(way, fans) {
  const [x1, x2] = [Math.round(way.x1 / FAN), Math.round(way.x2 / FAN)];
  const [top, bottom] = [Math.min(way.y1, way.y2), Math.max(way.y1, way.y2)];
  const fan = x1 + ' ' + x2;
  const others = fans.get(fan) ?? [];
  fans.set(fan, others);
  /** @param {number} place */
  const isFree = (place) =>
    !others.some(
      (other) => other.place === place && other.top < bottom - 1 && other.bottom > top + 1,
    );
  let place = 0;
  while (place < MAX_FANNED && !isFree(place)) place++;
  others.push({ place, top, bottom });
  way.x1 += place * FAN;
  way.x2 += place * FAN;
}

/**
 * @param {PenPath} path
 * @param {Leg} way
 */
function addArrow(path, { x1, y1, x2, y2 }, size = 7) {
  const length = Math.hypot(x2 - x1, y2 - y1) || 1;
  const [x, y] = [((x2 - x1) / length) * size, ((y2 - y1) / length) * size];
  path.moveTo(x2, y2);
  path.lineTo(x2 - x + 0.43 * y, y2 - y - 0.43 * x);
  path.lineTo(x2 - x - 0.43 * y, y2 - y + 0.43 * x);
}

/**
 * @param {PenPath} path
 * @param {number} x
 * @param {number} y
 */
function addCross(path, x, y) {
  path.moveTo(x - 4, y - 4);
  path.lineTo(x + 4, y + 4);
  path.moveTo(x - 4, y + 4);
  path.lineTo(x + 4, y - 4);
}

/** @param {Paths} paths */
function stroke({ groups }) {
  for (const { color, isDashed, lines, arrows } of Object.values(groups)) {
    pen.strokeStyle = pen.fillStyle = colors[color];
    pen.setLineDash(isDashed ? [4, 3] : []);
    pen.stroke(lines);
    pen.setLineDash([]);
    pen.fill(arrows);
  }
}

/** @param {PenPath} crosses */
export function drawCrosses(crosses) {
  pen.strokeStyle = colors.cut;
  pen.lineWidth = 2;
  pen.stroke(crosses);
  pen.lineWidth = 1;
}

/**
 * Writes the text of each message beside the beginning of its arrow if there is room.
 *
 * @param {number[]} inView
 */
export function writeMessages(inView) {
  const taken = [...drawn.texts, ...drawn.boxes.filter(({ type }) => type !== 'band')];
  const beside = new Set(inView);
  for (const way of drawn.segments) {
    const i = way.index;
    if (!beside.has(i)) continue;
    const text = way.isReply ? data.messages.outcome[i] : data.messages.what[i];
    const box = textBox(text, way);
    if (!isInside(box) || taken.some((other) => overlap(box, other))) continue;
    taken.push(box);
    writeOver(text, box.x1, (box.y1 + box.y2) / 2, 171, colors[wayColor(i, way)]);
    drawn.said.push(text);
  }
}

/**
 * @param {string} text
 * @param {Leg} way
 */
function textBox(text, { x1, y1, x2, y2 }) {
  const share = Math.min(0.5, 12 / Math.max(1, Math.abs(y2 - y1)));
  const x = x1 + (x2 - x1) * share + 6;
  const y = y1 + (y2 - y1) * share;
  const width = widthOf(fit(text, 170, FONT));
  return { x1: x, y1: y - 6, x2: x + width, y2: y + 6 };
}

// ---- Highlighted messages

/**
 * Draws the messages that belong to the error in bold.
 *
 * @param {number[]} messages
 */
export function drawFocusedMessages(messages) {
  for (const i of messages) drawBold(i, 'error', 2.5);
  drawn.focusedMessages = messages.length;
}

/** Draws the attempts of the operation whose story is open, however crowded the picture is. */
export function drawFollowedMessages() {
  const attempts =
    pane === panes[0]
      ? followedAttempts.filter((it) => it.message >= 0 && hasLanes(it.message))
      : [];
  for (const attempt of attempts) {
    drawBold(attempt.message, 'accent', isUneventful(attempt) ? 0.7 : 2.5);
  }
  drawn.followedMessages = attempts.length;
}

/**
 * Draws the selected message even if filters hide it, unless its lanes are hidden.
 *
 * @param {number} i
 */
export function drawSelectedMessage(i) {
  if (hasLanes(i)) drawBold(i, 'hit', 3);
}

/**
 * @param {number} i
 * @param {string} color
 * @param {number} width
 */
function drawBold(i, color, width) {
  pen.lineWidth = width;
  pen.strokeStyle = pen.fillStyle = colors[color];
  for (const way of legs(i)) {
    pen.setLineDash(way.isReply ? [6, 4] : []);
    line(colors[color], way.x1, way.y1, way.x2, way.y2);
    pen.setLineDash([]);
    const tip = pen.newPath();
    if (way.end === 'arrow') addArrow(tip, way, 9);
    if (way.end === 'cross') addCross(tip, way.x2, way.y2);
    pen.fill(tip);
    if (way.end === 'cross') pen.stroke(tip);
    drawn.segments.push({ index: i, ...way });
  }
  pen.lineWidth = 1;
}
