// Where there are several groups of servers, each has a lane that says who leads it. Its servers have
// lanes of their own on demand.

import { groupText } from '../../data/names.js';
import { isGroupOpen, showServer } from '../../state/filters.js';
import { item } from '../../state/items.js';
import { drawn, lanesOf, serversOf } from '../../state/pane.js';
import { GUTTER, phasesInView } from '../../state/viewport.js';
import { colors } from '../colors.js';
import { fillBox, hatching, line, widthOf, write } from './paint.js';

/** @param {GroupLane} lane */
export function drawGroup(lane) {
  const { phases, lives } = lane;
  const [y1, y2] = [lane.y + 2, lane.y + lane.height - 2];
  for (const life of lives) {
    for (const [i, x1, x2] of phasesInView(phases, life))
      drawGroupPhase(lane, i, { x1, y1, x2, y2 });
  }
}

/**
 * @param {GroupLane} lane
 * @param {number} i
 * @param {Box} box
 */
function drawGroupPhase(lane, i, { x1, y1, x2, y2 }) {
  const phase = lane.phases[i];
  const name = phase.running === 0 ? 'down' : phase.leader === null ? 'follower' : 'leader';
  fillBox(colors[name], x1, y1, x2, y2);
  if (name === 'down') fillBox(hatching('rule'), x1, y1, x2, y2);
  line(colors.paper, x1 + 0.5, y1, x1 + 0.5, y2);
  const text = groupText(phase);
  if (y2 - y1 >= 9 && widthOf(text) <= x2 - x1 - 8) {
    if (name === 'down') fillBox(colors.down, x1 + 3, y1, x1 + 29, y2);
    write(text, x1 + 5, (y1 + y2) / 2, x2 - x1, colors['on-' + name]);
  }
  drawn.boxes.push({ ...item('group', i, lane.number), x1, y1, x2, y2 });
}

/**
 * Shows or hides the servers of a group.
 *
 * @param {number} group
 * @param {boolean} isOn
 */
export function showGroup(group, isOn) {
  for (const { number } of serversOf(group)) showServer(number, isOn);
  const box = document.querySelector(`#servers input[data-group="${group}"]`);
  if (box instanceof HTMLInputElement) box.checked = isOn;
}

/**
 * Shows or hides the servers of the group whose name is at this place. Returns whether it is one.
 *
 * @param {Point} place
 */
export function clickName({ x, y }) {
  const lane = lanesOf('group').find((each) => y >= each.y && y < each.y + each.height);
  if (x >= GUTTER || !lane) return false;
  showGroup(lane.number, !isGroupOpen(lane.number));
  return true;
}
