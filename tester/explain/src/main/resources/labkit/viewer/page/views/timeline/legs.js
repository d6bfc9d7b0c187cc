// Where a message's arrows begin and end.

import { shown } from '../../state/filters.js';
import { data } from '../../state/pane.js';
import { xOf } from '../../state/viewport.js';
import { roleBar } from './layout.js';

const LONGEST_LOST = 40; // pixels

/** @param {number} i */
export const isLost = (i) => data.messages.lostMicros[i] >= 0;

/**
 * The paths of a request and its reply. Each ends in an arrow, in a cross if lost, or open if
 * unknown.
 *
 * @param {number} i
 * @returns {Leg[]}
 */
export function legs(i) {
  const { from, to, lane, sentMicros, deliveredMicros, answeredMicros, arrivedMicros } =
    data.messages;
  const [sender, receiver] = [lane[from[i]], lane[to[i]]];
  const there = leg(sender, receiver, sentMicros[i], deliveredMicros[i], i);
  if (deliveredMicros[i] < 0 || !shown.replies) return [there];
  if (answeredMicros[i] < 0 && !isLost(i)) return [there];
  const beginMicros = answeredMicros[i] >= 0 ? answeredMicros[i] : deliveredMicros[i];
  return [there, { ...leg(receiver, sender, beginMicros, arrivedMicros[i], i), isReply: true }];
}

/**
 * @param {Lane} begin
 * @param {Lane} end
 * @param {number} departedMicros
 * @param {number} arrivedMicros
 * @param {number} i
 * @returns {Leg}
 */
function leg(begin, end, departedMicros, arrivedMicros, i) {
  const isDown = begin.y < end.y;
  const [y1, y2] = [edge(begin, isDown), edge(end, !isDown)];
  const x1 = xOf(departedMicros);
  if (arrivedMicros >= 0) return { x1, y1, x2: xOf(arrivedMicros), y2, end: 'arrow' };
  if (isLost(i)) {
    // The time of the loss is when the sender learns of it, which may be late, so the path is
    // shortened.
    const x2 = Math.max(x1, Math.min(xOf(data.messages.lostMicros[i]), x1 + LONGEST_LOST));
    return { x1, y1, x2, y2: y1 + (y2 - y1) * 0.6, end: 'cross' };
  }
  return { x1, y1, x2: x1 + 8, y2: y1 + Math.sign(y2 - y1) * 8, end: 'open' };
}

/**
 * @param {Lane} lane
 * @param {boolean} isBottom
 */
function edge(lane, isBottom) {
  if (lane.kind !== 'server') return lane.y + (isBottom ? lane.height - 2 : 2);
  const bar = roleBar(lane);
  return isBottom ? bar.y2 : bar.y1;
}
