// A place as the page's address: #view=timeline&t=2.834800&item=operation.7&from=2.4&to=3&run=…

import { clamp } from '../lib/dom.js';
import { trace } from '../data/code.js';
import { mainRun } from '../data/run.js';
import { steps } from '../data/steps.js';
import { openingRange } from './opening.js';
import { panes } from './panes.js';
import { changed, rangeOf } from './place.js';

// The files may have been rewritten since an address was saved. A posted page has no code.
const runFingerprint = () => `${mainRun.endMicros}-${mainRun.messages.id.length}-${steps.length}`;
const codeFingerprint = () => `${trace.steps.length}-${trace.values.length}`;

/** @param {Place} place */
export function addressOf({ view, cursor, selected, range, isBeside, code }) {
  /** @param {number} micros */
  const seconds = (micros) => (Math.floor(micros) / 1e6).toFixed(6);
  const { step, ...question } = code ?? {};
  const parts = {
    view,
    t: seconds(cursor.micros),
    event: Number.isFinite(cursor.event) && cursor.event,
    step: cursor.step,
    item: selected && [selected.type, selected.index].concat(selected.server ?? []).join('.'),
    entry: selected?.entry && `${selected.entry.position}.${selected.entry.server}`,
    from: seconds(range.fromMicros),
    to: seconds(range.toMicros),
    beside: isBeside && (selected?.isInPassingRun ? 'selected' : 'shown'),
    run: runFingerprint(),
    code: step,
    ...question,
    record: code && codeFingerprint(),
  };
  const given = Object.entries(parts).filter(([, it]) => (it ?? false) !== false);
  return '#' + new URLSearchParams(given.map(([name, it]) => [name, String(it)]));
}

/** @param {string} name */
const addressValue = (name) => new URLSearchParams(location.hash.slice(1)).get(name) ?? undefined;

/** @param {string} name */
const addressMicros = (name) => Math.round(Number.parseFloat(addressValue(name) ?? '') * 1e6);

/**
 * @param {string} name
 * @param {(number: number) => boolean} [isValid]
 */
function addressInteger(name, isValid = (_) => true) {
  const number = Number.parseInt(addressValue(name) ?? '', 10);
  return Number.isInteger(number) && isValid(number) ? number : undefined;
}

/** Undefined unless the address names a view that this page has. */
export const addressedView = () =>
  ['cluster', 'timeline', trace && 'code'].find((it) => it === addressValue('view'));

export const isAddressOfAnotherRun = () =>
  ![undefined, runFingerprint()].includes(addressValue('run'));

/**
 * The place in the address, without any part that this run does not have. Of another run's place,
 * only the view and the times mean anything here.
 *
 * @returns {Place | undefined} undefined if it names no moment
 */
export function addressedPlace() {
  const isThisRun = !isAddressOfAnotherRun();
  if (!Number.isFinite(addressMicros('t'))) return undefined;
  const micros = clamp(addressMicros('t'), 0, mainRun.endMicros);
  const [from, to] = [addressMicros('from'), addressMicros('to')];
  const isBeside = panes.length > 1 && addressValue('beside') !== undefined;
  return changed(
    {
      view: addressedView() ?? 'cluster',
      cursor: { micros: 0, event: Infinity },
      selected: isThisRun ? addressedItem(isBeside && addressValue('beside') === 'selected') : null,
      range: openingRange(),
      isBeside,
    },
    {
      cursor: {
        micros,
        event: addressInteger('event', () => isThisRun) ?? Infinity,
        step: addressInteger('step', (it) => steps[it]?.atMicros === micros),
      },
      code: addressedCode(),
      ...(Number.isFinite(to - from) && to > from && { range: rangeOf(from, to) }),
    },
  );
}

/**
 * @param {boolean} isInPassingRun
 * @returns {Item | null}
 */
function addressedItem(isInPassingRun) {
  const [, type, index, number] =
    /^([a-z]+)\.(\d+)(?:\.(\d+))?$/.exec(addressValue('item') ?? '') ?? [];
  const server = number === undefined ? null : Number(number);
  const { data, lanes } = panes[isInPassingRun ? 1 : 0];
  const { operations, messages, marks, checks, bands } = data;
  /** @type {Record<string, unknown[]>} */
  const lists = {
    operation: operations,
    message: messages.id,
    mark: marks,
    check: checks,
    band: bands,
  };
  const laneKind = type === 'role' ? 'server' : type;
  const lane = lanes.find((it) => it.kind === laneKind && it.number === server);
  const list =
    server === null
      ? Object.hasOwn(lists, type) && lists[type]
      : type !== 'server' && lane && 'phases' in lane && lane.phases;
  return list && Number(index) < list.length
    ? {
        type: /** @type {ItemType} */ (type),
        index: Number(index),
        server,
        isInPassingRun,
        entry: addressedEntry(),
      }
    : null;
}

/** @returns {Item['entry']} */
function addressedEntry() {
  const [, position, server] =
    /^(\d+)\.(-?\d+)$/.exec(addressValue('entry') ?? '')?.map(Number) ?? [];
  return position in mainRun.service.entries ? { position, server } : undefined;
}

/** @returns {CodePlace | undefined} */
function addressedCode() {
  if (!trace || addressValue('record') !== codeFingerprint()) return undefined;
  const step = addressInteger('code', (it) => it in trace.steps);
  if (step === undefined) return undefined;
  return {
    step,
    value: addressInteger('value', (it) => it in trace.values),
    field: addressInteger('field', (it) => Boolean(trace.values[it]?.access)),
    absent: addressInteger('absent', (it) => trace.methods[trace.sites[it]?.method]?.file >= 0),
    expanded: addressInteger('expanded', (it) => trace.values[it]?.state >= 0),
    skipped: addressInteger('skipped'),
    within: addressInteger('within', (it) => it in trace.steps),
    isEntry: addressValue('isEntry') === 'true',
    note: addressValue('note'),
  };
}
