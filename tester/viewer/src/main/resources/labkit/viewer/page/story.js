// An operation's story: each attempt, its reply, and what became of its log entry.

import { outcomeSoFar } from './activity.js';
import { cursor, followCursor, setCursor } from './cursor.js';
import { classes, closestData, element, html, patch } from './dom.js';
import { redraw } from './frames.js';
import { clientName, groupsAt, hasLogs, mainRun, termColor } from './moment.js';
import { stopPlaying } from './playback.js';
import { placesOf } from './run.js';
import { findingOf, hasService, loggedAttemptsOf, replacementsOf } from './service.js';
import { announce, currentView } from './shell.js';
import { isScript } from './steps.js';
import { at, beginning, oneLine } from './text.js';

/** The index of the operation whose story is open; null if none is. */
export let followed = null;

/** Its attempts; see attemptsOf. */
export let followedAttempts = [];

/** Its requests in the log, including any that cannot be traced to one attempt. */
let followedEntries = [];

const MAX_UNFOLDED_ATTEMPTS = 6;

/** The time up to which the card tells the story; null if it must be drawn again. */
let toldUntil = null;

export function follow(operation) {
  const { entries } = mainRun.service;
  followed = operation;
  followedAttempts = operation === null ? [] : attemptsOf(operation);
  followedEntries = entries.filter((entry) => entry.operation === operation);
  toldUntil = null;
  redraw();
}

/** Opens a story at the user's request. */
export function openStory(operation) {
  follow(operation);
  announce('Story of ' + operationTitle(operation));
}

/** An operation's RPCs or its call of submit(), in order, each with the entries it may have become. */
function attemptsOf(operation) {
  const { messages, service, operations } = mainRun;
  const logged = new Set(loggedAttemptsOf(operation));
  const loggedByMessage = new Map([...logged].map((attempt) => [attempt.message, attempt]));
  /** @type {(Partial<ServiceAttempt> & {atMicros: number})[]} */
  const attempts = placesOf(messages.operation, (its) => its === operation).map((message) => {
    const known = loggedByMessage.get(message);
    logged.delete(known);
    const server = messages.parties[messages.to[message]].number;
    return { ...known, message, server, atMicros: messages.sentMicros[message] };
  });
  for (const other of logged) attempts.push({ ...other, atMicros: other.deliveredMicros });
  const { what, fromMicros } = operations[operation];
  const submittedTo = /^submit\(.*\) to S(\d+)$/.exec(what)?.[1];
  if (submittedTo && attempts.length === 0) {
    attempts.push({ message: -1, server: Number(submittedTo), atMicros: fromMicros });
  }
  let count = 0;
  return attempts
    .sort((a, b) => a.atMicros - b.atMicros)
    .map((attempt) => ({
      ...attempt,
      number: attempt.isCopy ? undefined : ++count,
      isSubmit: submittedTo !== undefined,
      hasTooManyEntries: attempt.entries?.length === 0 && !attempt.isWrong,
      entries: (attempt.entries ?? []).map((i) => service.entries[i]),
    }));
}

/** The time up to which stories are told. A script that passes is a lesson, so it keeps its ending. */
const storyMicros = () =>
  isScript() && mainRun.verdict.result === 'PASSED' && currentView === 'cluster'
    ? cursor.micros
    : Infinity;

/** The open story's finding, once its operation has gone wrong. */
export function followedFinding(micros = storyMicros()) {
  const finding = findingOf(followed);
  if (!finding) return undefined;
  // A server's reply is wrong as soon as it is sent, whether or not it arrives.
  const { message } = followedAttempts.find(({ isWrong }) => isWrong) ?? {};
  const sinceMicros =
    mainRun.messages.answeredMicros[message] ?? mainRun.operations[followed].toMicros;
  return (sinceMicros ?? 0) <= micros ? finding : undefined;
}

const isHeld = ({ index, term }, servers) =>
  servers.some(({ log }) =>
    log.some((run) => run.first <= index && index <= run.last && [0, run.term].includes(term)),
  );

/** The log indexes of the open story that these servers have at the cursor, most important first. */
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

