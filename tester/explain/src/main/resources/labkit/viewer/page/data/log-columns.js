// Fits long logs into a few columns. A column is a range of indexes, {first, last}: one index where
// something interesting is, and many where nothing is.

import { firstAtLeast } from '../lib/lists.js';
import { termColor } from './moment.js';

/**
 * The position in a log of the run with this index, or of the first run after it.
 *
 * @param {LogRun[]} log
 * @param {number} index
 */
const runPosition = (log, index) => firstAtLeast(log.length, (i) => log[i].last, index);

/**
 * The first index at which two logs are known to have different terms; Infinity if there is none.
 *
 * @param {LogRun[]} a
 * @param {LogRun[]} b
 */
function firstDifference(a, b) {
  for (let i = 0, j = 0; i < a.length && j < b.length;) {
    const first = Math.max(a[i].first, b[j].first);
    const differ = a[i].term > 0 && b[j].term > 0 && a[i].term !== b[j].term;
    if (differ && first <= Math.min(a[i].last, b[j].last)) return first;
    if (a[i].last < b[j].last) i++;
    else j++;
  }
  return Infinity;
}

/** @param {Server[]} servers */
const firstConflict = (servers) =>
  Math.min(
    ...servers.flatMap((a, i) => servers.slice(i + 1).map((b) => firstDifference(a.log, b.log))),
  );

/**
 * Divides the indexes of these servers' logs into at most `room` columns.
 *
 * @param {Server[]} servers
 * @param {number} room
 * @param {number[]} [highlighted] indexes that get a column of their own before anything else does
 * @param {number} [comfortable] columns beyond this many are used only to show how the logs differ
 */
export function logColumns(servers, room, highlighted = [], comfortable = room) {
  let limit = room;
  const end = Math.max(0, ...servers.map(({ last }) => last), ...highlighted);
  // What every snapshot covers is one column, however much room there is.
  const covered = Math.min(...servers.map(({ base }) => base));
  const cuts = new Set([0, end]); // a cut at i separates index i from index i + 1
  /** @param {...number} wanted */
  const add = (...wanted) => {
    const added = wanted.filter((cut) => cut > 0 && cut < end && !cuts.has(cut));
    if (cuts.size - 1 + added.length <= limit) for (const cut of added) cuts.add(cut);
  };
  /** @param {number} index */
  const isolate = (index) => add(index - 1, index);
  /** @param {number[]} numbers */
  const descending = (numbers) => numbers.toSorted((a, b) => b - a);

  highlighted.forEach(isolate);
  add(covered);
  const conflict = firstConflict(servers);
  if (conflict !== Infinity) isolate(conflict);
  for (const field of /** @type {const} */ (['last', 'base', 'commit'])) {
    for (const cut of descending(servers.map((server) => server[field]))) add(cut);
  }
  if (end - covered >= room) {
    limit = comfortable;
    isolate(end);
    const termEnds = servers.flatMap(({ log }) => log.slice(-room).map(({ last }) => last));
    for (const cut of descending(termEnds)) add(cut);
  }
  const center = highlighted[0] ?? end;
  for (let distance = 1; distance <= room; distance++) {
    for (const cut of [center - distance, center + distance]) if (cut > covered) add(cut);
  }
  const sorted = [...cuts].sort((a, b) => a - b);
  return sorted.slice(1).map((last, i) => ({ first: sorted[i] + 1, last }));
}

/**
 * What a server has in these columns, as cells: {kind, span, first, last, terms, isCommitted}. The
 * kind is snapshot, entries or none. A snapshot is a single cell that spans several columns.
 *
 * @param {Server} server
 * @param {Indexes[]} columns
 * @returns {Cell[]}
 */
export function logCells(server, columns) {
  const { base, snapshot, log, commit } = server;
  const span = columns.filter(({ last }) => last <= base).length;
  /** @type {Cell[]} */
  const cells = columns.slice(span).map((column) => {
    const [first, last] = [Math.max(column.first, base + 1), Math.min(column.last, server.last)];
    if (first > last) {
      return { kind: column.first <= base ? 'snapshot' : 'none', span: 1, ...column, column };
    }
    // The terms at both ends, or only one if a single run covers the cell.
    const ends = new Set([first, last].map((index) => runPosition(log, index)));
    const terms = [...ends].map((i) => log[i].term);
    return { kind: 'entries', span: 1, first, last, terms, isCommitted: last <= commit, column };
  });
  /** @type {Cell} */
  const head = { kind: 'snapshot', span, first: 1, last: base, isExact: snapshot >= 0 };
  if (cells[0]?.kind === 'snapshot') return [{ ...head, span: span + 1 }, ...cells.slice(1)];
  return span > 0 ? [head, ...cells] : cells;
}

/** @param {number[]} terms */
export function termsText(terms) {
  const [first, last] = [terms[0] || '?', terms.at(-1) || '?'];
  return terms.length === 1 ? `${first}` : `${first}…${last}`;
}

/** @param {EntriesCell} cell */
export const cellColor = ({ terms }) => termColor(terms.length === 1 ? terms[0] : 0);
