// The pane of the timeline that is being drawn or queried. Each run has one.

import { groupOf } from '../data/run.js';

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

export const serversOf = (group) => data.servers.filter(({ number }) => groupOf(number) === group);

export const lanesOf = (kind) => lanes.filter((lane) => lane.kind === kind);

/** Those that have room in the picture. */
export const visibleLanes = (kind) => lanesOf(kind).filter((lane) => lane.height > 0);

export function laneOf(kind, number) {
  return lanes.find((lane) => lane.kind === kind && lane.number === number);
}

export const operationEndMicros = (operation) => operation.toMicros ?? data.endMicros;

export const areSeveralGroups = () => data.groups.length > 0;
