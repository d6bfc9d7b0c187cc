// The lists beside the diagram: each client's latest call, and the latest messages.

import { classes, element, html, patch, setAria } from '../../lib/dom.js';
import { placesOf } from '../../lib/lists.js';
import { required } from '../../lib/required.js';
import { beginning, oneLine } from '../../lib/text.js';
import {
  SEARCHED_RPCS,
  flightsAt,
  flightsOf,
  isHeartbeat,
  messageTitle,
  sentBy,
} from '../../data/flights.js';
import { callAt, problemAt } from '../../data/moment.js';
import { clientName, placeName } from '../../data/names.js';
import { hasLogs, mainRun } from '../../data/run.js';
import { findingOf } from '../../data/service.js';
import { redraw } from '../../state/frames.js';
import { cursor, followed, isSelectedMessage } from '../../state/place.js';
import {
  answerText,
  callText,
  isAtProblem,
  outcomeSoFar,
  problemMessages,
} from '../../state/progress.js';

const LISTED_CALLS = 40;
const LISTED_MESSAGES = 16;

/** The latest calls on the failure's key that were refused or in doubt, yet may have taken effect. */
function doubtfulCalls() {
  const { operations, focus } = mainRun;
  /** @param {Operation} operation */
  const isDoubtful = ({ key, result }) =>
    key !== '' && key === focus.key && ['REFUSED', 'MAYBE'].includes(result);
  return placesOf(operations, isDoubtful)
    .map((i) => callAt(i, cursor))
    .filter((call) => call !== null)
    .filter((call) => !call.isPending)
    .slice(-2);
}

/**
 * The calls to list: those that the failure is about, and then each client's latest.
 *
 * @param {Client[]} clients
 */
export function listedCalls(clients) {
  const { focus, service } = mainRun;
  const guilty = findingOf(service.guilty) || isAtProblem() ? [service.guilty] : [];
  const proof = problemAt(cursor) ? focus.operations.slice(0, LISTED_CALLS) : [];
  const returnedMicros = mainRun.operations[service.guilty]?.toMicros ?? Infinity;
  const hasReturned = returnedMicros <= cursor.micros;
  const hangs = returnedMicros === Infinity && problemAt(cursor);
  const indexes = [...proof, ...(hasReturned || hangs ? guilty : [])].filter((i) => i >= 0);
  const blamed = indexes.map((i) => callAt(i, cursor)).filter((call) => call !== null);
  const doubtful = blamed.length > 0 && isAtProblem() ? doubtfulCalls() : [];
  const marked = blamed.map((call) => ({ ...call, isBlamed: true }));
  const related = new Map([...doubtful, ...marked].map((call) => [call.index, call]));
  const latest = clients
    .flatMap(({ call }) => call ?? [])
    .filter((call) => !related.has(call.index));
  if (latest.length > 5) latest.sort((a, b) => Number(b.isPending) - Number(a.isPending));
  const first = [...related.values()].sort((a, b) => a.index - b.index);
  return [...first, ...latest].slice(0, LISTED_CALLS);
}

/**
 * Fills a list with as many whole rows as fit, unless the user has asked for all of them. Its
 * section's "more" button counts the others.
 *
 * @param {HTMLElement} list
 * @param {HTMLElement[]} ranked the rows, most important first
 * @param {HTMLElement[]} [order] the same rows in the order in which they are shown
 */
function fillList(list, ranked, order = ranked) {
  const more = /** @type {HTMLElement} */ (list.parentElement?.querySelector('.more'));
  const showsAll = more.getAttribute('aria-expanded') === 'true';
  const positions = ranked.map((row) => order.indexOf(row));
  patch(list, order);
  const rows = positions.map((position) => /** @type {HTMLElement} */ (list.children[position]));
  const heights = rows.map((row) => row.getBoundingClientRect().height);
  let room = list.getBoundingClientRect().height + 1;
  const extra = rows.filter((_, i) => {
    room -= heights[i];
    return room < 0 && i > 0;
  });
  if (!showsAll) for (const row of extra) row.hidden = true;
  more.hidden = extra.length === 0;
  more.textContent = showsAll ? 'Show fewer' : `+${extra.length} more`;
}

/** @param {Event} event */
export function toggleMore(event) {
  const button = /** @type {Element} */ (event.currentTarget);
  setAria(button, 'expanded', button.getAttribute('aria-expanded') !== 'true');
  redraw();
}

/**
 * @param {string} request
 * @param {string} reply
 */
const exchange = (request, reply) =>
  html('span', {}, html('bdi', {}, request), ' ', html('em', {}, '→ ', reply));

/** @param {Call[]} calls */
export function drawCalls(calls) {
  const rows = calls.map((call) =>
    html(
      'li',
      {
        class: classes(
          call.isPending && 'waiting',
          call.isBlamed && 'wrong',
          call.index === followed && 'followed',
        ),
        title: callText(call),
      },
      html(
        'button',
        { 'data-operation': call.index },
        html('b', {}, call.isBlamed && '! ', clientName(call.client)),
        exchange(oneLine(call.what), answerText(call)),
      ),
    ),
  );
  // At a failure, the messages are evidence too, so the calls leave room for a few.
  element('activity').classList.toggle('shared', isAtProblem() || !hasLogs());
  element('calls-note').textContent = calls.some(({ isBlamed }) => isBlamed)
    ? '! = involved in the failure'
    : 'click a call for details';
  fillList(element('calls'), rows);
}

