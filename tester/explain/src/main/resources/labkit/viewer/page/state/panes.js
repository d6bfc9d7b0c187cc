// Builds the panes, with their lanes and indexes: one for the run, and one for a passing run that
// is almost the same, if there is one.

import { placesOf } from '../lib/lists.js';
import { required } from '../lib/required.js';
import { clientName } from '../data/names.js';
import { TESTER, blamedOperations, groupOf, livesOf, mainRun } from '../data/run.js';
import { laneOfServer } from './filters.js';
import { inOrder, item } from './items.js';
import {
  areSeveralGroups,
  data,
  enter,
  laneOf,
  lanes,
  nothingDrawn,
  operationEndMicros,
  pane,
  serversOf,
} from './pane.js';
import { isBeside, selected } from './place.js';
import { fitGutter } from './viewport.js';

/** @type {Pane[]} */
export let panes = [];

/** An item is an index into the data of one run. */
export const selectedPane = () => panes[selected?.isInPassingRun ? 1 : 0];

/**
 * Makes the panes of a run and of the one beside it, and enters the first.
 *
 * @param {PageData} run
 */
export function startPanes(run) {
  const { beside } = run;
  panes = (beside ? [run, beside.run] : [run]).map(newPane);
  enter(panes[0]);
}

/**
 * Divides the canvas. Returns the panes that are shown.
 *
 * @param {number} whole
 */
export function placePanes(whole) {
  panes[0].height = isBeside ? Math.round(whole * 0.55) : whole;
  if (!isBeside) return [panes[0]];
  Object.assign(panes[1], { top: panes[0].height, height: whole - panes[0].height });
  return panes;
}

/**
 * Enters the pane at a y position of the canvas. Returns the position within the pane.
 *
 * @param {number} y
 */
export function enterAt(y) {
  enter(panes[isBeside && y >= panes[1].top ? 1 : 0]);
  return y - pane.top;
}

/**
 * Makes the pane of a run, and enters it.
 *
 * @param {PageData} run
 */
function newPane(run) {
  enter({
    data: run,
    lanes: [],
    drawn: nothingDrawn(),
    top: 0,
    height: 0,
    focused: new Set(blamedOperations(run)), // the operations that the verdict mentions
    waiting: new Set(run.focus.waiting), // those that only wait because of a problem elsewhere
    focusedMessages: new Set(run.focus.messages),
    involvedClients: new Set(blamedOperations(mainRun).map((i) => mainRun.operations[i].client)),
    callers: new Set(run.clients),
    errorMarks: placesOf(run.marks, ({ kind }) => kind === 'ERROR'),
    eventMicros: new Map(), // the sorted times of all events, by server; -1 stands for all servers
    shardMoves: new Set(),
    errors: [],
  });
  fitGutter();
  addLanes();
  indexOperations();
  data.marks.forEach((mark, i) => (laneOf('server', mark.server) ?? lanes[0]).marks.push(i));
  indexMessages();
  pane.shardMoves = new Set(placesOf(run.messages.shard, (it) => it >= 0 && laneOf('shard', it)));
  // In order of time, for the keys n and p.
  pane.errors = inOrder([
    ...blamedOperations(run).map((i) => item('operation', i)),
    ...pane.errorMarks.map((i) => item('mark', i)),
    ...placesOf(data.checks, ({ result }) => result === 'FAILED').map((i) => item('check', i)),
  ]);
  return pane;
}

function addLanes() {
  lanes.push(newLane('test', TESTER, 'test'));
  for (const number of clientNumbers()) lanes.push(newLane('client', number, clientName(number)));
  for (const { number, phases, steps } of data.shards) {
    lanes.push({
      ...newLane('shard', number, 'shard ' + number),
      phases: withEnds(phases),
      steps: withEnds(steps),
    });
  }
  for (const group of new Set(data.servers.map(({ number }) => groupOf(number)))) {
    const servers = serversOf(group);
    // A group with only one server needs no lane of its own.
    if (areSeveralGroups() && servers.length > 1) {
      const phases = withEnds(groupPhases(servers));
      lanes.push({
        ...newLane('group', group, 'group ' + group),
        lives: livesOf(data, group),
        phases,
      });
    }
    for (const { number, roles } of servers) {
      const progress = withEnds(progressOf(number));
      lanes.push({ ...newLane('server', number, 'S' + number), phases: withEnds(roles), progress });
    }
  }
}

/**
 * @template {Lane['kind']} Kind
 * @param {Kind} kind
 * @param {number} number
 * @param {string} name
 * @returns {PlainLane<Kind>}
 */
function newLane(kind, number, name) {
  const latestMicros = new Float64Array();
  return { kind, number, name, operations: [], latestMicros, rows: 1, marks: [], y: 0, height: 0 };
}

