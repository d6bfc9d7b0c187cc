// An operation's story: each attempt, its reply, and what became of its log entry.

import { classes, closestData, element, html, patch } from '../lib/dom.js';
import { lastOf } from '../lib/lists.js';
import { required } from '../lib/required.js';
import { at, beginning, oneLine } from '../lib/text.js';
import { groupsAt, isAppended, termColor } from '../data/moment.js';
import { operationTitle } from '../data/names.js';
import { hasLogs, mainRun } from '../data/run.js';
import { hasService, isHeld, isUneventful, replacementsOf } from '../data/service.js';
import { jumpTo } from '../state/cursor.js';
import { cursor, followed, followedAttempts, followedEntries } from '../state/place.js';
import { outcomeSoFar } from '../state/progress.js';
import { clearSelection, followedFinding, openStory, storyMicros } from '../state/story.js';

const MAX_UNFOLDED_ATTEMPTS = 6;

/** Only while a story is open. */
const storyOperation = () => mainRun.operations[required(followed)];

/**
 * The story that the card tells, and up to what time.
 *
 * @type {{operation: Operation | null, micros: number}}
 */
let told = { operation: null, micros: 0 };

/**
 * @param {Entry} entry
 * @param {number} micros
 */
const isSettled = ({ settledMicros }, micros) => settledMicros >= 0 && settledMicros <= micros;

export function drawStory() {
  const micros = storyMicros();
  const isNew = told.operation !== storyOperation();
  if (!isNew && told.micros === micros) return;
  told = { operation: storyOperation(), micros };
  element('story-title').textContent = operationTitle(required(followed), micros);
  element('story').classList.toggle('wrong', followedFinding() !== undefined);
  patch(element('story-body'), storyParts(micros));
  if (isNew) element('story-body').scrollTop = 0;
}

/**
 * The open story as it stands at some time.
 *
 * @param {number} micros
 */
export function storyParts(micros) {
  const finding = followedFinding(micros);
  const { alias, request } = storyOperation();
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
    alias &&
      html('p', { class: 'note' }, `In your code, its request is ${oneLine(request ?? '')}.`),
  ];
}

/**
 * @param {number} rowCount
 * @param {number} micros
 */
function storyNote(rowCount, micros) {
  if (storyOperation().fromMicros > micros) return 'It has not been called yet.';
  if (rowCount === 0) return 'No request of this operation is recorded.';
  if (!hasLogs()) return '';
  return hasService()
    ? 'Indexes are inferred from the messages, and results by replaying the log.'
    : 'Its log entries are unknown, because the kit cannot find the requests in the log.';
}

/** @param {ServiceData.WrongResult} finding */
function findingBox({ sentences, restore }) {
  const [first, ...rest] = sentences.map(oneLine);
  /** @param {string} sentence */
  const isInHeader = (sentence) =>
    mainRun.cluster.problem?.evidence.some((line) => oneLine(line).endsWith(sentence));
  return html(
    'div',
    { class: 'finding' },
    html('p', {}, html('strong', {}, first)),
    rest.filter((sentence) => !isInHeader(sentence)).map((sentence) => html('p', {}, sentence)),
    restore &&
      html(
        'button',
        { 'data-micros': restore.atMicros + 1 },
        `Go to ${at(restore.atMicros, 1000)}, when S${restore.server} got that snapshot`,
      ),
  );
}

/**
 * A long search for the leader folds into one row, so that it cannot push the rest out of view.
 *
 * @param {Attempt[]} attempts
 * @param {number} micros
 */
function attemptRows(attempts, micros) {
  const rows = [];
  for (let first = 0; first < attempts.length;) {
    let end = first;
    while (end < attempts.length - 1 && isUneventful(attempts[end])) end++;
    const stretch = attempts.slice(first, Math.max(end, first + 1));
    const unfolded = stretch.map((attempt) => attemptRow(attempt, micros));
    first += stretch.length;
    if (stretch.length <= MAX_UNFOLDED_ATTEMPTS) {
      rows.push(...unfolded);
      continue;
    }
    const title = `Attempts ${stretch[0].number}–${lastOf(stretch).number}`;
    const summary = html('summary', {}, html('b', {}, title), ', each followed by a retry');
    const list = html('ol', { class: 'attempts' }, unfolded);
    rows.push(html('li', {}, html('details', {}, summary, list)));
  }
  return rows;
}

/**
 * @param {Attempt} attempt
 * @param {number} micros
 */
function attemptRow(attempt, micros) {
  const { message, server, number, atMicros, isSubmit, isWrong, isMatched } = attempt;
  const isDelivered = attempt.deliveredMicros !== undefined && attempt.deliveredMicros <= micros;
  const entries = attempt.entries.filter(
    (it) => isDelivered && isAppended(it, { micros, event: Infinity }),
  );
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
    entries.map((entry) => entryLine(entry, micros, server, isMatched ? '' : 'possibly ')),
    attempt.hasTooManyEntries &&
      html('p', { class: 'fate' }, `index unknown: many equal requests were waiting at S${server}`),
  );
}

/**
 * @param {Attempt} attempt
 * @param {number} micros
 */
function attemptOutcome({ message, isSubmit, isCopy }, micros) {
  if (isSubmit) {
    const { answer, toMicros = Infinity } = storyOperation();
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

/**
 * What became of an entry: its index, whether it was committed, and what executing it returns.
 *
 * @param {Entry} entry
 * @param {number} micros
 * @param {number} [holder]
 */
function entryLine(entry, micros, holder = undefined, doubt = '') {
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
      {
        class: termColor(term),
        'data-micros': moment + 1,
        'data-operation': followed,
        'data-entry': entry.position,
        'data-holder': holder,
        title: 'Go to this moment',
      },
      `index ${index}${term > 0 ? ', term ' + term : ''}`,
    ),
    ' ',
    fate,
  );
}

/**
 * Whether some server still has the entry at the cursor, in a story that is told up to there.
 *
 * @param {Entry} entry
 * @param {number} micros
 */
const isStillHeld = (entry, micros) =>
  micros !== Infinity &&
  groupsAt(cursor).some(({ number, servers }) => number === entry.group && isHeld(entry, servers));

export function startStories() {
  element('stage').addEventListener('click', ({ target }) => {
    const data = closestData(target, '[data-operation], [data-micros]');
    const entry = data.entry
      ? { position: Number(data.entry), server: Number(data.holder ?? -1) }
      : undefined;
    if (data.operation !== undefined) openStory(Number(data.operation), entry);
    if (data.micros !== undefined) jumpTo(Number(data.micros));
  });
  element('close-story').onclick = clearSelection;
}
