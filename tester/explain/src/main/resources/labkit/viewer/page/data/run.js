// The run: the data from PageData.java.

import { element } from '../lib/dom.js';
import { codeFile, findCode } from './code-file.js';

/**
 * The run on display. Unlike `data`, it never refers to the passing run that is compared with it.
 *
 * @type {PageData}
 */
export let mainRun;

/** @param {PageData} run */
export function setMainRun(run) {
  mainRun = run;
}

export const TESTER = -1;

/**
 * The group of a server; see ServerId.java.
 *
 * @param {number} number
 */
export const groupOf = (number) => Math.floor(number / 100);

/**
 * When a group exists. The first one always does.
 *
 * @param {PageData} run
 * @param {number} group
 * @returns {OpenSpan[]}
 */
export function livesOf({ groups }, group) {
  const lives = groups.filter(({ number }) => number === group);
  return lives.length > 0 ? lives : [{ fromMicros: -Infinity }];
}

/**
 * @param {OpenSpan} span
 * @param {number} micros
 */
export const isDuring = ({ fromMicros, toMicros = Infinity }, micros) =>
  fromMicros <= micros && micros < toMicros;

/** Adds the solution's code to the run, if it can be found. */
export async function readData() {
  const [run] = await Promise.all([unpack(element('data').textContent), findCode()]);
  if (codeFile.data) {
    const { trace, lines } = await unpack(codeFile.data);
    run.code = trace;
    run.verdict.lines = lines;
  }
  return run;
}

/** @param {string} text */
function unpack(text) {
  const bytes = decodeBase64(text.trim());
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
  return new Response(stream).json();
}

/** @param {string} text */
function decodeBase64(text) {
  if (Uint8Array.fromBase64) return Uint8Array.fromBase64(text);
  const packed = atob(text);
  const bytes = new Uint8Array(packed.length);
  for (let i = 0; i < packed.length; i++) bytes[i] = packed.charCodeAt(i);
  return bytes;
}

export const hasLogs = () => mainRun.cluster.servers.some(({ hasLog }) => hasLog);

export const isScript = () => mainRun.cluster.script !== undefined;

export const hasProof = () => mainRun.focus.operations.length > 0;

/** Whether this is a saved history of clients, with nothing known about the servers. */
export const isHistory = () => mainRun.servers.length === 0 && hasProof();

/**
 * The operations in the checker's proof, and the guilty one unless it merely never returned.
 *
 * @param {PageData} run
 */
export function blamedOperations({ focus, service, operations }) {
  const guilty = operations[service.guilty]?.toMicros === undefined ? [] : [service.guilty];
  return [...new Set([...focus.operations, ...guilty])];
}

/**
 * The operation that an item is or belongs to; null if there is none.
 *
 * @param {Item | null} one
 */
export function operationOf(one) {
  const index = one?.type === 'message' ? mainRun.messages.operation[one.index] : -1;
  if (index >= 0) return index;
  return one?.type === 'operation' ? one.index : null;
}

/**
 * The servers and clients that an item involves.
 *
 * @param {Item | null} one
 * @returns {Party[]}
 */
export function partiesOf(one) {
  const { operations, messages, marks } = mainRun;
  /**
   * @param {number} number
   * @returns {Party[]}
   */
  const server = (number) => (number >= 0 ? [{ kind: 'SERVER', number }] : []);
  switch (one?.type) {
    case 'operation': {
      const { client, submittedTo } = operations[one.index];
      return [{ kind: 'CLIENT', number: client }, ...server(submittedTo ?? -1)];
    }
    case 'message':
      return [messages.to, messages.from].map((ends) => messages.parties[ends[one.index]]);
    case 'mark':
      return server(marks[one.index].server);
    case 'role':
      return server(one.server ?? -1);
    default:
      return [];
  }
}