export function operationTitle(index, micros = Infinity) {
  const { client, what, answer, toMicros = Infinity } = mainRun.operations[index];
  const hasReturned = toMicros !== Infinity && toMicros <= micros;
  const pending = micros === Infinity ? 'never returned' : 'waiting…';
  const result = hasReturned ? beginning(answer, 120) || 'done' : pending;
  return `${clientName(client)}: ${beginning(what, 120)} → ${result}`;
}

/** Where a pending call's entry waits, such as "at index 3"; empty if that is unknown. */
export function waitingPlace(operation) {
  const { messages, service } = mainRun;
  const isPast = (micros) => micros >= 0 && micros <= cursor.micros;
  const isOver = (i) => isPast(messages.answeredMicros[i]) || isPast(messages.lostMicros[i]);
  const waiting = loggedAttemptsOf(operation).findLast(
    (it) => it.isMatched && !it.isCopy && isPast(it.deliveredMicros) && !isOver(it.message),
  );
  return waiting ? 'at index ' + service.entries[waiting.entries[0]].index : '';
}

const isSettled = ({ settledMicros }, micros) => settledMicros >= 0 && settledMicros <= micros;

// ---- Drawing

export function drawStory() {
  const micros = storyMicros();
  if (toldUntil === micros) return;
  const isNew = toldUntil === null;
  toldUntil = micros;
  element('story-title').textContent = operationTitle(followed, micros);
  element('story').classList.toggle('wrong', followedFinding() !== undefined);
  patch(element('story-body'), storyParts(micros));
  if (isNew) element('story-body').scrollTop = 0;
}

/** The open story as it stands at some time. */
export function storyParts(micros) {
  const finding = followedFinding(micros);
  const attempts = followedAttempts.filter(({ atMicros }) => atMicros <= micros);
  const traced = new Set(followedAttempts.flatMap(({ entries }) => entries));
  const others = followedEntries.filter((it) => !traced.has(it) && it.seenMicros <= micros);
  const rows = [
    ...attemptRows(attempts, micros),
    ...others.map((entry) =>
      html('li', {}, html('p', {}, 'Also in the log:'), entryLine(entry, micros)),
    ),
  ];
  return [
    finding && findingBox(finding),
    rows.length > 0 && html('ol', { class: 'attempts' }, rows),
    html('p', { class: 'note' }, storyNote(rows.length, micros)),
  ];
}

function storyNote(rowCount, micros) {
  if (mainRun.operations[followed].fromMicros > micros) return 'It has not been called yet.';
  if (rowCount === 0) return 'No request of this operation is recorded.';
  if (!hasLogs()) return '';
  return hasService()
    ? 'Indexes are inferred from the messages, and results by replaying the log.'
    : 'Its log entries are unknown, because the kit cannot find the requests in the log.';
}

/** @param {Finding} finding */
function findingBox({ sentences, restore }) {
  const [first, ...rest] = sentences.map(oneLine);
  return html(
    'div',
    { class: 'finding' },
    html('p', {}, html('strong', {}, first)),
    rest.map((sentence) => html('p', {}, sentence)),
    restore &&
      html(
        'button',
        { 'data-micros': restore.atMicros + 1 },
        `Go to S${restore.server}'s restore at ${at(restore.atMicros, 1000)}`,
      ),
  );
}

export const isUneventful = ({ entries, isWrong, isCopy, hasTooManyEntries }) =>
  entries.length === 0 && !isWrong && !isCopy && !hasTooManyEntries;

/** A long search for the leader folds into one row, so that it cannot push the rest out of view. */
function attemptRows(attempts, micros) {
  const rows = [];
  for (let first = 0; first < attempts.length; ) {
    let end = first;
    while (end < attempts.length - 1 && isUneventful(attempts[end])) end++;
    const stretch = attempts.slice(first, Math.max(end, first + 1));
    const unfolded = stretch.map((attempt) => attemptRow(attempt, micros));
    first += stretch.length;
    if (stretch.length <= MAX_UNFOLDED_ATTEMPTS) {
      rows.push(...unfolded);
      continue;
    }
    const title = `Attempts ${stretch[0].number}–${stretch.at(-1).number}`;
    const summary = html('summary', {}, html('b', {}, title), ', each followed by a retry');
    const list = html('ol', { class: 'attempts' }, unfolded);
    rows.push(html('li', {}, html('details', {}, summary, list)));
  }
  return rows;
}