/** The latest RPCs, newest first. A heartbeat counts only while it is in flight. */
function latestMessages() {
  const end = sentBy(cursor.micros);
  const flying = new Set(flightsAt(cursor.micros).map(({ index }) => index));
  const latest = [];
  for (let i = end - 1; i >= Math.max(0, end - SEARCHED_RPCS); i--) {
    if (!isHeartbeat(i) || flying.has(i)) latest.push(i);
  }
  return latest;
}

/**
 * The RPCs that explain the problem, most telling first: those that led to it, and then the latest
 * of each sort that the servers involved exchanged with each peer. Retries add nothing.
 *
 * @param {number[]} blamed
 */
function evidenceMessages(blamed) {
  const { parties, from, to, kind, agreed, answeredMicros } = mainRun.messages;
  /** @param {number} i */
  const isAnswered = (i) => answeredMicros[i] >= 0 && answeredMicros[i] <= cursor.micros;
  const sorts = new Map();
  for (const i of [...blamed, ...latestMessages().filter(involvesSuspect)]) {
    const result = isAnswered(i) ? agreed[i] : flightsOf(i)[0].isLost;
    const sort = [from[i], to[i], kind[i], result].join();
    if (!sorts.has(sort)) sorts.set(sort, i);
  }
  // Other clients' requests would push out the messages between the servers.
  /** @param {number} i */
  const isFromServer = (i) => parties[from[i]].kind === 'SERVER' || !hasLogs();
  const others = [...sorts.values()].sort(
    (a, b) => Number(isFromServer(b)) - Number(isFromServer(a)),
  );
  return [...new Set([...blamed, ...others])];
}

/** @param {number} index */
function involvesSuspect(index) {
  const { parties, from, to } = mainRun.messages;
  const { servers } = required(mainRun.cluster.problem);
  /** @param {Party} party */
  const isSuspect = ({ kind, number }) => kind === 'SERVER' && servers.includes(number);
  return servers.length === 0 || isSuspect(parties[from[index]]) || isSuspect(parties[to[index]]);
}

/**
 * Gathers the copies of a broadcast that had the same outcome, so that they share a row.
 *
 * @param {number[]} indexes
 * @param {number[]} blamed
 */
function broadcasts(indexes, blamed) {
  const { from, to, what, operation } = mainRun.messages;
  /** @type {number[][]} */
  const rows = [];
  /** @param {number} i */
  const content = (i) =>
    operation[i] === followed ? i : [from[i], what[i], outcomeSoFar(i), blamed.includes(i)].join();
  for (const i of indexes) {
    const row = rows.find(
      (it) => content(it[0]) === content(i) && it.every((j) => to[j] !== to[i]),
    );
    if (row) row.push(i);
    else rows.push([i]);
  }
  return rows;
}

/**
 * @param {number[]} copies
 * @param {boolean} isBlamed
 */
function messageRow(copies, isBlamed) {
  const { parties, from, to, what, sentMicros, operation } = mainRun.messages;
  const [i] = copies;
  const receivers = copies.map((copy) => placeName(parties[to[copy]])).sort();
  return html(
    'li',
    { class: classes(isBlamed && 'wrong', operation[i] === followed && 'followed') },
    html(
      'button',
      {
        'data-message': i,
        'aria-current': copies.some(isSelectedMessage) && 'true',
        'aria-haspopup': 'dialog',
        title: `${messageTitle(i)}: ${outcomeSoFar(i)}`,
      },
      html('small', {}, (sentMicros[i] / 1e6).toFixed(3)),
      html('b', {}, isBlamed && '! ', `${placeName(parties[from[i]])}→${receivers.join(',')}`),
      exchange(beginning(what[i], 120), beginning(outcomeSoFar(i), 80)),
    ),
  );
}

export function drawMessageList() {
  if (element('activity').hidden) return;
  const blamed = problemMessages().filter(involvesSuspect).toReversed().slice(0, LISTED_MESSAGES);
  const all = isAtProblem()
    ? broadcasts(evidenceMessages(blamed), blamed)
    : latestMessages().map((i) => [i]);
  const ranked = all.slice(0, LISTED_MESSAGES);
  const rows = new Map(ranked.map((it) => [it, messageRow(it, blamed.includes(it[0]))]));
  const byTime = ranked.toSorted((a, b) => b[0] - a[0]).map((it) => required(rows.get(it)));
  element('messages-title').textContent = isAtProblem() ? 'Related messages' : 'Latest messages';
  element('messages-note').hidden = blamed.length === 0;
  if (ranked.length > 0) fillList(element('message-list'), [...rows.values()], byTime);
  else fillList(element('message-list'), [html('li', { class: 'faint' }, 'None yet')]);
}
