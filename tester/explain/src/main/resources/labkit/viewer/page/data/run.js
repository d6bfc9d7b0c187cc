// The run: the data from PageData.java.

import { element } from '../lib/dom.js';
import { codeFile, findCode } from './code-file.js';

/**
 * The run on display. Unlike `data`, it never refers to the passing run that is compared with it.
 *
 * @type {RunData}
 */
export let mainRun;

export function setMainRun(run) {
  mainRun = run;
}

export const TESTER = -1;

/** The group of a server; see ServerId.java. */
export const groupOf = (number) => Math.floor(number / 100);

/** When a group exists. The first one always does. */
export function livesOf({ groups }, group) {
  const lives = groups.filter(({ number }) => number === group);
  return lives.length > 0 ? lives : [{ fromMicros: -Infinity }];
}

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

function unpack(text) {
  const bytes = decodeBase64(text.trim());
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

export const hasLogs = () => mainRun.cluster.servers.some(({ hasLog }) => hasLog);

export const isScript = () => mainRun.cluster.script !== undefined;

export const hasProof = () => mainRun.focus.operations.length > 0;

/** Whether this is a saved history of clients, with nothing known about the servers. */
export const isHistory = () => mainRun.servers.length === 0 && hasProof();

/** The operations in the checker's proof, and the guilty one unless it merely never returned. */
export function blamedOperations({ focus, service, operations }) {
  const guilty = operations[service.guilty]?.toMicros === undefined ? [] : [service.guilty];
  return [...new Set([...focus.operations, ...guilty])];
}