function attemptRow(attempt, micros) {
  const { message, server, number, atMicros, isSubmit, isWrong, isMatched } = attempt;
  const entries = attempt.deliveredMicros <= micros ? attempt.entries : [];
  const isMarked = isWrong && followedFinding(micros) !== undefined;
  const title = isSubmit ? 'Call' : number === undefined ? 'Late copy' : 'Attempt ' + number;
  const line = [
    html('b', {}, title),
    html('small', {}, at(atMicros, 1000)),
    html('b', {}, 'to S' + server),
    html('span', {}, isMarked && '✗ ', attemptOutcome(attempt, micros)),
  ];
  return html(
    'li',
    { class: classes(isMarked && 'wrong', entries.length > 0 && 'logged') },
    message >= 0
      ? html('button', { 'data-message': message, 'aria-haspopup': 'dialog' }, line)
      : html('p', {}, line),
    entries.map((entry) => entryLine(entry, micros, isMatched ? '' : 'possibly ')),
    attempt.hasTooManyEntries &&
      html('p', { class: 'fate' }, `index unknown: many equal requests were waiting at S${server}`),
  );
}

function attemptOutcome({ message, isSubmit, isCopy }, micros) {
  if (isSubmit) {
    const { answer, toMicros = Infinity } = mainRun.operations[followed];
    const hasReturned = toMicros !== Infinity && toMicros <= micros;
    return hasReturned ? 'returned ' + beginning(answer, 120) : 'waiting';
  }
  if (message < 0)
    return isCopy ? 'nobody waits for its reply' : 'its RPC is omitted from this page';
  const { arrivedMicros } = mainRun.messages;
  const outcome = beginning(outcomeSoFar(message, micros), 120);
  const hasArrived = arrivedMicros[message] >= 0 && arrivedMicros[message] <= micros;
  return hasArrived ? 'replied ' + outcome : outcome;
}

/** What became of an entry: its index, whether it was committed, and what executing it returns. */
function entryLine(entry, micros, doubt = '') {
  const { index, term, result, newVersion, key, settledMicros, seenMicros } = entry;
  let fate = micros === Infinity ? 'never committed in this run' : 'not committed yet';
  if (isSettled(entry, micros) && entry.isCommitted) {
    const creates =
      newVersion !== undefined && key !== '' ? ` and creates version ${newVersion}` : '';
    fate =
      result === undefined
        ? 'committed; result unknown'
        : `committed; executing it returns ${oneLine(result)}${creates}`;
  } else if (isSettled(entry, micros)) {
    const others = replacementsOf(entry);
    const inTerm = others[0]?.term > 0 ? ' from term ' + others[0].term : '';
    const label = others.length === 1 ? oneLine(others[0].label) : 'another entry';
    fate = isStillHeld(entry, micros)
      ? `will be overwritten, because ${label}${inTerm} was committed there`
      : `overwritten by ${label}${inTerm}, and never executed`;
  }
  const moment = isSettled(entry, micros) ? settledMicros : seenMicros;
  return html(
    'p',
    { class: 'fate' },
    doubt,
    html(
      'button',
      { class: termColor(term), 'data-micros': moment + 1, title: 'Go to this moment' },
      `index ${index}${term > 0 ? ', term ' + term : ''}`,
    ),
    ' ',
    fate,
  );
}

/** Whether some server still has the entry at the cursor, in a story that is told up to there. */
const isStillHeld = (entry, micros) =>
  micros !== Infinity &&
  groupsAt(cursor).some(({ number, servers }) => number === entry.group && isHeld(entry, servers));

export function startStories() {
  element('stage').addEventListener('click', ({ target }) => {
    const { operation, micros } = closestData(target, '[data-operation], [data-micros]');
    if (operation !== undefined) openStory(Number(operation));
    if (micros === undefined) return;
    stopPlaying();
    setCursor(Number(micros));
    followCursor();
  });
  element('close-story').onclick = () => follow(null);
}
