// Draws marks, which are events at one moment in a lane.

import { beginning, firstLine } from '../../lib/text.js';
import { MARKS } from '../../data/names.js';
import { isMarkShown } from '../../state/filters.js';
import { item } from '../../state/items.js';
import { data, drawn } from '../../state/pane.js';
import { placesInView, view, xOf } from '../../state/viewport.js';
import { colors } from '../colors.js';
import { isTaken } from './labels.js';
import { MARKS_NEED, marksY } from './layout.js';
import { BOLD, widthOf, write, writeOver } from './paint.js';

/** @param {Lane} lane */
export function drawMarks(lane) {
  if (lane.kind === 'server' && lane.height < MARKS_NEED) return;
  const y = marksY(lane);
  const places = marksInView(lane);
  const isCrowded = places.length > MAX_COLORED;
  places.forEach(({ i, x }, place) => {
    const mark = data.marks[i];
    const { sign, color } = MARKS[mark.kind];
    const ink = colors[isCrowded && !isRare(i) ? 'rule' : color];
    const width = write(sign, x - 4, y, 20, ink, BOLD);
    const room = (places[place + 1]?.x ?? view.width) - x - 14;
    const x2 = x + Math.max(width, 7 + writeMark(mark, x + 7, y, room));
    drawn.boxes.push({ ...item('mark', i), x1: x - 5, y1: y - 7, x2, y2: y + 7 });
    drawn.marks++;
  });
}

// Texts from the student's code may be cut to fit. All others are written in full or not at all.
const OWN_MARKS = ['ANNOTATION', 'LOG'];
const LEAST_OWN = 70;

/**
 * @param {PageData.Mark} mark
 * @param {number} x
 * @param {number} y
 * @param {number} room
 */
function writeMark({ kind, text }, x, y, room) {
  if (kind === 'ERROR') return 0;
  const said = beginning(firstLine(text), 300);
  const isOwn = OWN_MARKS.includes(kind) && room >= LEAST_OWN;
  const length = widthOf(said);
  if (!isOwn && (room < 24 || length > room)) return 0;
  if (isTaken({ x1: x, y1: y - 6, x2: x + Math.min(room, length), y2: y + 6 })) return 0;
  const width = writeOver(said, x, y, room, colors.faint);
  drawn.texts.push({ text: said, x1: x, y1: y - 6, x2: x + width, y2: y + 6 });
  return width;
}

// These marks are always drawn. The others are drawn where there is room.
const RARE_MARKS = ['ERROR', 'START', 'CRASH', 'ELECTION'];
const MARK_WIDTH = 9;
const MAX_COLORED = 30; // if there are more marks, only the rare ones have colors

/** @param {Lane} lane */
function marksInView(lane) {
  const { marks } = lane;
  const [first, end] = placesInView(marks.length, (place) => data.marks[marks[place]].atMicros);
  const inView = marks.slice(first, end).filter((i) => isMarkShown(data.marks[i]));
  const rare = rareMarks(inView);
  const places = [];
  let next = 0; // the next rare mark
  let lastX = -MARK_WIDTH;
  for (const i of inView) {
    const x = xOf(data.marks[i].atMicros);
    const hasRoom = x - lastX >= MARK_WIDTH && (rare[next]?.x ?? Infinity) - x >= MARK_WIDTH;
    const isNextRare = rare[next]?.i === i;
    if (isNextRare) next++;
    if (isNextRare || (!isRare(i) && hasRoom)) {
      places.push({ i, x });
      lastX = x;
    } else {
      drawn.marksLeftOut++;
    }
  }
  return places;
}

/** @param {number} i */
const isRare = (i) => RARE_MARKS.includes(data.marks[i].kind);

/** @param {number[]} inView */
function rareMarks(inView) {
  /** @type {Record<string, number>} */
  const lastX = {};
  const rare = [];
  for (const i of inView) {
    const { kind, atMicros } = data.marks[i];
    if (!isRare(i)) continue;
    const x = xOf(atMicros);
    if (x - (lastX[kind] ?? -10) < 3) continue;
    lastX[kind] = x;
    rare.push({ i, x });
  }
  return rare;
}
