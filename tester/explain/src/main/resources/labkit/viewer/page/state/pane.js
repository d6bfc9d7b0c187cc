// The pane of the timeline that is being drawn or queried. Each run has one.

import { groupOf } from '../data/run.js';

/**
 * The run that is being drawn or queried, with its part of the canvas: see newPane.
 *
 * @type {Pane}
 */
export let pane;
// Three parts of the pane have names of their own.
/** @type {PageData} */
export let data;
/**
 * Lanes in the order of the page: the test's, the clients', the shards', the groups' and servers'.
 *
 * @type {Lane[]}
 */
export let lanes;
/**
 * What the last frame has of the run: see drawRun.
 *
 * @type {Drawn}
 */
export let drawn;

/** @param {Pane} next */
export function enter(next) {
  pane = next;
  ({ data, lanes, drawn } = pane);
}

/** @returns {Drawn} */
export const nothingDrawn = () => ({
  boxes: [], // the places of items, the topmost last
  segments: [], // message segments
  operations: 0,
  marks: 0,
  marksLeftOut: 0,
  messages: 0,
  lost: 0,
  every: 1,
  bars: 0,
  focusedMessages: 0,
  followedMessages: 0,
  labels: [],
  said: [],
  texts: [],
  taken: [],
  phases: [],
});

/** Forgets what was drawn of the current pane. */
export function forgetDrawn() {
  drawn = pane.drawn = nothingDrawn();
}

/** @param {number} group */
export const serversOf = (group) => data.servers.filter(({ number }) => groupOf(number) === group);

/**
 * @template {Lane['kind']} Kind
 * @param {Kind} kind
 */
export const lanesOf = (kind) =>
  /** @type {LaneOf<Kind>[]} */ (lanes.filter((lane) => lane.kind === kind));

/**
 * Those that have room in the picture.
 *
 * @template {Lane['kind']} Kind
 * @param {Kind} kind
 */
export const visibleLanes = (kind) => lanesOf(kind).filter((lane) => lane.height > 0);

/**
 * @template {Lane['kind']} Kind
 * @param {Kind} kind
 * @param {number | null | undefined} number
 */
export function laneOf(kind, number) {
  return lanesOf(kind).find((lane) => lane.number === number);
}

/** @param {Operation} operation */
export const operationEndMicros = (operation) => operation.toMicros ?? data.endMicros;

export const areSeveralGroups = () => data.groups.length > 0;
