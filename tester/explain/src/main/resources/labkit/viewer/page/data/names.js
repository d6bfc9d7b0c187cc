// What the page calls the parts of a run.

import { beginning } from '../lib/text.js';
import { TESTER, mainRun } from './run.js';

/** @type {Record<string, string>} */
export const RESULTS = { DONE: 'done', REFUSED: 'refused', MAYBE: 'maybe', PENDING: 'pending' };

export const ROLES = {
  LEADER: { name: 'leader', letter: 'L' },
  CANDIDATE: { name: 'candidate', letter: 'C' },
  FOLLOWER: { name: 'follower', letter: 'F' },
  RUNNING: { name: 'running', letter: '' },
  DOWN: { name: 'down', letter: '✕' },
};

/**
 * For each kind of mark: its sign, its name in the filters, and its color.
 *
 * @type {Record<string, {sign: string, name: string, color: string}>}
 */
export const MARKS = {
  ERROR: { sign: '✗', name: 'errors', color: 'error' },
  START: { sign: '▲', name: 'starts', color: 'passed' },
  CRASH: { sign: '✕', name: 'crashes', color: 'error' },
  ELECTION: { sign: '◆', name: 'elections', color: 'leader' },
  SNAPSHOT: { sign: '▣', name: 'snapshots', color: 'hit' },
  ANNOTATION: { sign: '⚑', name: 'remarks', color: 'cut' },
  SAVE: { sign: '■', name: 'saves', color: 'faint' },
  APPLY: { sign: '●', name: 'applies', color: 'faint' },
  LOG: { sign: '≡', name: 'log lines', color: 'faint' },
};

/**
 * The name of a party: S2 or C0. The test itself may be a client, too.
 *
 * @param {Party} party
 */
export const partyName = ({ kind, number }) =>
  number === TESTER ? 'the test' : (kind === 'SERVER' ? 'S' : 'C') + number;

/** @param {number} number */
export const clientName = (number) => (number === TESTER ? 'test' : 'C' + number);

/** @param {Party} party */
export const placeName = ({ kind, number }) =>
  kind === 'SERVER' ? 'S' + number : clientName(number);

/** @param {PageData.Phase} phase */
export const inTerm = ({ term }) => (term > 0 ? ' t' + term : '');

/** @param {PageData.Phase} phase */
export const roleText = (phase) =>
  ROLES[phase.role].name + inTerm(phase) + (phase.isCutOff ? ', isolated' : '');

/** @param {GroupPhase} phase */
export function groupText({ leader, term, running, size }) {
  if (running === 0) return 'down';
  const some = running < size ? `, ${running} of ${size} running` : '';
  return (leader === null ? 'no leader' : `S${leader} leads t${term}`) + some;
}

/**
 * Who has the shard, in words.
 *
 * @param {ShardOwners.Phase} phase
 */
export function phaseText({ serving, frozen }) {
  /** @param {number[]} groups */
  const several = (groups) => (groups.length > 1 ? 'groups ' : 'group ') + groups.join(' and ');
  if (serving.length > 0) return several(serving);
  return frozen.length > 0 ? `frozen at ${several(frozen)}` : 'no group';
}

/**
 * An operation in one line: the call and the answer.
 *
 * @param {Operation} operation
 */
export function operationLine({ what, answer, result }) {
  const [asked, got] = [beginning(what, 300), beginning(answer, 300)];
  if (asked === '') return '';
  if (result === 'PENDING') return asked + ' → no reply';
  if (got === '') return asked;
  return asked + ' → ' + got;
}

/** @param {number} index */
export function operationTitle(index, micros = Infinity) {
  const { client, what, answer, toMicros = Infinity } = mainRun.operations[index];
  const hasReturned = toMicros !== Infinity && toMicros <= micros;
  const pending = micros === Infinity ? 'never returned' : 'waiting…';
  const result = hasReturned ? beginning(answer, 120) || 'done' : pending;
  return `${clientName(client)}: ${beginning(what, 120)} → ${result}`;
}

/**
 * A test's messages number the submits, but the rest of the page uses the script's names.
 *
 * @param {string} text
 */
export function withScriptNames(text) {
  return text.replace(/\bsubmit\(\d+\)/g, (alias) => {
    const named = mainRun.operations.find((it) => it.alias === alias);
    return named ? named.what.replace(/ to S\d+$/, '') : alias;
  });
}
