// What the playground adds to the page.

import { mainRun } from '../data/run.js';
import { redraw } from './frames.js';

/**
 * The playground's hooks; empty in a saved file. `server`, `message` and `client` each return the
 * actions for one of these. `changed` is told when the cursor or the selection has changed.
 * `advance` lets more time pass at the end of the run, and resolves
 * to whether it could. `name` returns the script's name.
 *
 * @type {Partial<PlaygroundHooks>}
 */
export let playground = {};

/** @param {PlaygroundHooks} hooks */
export function extendWith(hooks) {
  playground = hooks;
}

/** What to call the run in an exported picture and its file. */
export const runName = () => playground.name?.() ?? mainRun.run.test;

/**
 * The servers that the user has selected in the playground.
 *
 * @type {Set<number>}
 */
export const selectedServers = new Set();

/** @param {number} number */
export function toggleServer(number) {
  if (!selectedServers.delete(number)) selectedServers.add(number);
  redraw();
}
