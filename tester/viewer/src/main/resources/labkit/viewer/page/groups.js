// Where there are several groups of servers, each has a lane that says who leads it. Its servers have
// lanes of their own on demand.

import { isServerShown } from './filters.js';
import { item } from './items.js';
import { colors, fillBox, hatching, inPlot, line, widthOf, write } from './paint.js';
import { data, drawn, groupOf, laneOf, lanesOf, serversOf } from './run.js';
import { showServer } from './tools.js';
import { GUTTER, lastingInView, view, xOf } from './view.js';

export const GROUP_LANE = 18;

export const areSeveralGroups = () => data.groups.length > 0;

/** The lane in which a server is shown: its own, or its group's. */
export function laneOfServer(number) {
  const own = laneOf('server', number);
  return own && !isServerShown(number) ? (laneOf('group', groupOf(number)) ?? own) : own;
}

/** When a group exists. The first one always does. */
export function livesOf(group) {
  const lives = data.groups.filter(({ number }) => number === group);
  return lives.length > 0 ? lives : [{ fromMicros: -Infinity }];
}

const existsIn = ({ lives }, fromMicros, toMicros) =>
  lives.some((life) => life.fromMicros <= toMicros && (life.toMicros ?? Infinity) >= fromMicros);

export const isGroupInView = (lane) => existsIn(lane, view.fromMicros, view.toMicros);

/** What a group was from some time on: its leader and that one's term, and how many servers ran. */
export function groupPhases(servers) {
  const changes = servers
    .flatMap(({ number, roles }) => roles.map((role) => ({ ...role, number })))
    .sort((a, b) => a.atMicros - b.atMicros);
  const now = new Map();
  const phases = [];
  for (const change of changes) {
    now.set(change.number, change);
    const running = [...now.values()].filter(({ role }) => role !== 'DOWN');
    const leader = running
      .filter(({ role }) => role === 'LEADER')
      .reduce((best, one) => (best && best.term >= one.term ? best : one), null);
    const phase = {
      atMicros: change.atMicros,
      leader: leader?.number ?? null,
      term: leader?.term ?? 0,
      running: running.length,
      size: servers.length,
    };
    if (phases.at(-1)?.atMicros === phase.atMicros) phases.pop();
    const isNews = (property) => phases.at(-1)?.[property] !== phase[property];
    if (['leader', 'term', 'running'].some(isNews)) phases.push(phase);
  }
  return phases;
}

export function groupText({ leader, term, running, size }) {
  if (running === 0) return 'down';
  const some = running < size ? `, ${running} of ${size} running` : '';
  return (leader === null ? 'no leader' : `S${leader} leads t${term}`) + some;
}

export function drawGroup(lane) {
  const { phases, lives } = lane;
  const [y1, y2] = [lane.y + 2, lane.y + lane.height - 2];
  for (const life of lives) {
    let lastX = GUTTER;
    for (const i of lastingInView(phases)) {
      const fromMicros = Math.max(phases[i].atMicros, life.fromMicros);
      const toMicros = Math.min(phases[i].toMicros, life.toMicros ?? Infinity);
      const [x1, x2] = [Math.max(lastX, inPlot(xOf(fromMicros))), inPlot(xOf(toMicros))];
      if (x2 - x1 < 1) continue;
      drawGroupPhase(lane, i, { x1, y1, x2, y2 });
      lastX = x2;
    }
  }
}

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

/** Shows or hides the servers of a group. */
export function showGroup(group, isOn) {
  for (const { number } of serversOf(group)) showServer(number, isOn);
  const box = document.querySelector(`#servers input[data-group="${group}"]`);
  if (box instanceof HTMLInputElement) box.checked = isOn;
}

export const isGroupOpen = (group) => serversOf(group).some(({ number }) => isServerShown(number));

/** Shows or hides the servers of the group whose name is at this place. Returns whether it is one. */
export function clickName({ x, y }) {
  const lane = lanesOf('group').find((each) => y >= each.y && y < each.y + each.height);
  if (x >= GUTTER || !lane) return false;
  showGroup(lane.number, !isGroupOpen(lane.number));
  return true;
}
