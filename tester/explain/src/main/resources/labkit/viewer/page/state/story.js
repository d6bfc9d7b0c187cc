// The operation whose story is open.

import { announce } from '../lib/dom.js';
import { operationTitle } from '../data/names.js';
import { blamedOperations, isScript, mainRun } from '../data/run.js';
import { findingOf, isHeld } from '../data/service.js';
import {
  changePlace,
  currentView,
  cursor,
  followed,
  followedAttempts,
  followedEntries,
  followedOperation,
} from './place.js';

/**
 * Selects an operation, which opens its story.
 *
 * @param {number} operation
 * @param {Item['entry']} [entry] the copy of its request in a log that the user has clicked, if any
 */
export function openStory(operation, entry = undefined) {
  changePlace({ selected: { type: 'operation', index: operation, server: null, entry } });
  announce('Attempts of ' + operationTitle(operation));
}

export const clearSelection = () => changePlace({ selected: null });

/** The time up to which stories are told. A script that passes is a lesson, so it keeps its ending. */
export const storyMicros = () =>
  isScript() && mainRun.verdict.result === 'PASSED' && currentView === 'cluster'
    ? cursor.micros
    : Infinity;

/** The open story's finding, once its operation has gone wrong. */
export function followedFinding(micros = storyMicros()) {
  const finding = followed === null ? undefined : findingOf(followed);
  if (!finding) return undefined;
  // A server's reply is wrong as soon as it is sent, whether or not it arrives.
  const { message = -1 } = followedAttempts.find(({ isWrong }) => isWrong) ?? {};
  const sinceMicros = mainRun.messages.answeredMicros[message] ?? followedOperation()?.toMicros;
  return (sinceMicros ?? 0) <= micros ? finding : undefined;
}

/**
 * The log indexes of the open story that these servers have at the cursor, most important first.
 *
 * @param {number} group
 * @param {Server[]} servers
 */
export function followedIndexes(group, servers) {
  const entries = [...followedEntries, ...followedAttempts.flatMap((it) => it.entries)];
  // An entry that was overwritten or compacted long ago would only take room from the others.
  const own = entries.filter(
    (it) =>
      it.group === group &&
      (isHeld(it, servers) || (entries.length === 1 && it.seenMicros <= cursor.micros)),
  );
  const named = followedFinding(cursor.micros)?.indexes ?? [];
  return [...new Set([...named, ...own.map(({ index }) => index)])];
}

/** With more clients than this, those that have no part in the failure are left out. */
const MANY_CLIENTS = 5;

/** The clients that the failure or the open story is about; null if all are worth showing. */
export function involvedClients() {
  const { operations, clients } = mainRun;
  const involved = blamedOperations(mainRun);
  if (clients.length <= MANY_CLIENTS || involved.length === 0) return null;
  return new Set([...involved, followed ?? -1].flatMap((i) => operations[i]?.client ?? []));
}
