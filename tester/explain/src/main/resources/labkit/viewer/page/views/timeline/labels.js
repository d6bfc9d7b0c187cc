// Labels of errors. They are placed before all other texts, which then avoid them.

import { lastBegun, lastOf } from '../../lib/lists.js';
import { beginning, firstLine } from '../../lib/text.js';
import { partyName, roleText } from '../../data/names.js';
import { laneOfServer } from '../../state/filters.js';
import { item } from '../../state/items.js';
import { data, drawn, laneOf, lanes, pane } from '../../state/pane.js';
import { GUTTER, isInPlot, microsAt, view, xOf } from '../../state/viewport.js';
import { colors } from '../colors.js';
import { AXIS, MARKS_NEED, laneOfShard, marksY, progressY } from './layout.js';
import { legs } from './legs.js';
import { BOLD, WIDEST_LABEL, line, strokeBox, widthOf, writeLabel } from './paint.js';

const MAX_FOCUSED_TEXTS = 16;

/**
 * The label of an error. It only points to the first problem, which the header already states.
 *
 * @param {string} text
 * @param {number} length
 */
export function errorLabel(text, length) {
  const { problem } = data.cluster;
  const isStated = problem && text.includes(problem.headline);
  return isStated ? problem.label : beginning(firstLine(text), length);
}

/** Places the labels of error marks. */
export function planMarkLabels() {
  return pane.errorMarks.flatMap((i) => {
    const mark = data.marks[i];
    const lane = laneOfShard(mark) ?? laneOfServer(mark.server) ?? lanes[0];
    const x = xOf(mark.atMicros);
    if (lane.height === 0 || !isInPlot(x)) return [];
    const y = lane.height < MARKS_NEED ? lane.y + lane.height / 2 : marksY(lane);
    const frame = { x1: x - 5, y1: y - 7, x2: x + 5, y2: y + 7 };
    return [planLabel(item('mark', i), errorLabel(mark.text, 300), frame)];
  });
}

const wholeArea = () => ({ y1: AXIS, y2: view.bottom });

/** @param {string} text */
export const labelWidth = (text) =>
  Math.min(widthOf(text, BOLD) + 7, WIDEST_LABEL, view.width - GUTTER - 4);

/**
 * Places a label beside its item if there is room, else above or below.
 *
 * @param {Item} one
 * @param {string} text
 * @param {Box} frame
 * @param {string[]} [colors]
 * @returns {Label}
 */
export function planLabel(
  one,
  text,
  frame,
  [ground, ink] = ['error', 'on-error'],
  area = wholeArea(),
) {
  const place = freePlace(frame, labelWidth(text), area);
  drawn.taken.push(place);
  return { one, text, frame, place, ground, ink };
}

/** @param {Label} label */
export function drawLabel({ one, text, frame, place, ground, ink }) {
  const middle = (frame.y1 + frame.y2) / 2;
  const { x1, y1, x2, y2 } = place;
  const y = (y1 + y2) / 2;
  const border = colors[ground === 'rule' ? 'faint' : 'error'];
  if (y !== middle) line(border, frame.x1 + 1, middle, frame.x1 + 1, y);
  writeLabel(text, x1, y, x2 - x1 + 1, colors[ink], colors[ground], BOLD);
  if (ground !== 'error') strokeBox(border, x1 + 0.5, y1 + 0.5, x2 - x1 - 1, y2 - y1 - 1);
  drawn.boxes.push({ ...one, ...place, atMicros: microsAt((frame.x1 + frame.x2) / 2) });
  drawn.labels.push(text);
}

/**
 * The time to which the label at a place belongs; undefined if there is none.
 *
 * @param {Point} place
 */
export const labelMicros = ({ x, y }) =>
  drawn.boxes.findLast(
    (box) => 'atMicros' in box && x >= box.x1 && x <= box.x2 && y >= box.y1 && y <= box.y2,
  )?.atMicros;

/**
 * Whether the box overlaps a label.
 *
 * @param {Box} box
 */
export const isTaken = (box) => drawn.taken.some((other) => overlap(box, other));

/**
 * Places the labels of highlighted messages in the receiver's lane, with its reply and its role.
 *
 * @param {number[]} messages
 */
export function planMessageLabels(messages) {
  if (messages.length > MAX_FOCUSED_TEXTS) return [];
  return messages.flatMap((i) => {
    const way = lastOf(legs(i));
    const x = way.isReply ? way.x1 : way.x2;
    const lane = data.messages.lane[data.messages.to[i]];
    if (!isInPlot(x) || !['server', 'group'].includes(lane.kind)) return [];
    const y = lane.kind === 'group' ? lane.y + lane.height / 2 : progressY(lane) + 1;
    const frame = { x1: x - 4, x2: x + 4, y1: y - 7, y2: y + 7 };
    return [planLabel(item('message', i), focusedText(i), frame, ['paper', 'error'])];
  });
}

/** @param {number} i */
function focusedText(i) {
  const { parties, to, outcome, deliveredMicros, answeredMicros, sentMicros } = data.messages;
  const micros = [answeredMicros[i], deliveredMicros[i]].find((each) => each >= 0) ?? sentMicros[i];
  const roles = laneOf('server', parties[to[i]].number)?.phases;
  const phase = roles?.[lastBegun(roles, micros)];
  const was = phase ? `, ${roleText(phase)}` : '';
  const label = data.focus.labels[data.focus.messages.indexOf(i)];
  const said = label === '' ? '' : label + ' → ';
  return `${partyName(parties[to[i]])}${was}: ${said}${beginning(outcome[i], 80)}`;
}

/**
 * @param {Box} frame
 * @param {number} width
 * @param {{y1: number, y2: number}} area
 */
function freePlace({ x1, x2, y1, y2 }, width, area) {
  const middle = (y1 + y2) / 2;
  const left = Math.max(GUTTER, Math.min(x1, view.width - width));
  const places = [
    [x2 + 3, middle],
    [x1 - 3 - width, middle],
  ];
  for (let rows = 1; rows < 14; rows++)
    places.push([left, middle - rows * 14], [left, middle + rows * 14]);
  const all = places.map(([x, y]) => ({ x1: x, y1: y - 7, x2: x + width, y2: y + 7 }));
  const inside = all.filter((box) => isInside(box) && box.y1 >= area.y1 && box.y2 <= area.y2);
  return (
    inside.find((box) => !isTaken(box)) ??
    inside[0] ?? { ...all[2], y1: middle - 7, y2: middle + 7 }
  );
}

/** @param {Box} box */
export const isInside = (box) =>
  box.x1 >= GUTTER && box.x2 <= view.width && box.y1 >= AXIS && box.y2 <= view.bottom;

/**
 * @param {Box} a
 * @param {Box} b
 */
export const overlap = (a, b) => a.x1 < b.x2 && b.x1 < a.x2 && a.y1 < b.y2 && b.y1 < a.y2;
