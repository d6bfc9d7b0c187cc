// Grey bars in the lanes of servers show how many messages there are, if they are too many for
// arrows.

import { data, visibleLanes } from '../../state/pane.js';
import { GUTTER, view, xOf } from '../../state/viewport.js';
import { colors } from '../colors.js';
import { roleBar } from './layout.js';
import { isLost } from './legs.js';
import { pen } from './paint.js';

const BAR = 3; // pixels

/**
 * Counts each message at its sending time in the lanes of both servers. Lost ones have another
 * color.
 *
 * @param {number[]} messages
 */
export function drawBars(messages) {
  if (messages.length === 0) return;
  const { from, to, sentMicros, lane } = data.messages;
  const size = Math.ceil((view.width - GUTTER) / BAR) + 1;
  const empty = () => ({ all: new Uint32Array(size), lost: new Uint32Array(size) });
  /** @type {Map<Lane, ReturnType<typeof empty>>} */
  const counts = new Map(visibleLanes('server').map((each) => [each, empty()]));
  for (const i of messages) {
    if (sentMicros[i] < view.fromMicros) continue;
    const place = Math.floor((xOf(sentMicros[i]) - GUTTER) / BAR);
    for (const party of [from[i], to[i]]) {
      const count = counts.get(lane[party]);
      if (count === undefined) continue;
      count.all[place]++;
      if (isLost(i)) count.lost[place]++;
    }
  }
  let most = 1;
  for (const { all } of counts.values()) for (const count of all) most = Math.max(most, count);
  for (const [each, { all, lost }] of counts) {
    const bottom = each.y + each.height - 1;
    const height = Math.max(3, Math.min(40, bottom - roleBar(each).y2 - 3));
    fillBars(all, most, height, bottom, colors.bars);
    fillBars(lost, most, height, bottom, colors['bars-lost']);
  }
}

/**
 * @param {Uint32Array} counts
 * @param {number} most
 * @param {number} height
 * @param {number} bottom
 * @param {string} color
 */
function fillBars(counts, most, height, bottom, color) {
  pen.fillStyle = color;
  counts.forEach((count, place) => {
    const high = count === 0 ? 0 : Math.max(1, (count / most) * height);
    if (high > 0) pen.fillRect(GUTTER + place * BAR, bottom - high, BAR, high);
  });
}
