// The run: the data from PageData.java, with indices for quick access.

import { element } from './dom.js';
import { areSeveralGroups, groupPhases, laneOfServer, livesOf } from './groups.js';
import { inOrder, item } from './items.js';
import { mainRun } from './moment.js';
import { indexShardMoves } from './shards.js';
import { fitGutter } from './view.js';

/** The run that is being drawn or queried, with its part of the canvas: see newPane. */
export let pane;
// Three parts of the pane have names of their own.
/** @type {RunData} */
export let data;
/** Lanes in the order of the page: the test's, the clients', the shards', the groups' and servers'. */
export let lanes;
/** What the last frame has of the run: see drawRun. */
export let drawn;

export function enter(next) {
  pane = next;
  ({ data, lanes, drawn } = pane);
}

/** Forgets what was drawn of the current pane. */
export function setDrawn(empty) {
  drawn = pane.drawn = empty;
}

export const TESTER = -1;

/** The group of a server; see ServerId.java. */
export const groupOf = (number) => Math.floor(number / 100);

export async function readData() {
  const bytes = decodeBase64(element('data').textContent.trim());
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
  return new Response(stream).json();
}

function decodeBase64(text) {
  if (Uint8Array.fromBase64) return Uint8Array.fromBase64(text);
  const packed = atob(text);
  const bytes = new Uint8Array(packed.length);
  for (let i = 0; i < packed.length; i++) bytes[i] = packed.charCodeAt(i);
  return bytes;
}

/** Makes the pane of a run, and enters it. */
export function newPane(run) {
  enter({
    data: run,
    lanes: [],
    drawn: { boxes: [], segments: [] },
    top: 0,
    height: 0,
    focused: new Set(blamedOperations(run)), // the operations that the verdict mentions
    waiting: new Set(run.focus.waiting), // those that only wait because of a problem elsewhere
    focusedMessages: new Set(run.focus.messages),
    involvedClients: new Set(blamedOperations(mainRun).map((i) => mainRun.operations[i].client)),
    callers: new Set(run.clients),
    errorMarks: placesOf(run.marks, ({ kind }) => kind === 'ERROR'),
    eventMicros: new Map(), // the sorted times of all events, by server; -1 stands for all servers
  });
  fitGutter();
  addLanes();
  indexOperations();
  data.marks.forEach((mark, i) => (laneOf('server', mark.server) ?? lanes[0]).marks.push(i));
  indexMessages();
  indexShardMoves();
  // In order of time, for the keys n and p.
  pane.errors = inOrder([
    ...blamedOperations(run).map((i) => item('operation', i)),
    ...pane.errorMarks.map((i) => item('mark', i)),
    ...placesOf(data.checks, ({ result }) => result === 'FAILED').map((i) => item('check', i)),
  ]);
  return pane;
}

/** The operations in the checker's proof, and the guilty one unless it merely never returned. */
export function blamedOperations({ focus, service, operations }) {
  const guilty = operations[service.guilty]?.toMicros === undefined ? [] : [service.guilty];
  return [...new Set([...focus.operations, ...guilty])];
}

/** The places of such elements in a list. */
export const placesOf = (list, isSuch) => [...list.keys()].filter((i) => isSuch(list[i], i));

function addLanes() {
  addLane('test', TESTER, 'test');
  for (const number of clientNumbers()) {
    addLane('client', number, number === TESTER ? 'test' : 'C' + number);
  }
  for (const { number, phases, steps } of data.shards) {
    addLane('shard', number, 'shard ' + number, {
      phases: withEnds(phases),
      steps: withEnds(steps),
    });
  }
  for (const group of new Set(data.servers.map(({ number }) => groupOf(number)))) {
    const servers = serversOf(group);
    // A group with only one server needs no lane of its own.
    if (areSeveralGroups() && servers.length > 1) {
      const phases = withEnds(groupPhases(servers));
      addLane('group', group, 'group ' + group, { lives: livesOf(group), phases });
    }
    for (const { number, roles, commit, applied } of servers) {
      const progress = withEnds(joined(commit, applied));
      addLane('server', number, 'S' + number, { phases: withEnds(roles), progress });
    }
  }
}

function addLane(kind, number, name, more = {}) {
  lanes.push({ kind, number, name, operations: [], rows: 1, marks: [], y: 0, height: 0, ...more });
}

/** Gives each element the time at which the next one begins, or the run ends. */
function withEnds(list) {
  list.forEach((one, i) => (one.toMicros = list[i + 1]?.atMicros ?? data.endMicros));
  return list;
}

export const serversOf = (group) => data.servers.filter(({ number }) => groupOf(number) === group);

export const lanesOf = (kind) => lanes.filter((lane) => lane.kind === kind);

/** Those that have room in the picture. */
export const visibleLanes = (kind) => lanesOf(kind).filter((lane) => lane.height > 0);

export function laneOf(kind, number) {
  return lanes.find((lane) => lane.kind === kind && lane.number === number);
}

// Includes clients that sent messages but called no operation.
function clientNumbers() {
  const numbers = new Set(data.clients);
  for (const { kind, number } of data.messages.parties) if (kind === 'CLIENT') numbers.add(number);
  return [...numbers].sort((a, b) => a - b);
}

/** Merges the steps of commit and applied into one list. */
function joined(commit, applied) {
  const text = (index) => (index < 0 ? '?' : index);
  const all = [
    ...commit.map(({ atMicros, index }) => ({ atMicros, commit: text(index) })),
    ...applied.map(({ atMicros, index }) => ({ atMicros, applied: text(index) })),
  ].sort((a, b) => a.atMicros - b.atMicros);
  let last = { commit: 0, applied: 0 };
  return all.map((step) => {
    last = { ...last, ...step };
    return last;
  });
}

export const operationEndMicros = (operation) => operation.toMicros ?? data.endMicros;

function indexOperations() {
  data.operations.forEach((operation, i) => {
    operation.lane = laneOf('client', operation.client);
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
function putInRows(lane) {
  const most = 4;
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

/** For each place, the latest end up to there. These values grow, which allows binary search. */
function latestEndsMicros(endsMicros) {
  const latestMicros = new Float64Array(endsMicros.length);
  let mostMicros = -Infinity;
  endsMicros.forEach((endMicros, i) => {
    mostMicros = Math.max(mostMicros, endMicros);
    latestMicros[i] = mostMicros;
  });
  return latestMicros;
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
  data.messages.lane = data.messages.parties.map(({ kind, number }) =>
    kind === 'SERVER' ? laneOfServer(number) : laneOf('client', number),
  );
}

/** Binary search for the first place whose value is at least this. Values must be sorted. */
export function firstAtLeast(length, valueAt, value) {
  let low = 0;
  let high = length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (valueAt(middle) < value) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** The place of the last item that has begun by then; 0 if none has. */
export function lastBegun(list, micros) {
  return Math.max(0, firstAtLeast(list.length, (i) => list[i].atMicros, micros + 1e-9) - 1);
}

/** The last item that has begun by then; undefined if none has. */
export function begunAt(list, micros) {
  const one = list[lastBegun(list, micros)];
  return one?.atMicros <= micros ? one : undefined;
}