/**
 * Gives each element the time at which the next one begins, or the run ends.
 *
 * @template {Timed} T
 * @param {T[]} list
 * @returns {Lasting<T>[]}
 */
function withEnds(list) {
  return list.map((one, i) => ({ ...one, toMicros: list[i + 1]?.atMicros ?? data.endMicros }));
}

// Includes clients that sent messages but called no operation.
function clientNumbers() {
  const numbers = new Set(data.clients);
  for (const { kind, number } of data.messages.parties) if (kind === 'CLIENT') numbers.add(number);
  return [...numbers].sort((a, b) => a - b);
}

/**
 * The changes to a server's commit index and applied index.
 *
 * @param {number} server
 */
function progressOf(server) {
  const { hasLog, states } = required(data.cluster.servers.find(({ number }) => number === server));
  /** @param {number} index */
  const text = (index) => (index < 0 ? '?' : index);
  /**
   * @param {ClusterData.State} now
   * @param {number} i
   */
  const changes = (now, i) =>
    now.commit !== (states[i - 1]?.commit ?? -1) || now.applied !== (states[i - 1]?.applied ?? -1);
  return (hasLog ? states.filter(changes) : []).map(({ atMicros, commit, applied }) => ({
    atMicros,
    commit: text(commit),
    applied: text(applied),
  }));
}

function indexOperations() {
  data.operations.forEach((operation, i) => {
    operation.lane = required(laneOf('client', operation.client));
    operation.lane.operations.push(i);
  });
  for (const lane of lanes) {
    putInRows(lane);
    lane.latestMicros = latestEndsMicros(
      lane.operations.map((i) => operationEndMicros(data.operations[i])),
    );
  }
}

// Puts concurrent operations of a lane into different rows, up to a limit.
/** @param {Lane} lane */
function putInRows(lane) {
  const most = 4;
  /** @type {number[]} */
  const freeMicros = []; // when each row becomes free
  for (const i of lane.operations) {
    const operation = data.operations[i];
    let row = freeMicros.findIndex((micros) => micros <= operation.fromMicros);
    if (row < 0) row = Math.min(freeMicros.length, most - 1);
    freeMicros[row] = operationEndMicros(operation);
    operation.row = row;
  }
  lane.rows = Math.max(1, freeMicros.length);
}

/**
 * For each place, the latest end up to there. These values grow, which allows binary search.
 *
 * @param {number[]} endsMicros
 */
function latestEndsMicros(endsMicros) {
  let mostMicros = -Infinity;
  return Float64Array.from(endsMicros, (micros) => (mostMicros = Math.max(mostMicros, micros)));
}

function indexMessages() {
  const { messages } = data;
  joinLanes();
  const { sentMicros, deliveredMicros, answeredMicros, arrivedMicros, lostMicros } = messages;
  messages.endsMicros = sentMicros.map((sent, i) =>
    Math.max(sent, deliveredMicros[i], answeredMicros[i], arrivedMicros[i], lostMicros[i]),
  );
  messages.latestMicros = latestEndsMicros(messages.endsMicros);
}

/** Finds the lanes of all senders and receivers. They change when a group's servers are shown. */
export function joinLanes() {
  data.messages.lane = data.messages.parties.map(
    ({ kind, number }) =>
      /** @type {Lane} */ (kind === 'SERVER' ? laneOfServer(number) : laneOf('client', number)),
  );
}

/**
 * What a group was from some time on: its leader and that one's term, and how many servers ran.
 *
 * @param {PageData.Server[]} servers
 */
function groupPhases(servers) {
  const changes = servers
    .flatMap(({ number, roles }) => roles.map((role) => ({ ...role, number })))
    .sort((a, b) => a.atMicros - b.atMicros);
  /** @type {Map<number, PageData.Phase & {number: number}>} */
  const now = new Map();
  /** @type {GroupPhase[]} */
  const phases = [];
  for (const change of changes) {
    now.set(change.number, change);
    const running = [...now.values()].filter(({ role }) => role !== 'DOWN');
    const leader = running
      .filter(({ role }) => role === 'LEADER')
      .sort((a, b) => b.term - a.term)
      .at(0);
    const phase = {
      atMicros: change.atMicros,
      leader: leader?.number ?? null,
      term: leader?.term ?? 0,
      running: running.length,
      size: servers.length,
    };
    if (phases.at(-1)?.atMicros === phase.atMicros) phases.pop();
    const last = phases.at(-1);
    const isSame =
      last?.leader === phase.leader && last.term === phase.term && last.running === phase.running;
    if (!isSame) phases.push(phase);
  }
  return phases;
}
