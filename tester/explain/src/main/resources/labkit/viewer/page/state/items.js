// Everything that can be selected is an item: a type and an index into the data.

import { placesOf } from '../lib/lists.js';
import { at, beginning, long, pretty } from '../lib/text.js';
import {
  MARKS,
  RESULTS,
  groupText,
  operationLine,
  partyName,
  phaseText,
  roleText,
} from '../data/names.js';
import { TESTER } from '../data/run.js';
import { isMarkShown, isMessageShown, isOperationShown, laneOfServer } from './filters.js';
import { data, laneOf, lanes } from './pane.js';
import { moment } from './viewport.js';

/** Creates an item. The index of a role is relative to its server. */
export const item = (type, index, server = null) => ({ type, index, server });

export const isSame = (a, b) =>
  a && b && a.type === b.type && a.index === b.index && a.server === b.server;

/** The items of a type for all elements of a list. */
const itemsOf = (type, list, server) => list.map((_, i) => item(type, i, server));

export const inOrder = (items) => items.sort((a, b) => spanOf(a).fromMicros - spanOf(b).fromMicros);

/** For each kind of lane that has phases: the type of their items, and how one is put into words. */
const PHASES = {
  server: { type: 'role', text: roleText },
  shard: { type: 'shard', text: phaseText },
  group: { type: 'group', text: groupText },
};

const phaseTitle = (lane, phase) => `${lane.name}: ${PHASES[lane.kind].text(phase)}`;

const untilEnd = ({ fromMicros, toMicros = data.endMicros }) => ({ fromMicros, toMicros });
const phaseOf = (one) => TYPES[one.type].lane(one).phases[one.index];

/** The type of the phases in a kind of lane. */
const phaseType = (kind) => ({
  lane: ({ server }) => laneOf(kind, server),
  span: (one) => ({ fromMicros: phaseOf(one).atMicros, toMicros: phaseOf(one).toMicros }),
  title: (one) => phaseTitle(laneOf(kind, one.server), phaseOf(one)),
  facts: (one) => timeFacts(spanOf(one)),
  texts: () => [],
  neighbors: ({ server }) => mainItems(laneOf(kind, server)),
});

// For each type of item: its time span, its lane, a title, facts as pairs of name and value, full
// texts, and the items of the same type in its lane. If those texts can name lines of code, `origin`
// says where and when those lines ran.
export const TYPES = {
  operation: {
    span: ({ index }) => untilEnd(data.operations[index]),
    lane: ({ index }) => data.operations[index].lane,
    title: ({ index }) => {
      const operation = data.operations[index];
      return `${operation.lane.name}: ${operationLine(operation)}`;
    },
    facts: ({ index }) => operationFacts(data.operations[index]),
    texts: ({ index }) => [
      ['Call', data.operations[index].what],
      ['Result', data.operations[index].answer],
    ],
    neighbors: ({ index }) => mainItems(data.operations[index].lane),
  },
  message: {
    lane: ({ index }) => data.messages.lane[data.messages.from[index]],
    span: ({ index }) => ({
      fromMicros: data.messages.sentMicros[index],
      toMicros: data.messages.endsMicros[index],
    }),
    title: ({ index }) => {
      const { parties, from, to, what } = data.messages;
      return `${partyName(parties[from[index]])} to ${partyName(parties[to[index]])}: ${beginning(what[index], 300)}`;
    },
    origin: ({ index }) => {
      const { kind, number } = data.messages.parties[data.messages.from[index]];
      return {
        server: kind === 'SERVER' ? number : TESTER,
        atMicros: data.messages.sentMicros[index],
      };
    },
    facts: ({ index }) => messageFacts(index),
    texts: ({ index }) => [
      ['Request', pretty(data.messages.request[index])],
      ['Reply', pretty(data.messages.reply[index])],
    ],
    neighbors: (one) => messagesFrom(TYPES.message.lane(one)).map((i) => item('message', i)),
  },
  mark: {
    lane: ({ index }) => laneOfServer(data.marks[index].server) ?? lanes[0],
    span: ({ index }) => moment(data.marks[index].atMicros),
    origin: ({ index }) => data.marks[index],
    title: ({ index }) => beginning(data.marks[index].text, 300),
    facts: ({ index }) => {
      const { atMicros, server, kind } = data.marks[index];
      return [
        ['At', at(atMicros)],
        ['Where', server === TESTER ? 'the test' : 'S' + server],
        ['Kind', MARKS[kind].name],
        ['By', data.marks[index].code ?? ''],
        ['After', NEW_LIVES.includes(kind) ? '' : heardBefore(server, atMicros)],
      ];
    },
    texts: ({ index }) => inFull(data.marks[index]),
    neighbors: (one) =>
      TYPES.mark
        .lane(one)
        .marks.filter((i) => isMarkShown(data.marks[i]))
        .map((i) => item('mark', i)),
  },
  check: {
    lane: () => lanes[0],
    span: ({ index }) => moment(data.checks[index].atMicros),
    title: ({ index }) => beginning(data.checks[index].text, 300),
    facts: ({ index }) => {
      const { atMicros, result } = data.checks[index];
      return [
        ['At', at(atMicros)],
        ['Result', result === 'NONE' ? '' : result.toLowerCase()],
      ];
    },
    texts: ({ index }) => inFull(data.checks[index]),
    neighbors: () => mainItems(lanes[0]),
  },
  band: {
    lane: () => lanes[0],
    span: ({ index }) => untilEnd(data.bands[index]),
    title: ({ index }) => beginning(data.bands[index].text, 300),
    facts: (one) => timeFacts(spanOf(one)),
    texts: () => [],
    neighbors: ({ index }) =>
      itemsOf('band', data.bands).filter((_, i) => data.bands[i].kind === data.bands[index].kind),
  },
  role: {
    ...phaseType('server'),
    facts: (one) => [
      ['Term', phaseOf(one).term > 0 ? String(phaseOf(one).term) : 'unknown'],
      ...timeFacts(spanOf(one)),
      ['After', heardBefore(one.server, phaseOf(one).atMicros)],
    ],
  },
  shard: {
    ...phaseType('shard'),
    texts: ({ index, server }) => [['Migration steps', stepsIn(laneOf('shard', server), index)]],
  },
  group: {
    ...phaseType('group'),
    facts: (one) => [
      ...timeFacts(spanOf(one)),
      ['Servers', 'click the group name on the left to show them'],
    ],
  },
};

/** What the title does not say: the end of a long text, and what else is known. */
const inFull = ({ text, more = '' }) => [
  ['Full text', text === beginning(text, 300) ? '' : text],
  ['More', more],
];

const NEW_LIVES = ['START', 'CRASH'];
const LATEST_MICROS = 50_000; // an earlier message is hardly the cause

/** The last message that a server received before an event, which is mostly the event's cause. */
function heardBefore(server, micros) {
  const { from, to, parties, what, outcome, deliveredMicros, arrivedMicros } = data.messages;
  let best = { atMicros: -1, text: '' };
  const hear = (i, atMicros, other, text) => {
    const isEarlier = atMicros >= 0 && atMicros <= micros && atMicros >= micros - LATEST_MICROS;
    if (isEarlier && atMicros >= best.atMicros)
      best = { atMicros, text: `${text} from ${partyName(parties[other[i]])}` };
  };
  for (let i = 0; i < from.length; i++) {
    const isServer = (party) =>
      parties[party].kind === 'SERVER' && parties[party].number === server;
    if (isServer(to[i])) hear(i, deliveredMicros[i], from, what[i]);
    if (isServer(from[i])) hear(i, arrivedMicros[i], to, 'the reply ' + outcome[i]);
  }
  return best.atMicros < 0 ? '' : `${beginning(best.text, 120)}, at ${at(best.atMicros, 1)}`;
}

/** The shown messages that were sent from a lane. */
export function messagesFrom(lane) {
  const { from, lane: laneOfParty } = data.messages;
  return placesOf(from, (party, i) => laneOfParty[party] === lane && isMessageShown(i));
}

/** The main items of a lane: steps, operations or roles. */
export function mainItems(lane) {
  if (lane.kind === 'test') return itemsOf('check', data.checks);
  if (lane.phases) return itemsOf(PHASES[lane.kind].type, lane.phases, lane.number);
  return lane.operations
    .filter((i) => isOperationShown(data.operations[i]))
    .map((i) => item('operation', i));
}

export const spanOf = (one) => TYPES[one.type].span(one);

/** The time of an item that has no duration; null if it has one. */
export function momentOf(one) {
  const { fromMicros, toMicros } = spanOf(one);
  return fromMicros === toMicros ? fromMicros : null;
}

const timeFacts = ({ fromMicros, toMicros }) => [
  ['From', at(fromMicros)],
  ['To', at(toMicros)],
  ['Lasts', long(toMicros - fromMicros)],
];

/** @param {Operation} operation */
function operationFacts({ fromMicros, toMicros, key, result, client }) {
  const hasReturned = toMicros !== undefined;
  return [
    ['Client', client === TESTER ? 'the test itself' : 'C' + client],
    ['Key', key],
    ['Result', RESULTS[result]],
    ['Called', at(fromMicros, 1)],
    ['Returned', hasReturned ? at(toMicros, 1) : 'never'],
    ['Took', hasReturned ? long(toMicros - fromMicros) : ''],
  ];
}

function messageFacts(i) {
  const { kinds, kind, outcome } = data.messages;
  const { sentMicros, deliveredMicros, answeredMicros, arrivedMicros, lostMicros } = data.messages;
  const undelivered = lostMicros[i] < 0 ? 'not yet' : 'never';
  const known = (micros) => (micros < 0 ? '' : at(micros, 1));
  return [
    ['Kind', kinds[kind[i]].name],
    ['Outcome', outcome[i]],
    ['Sent', known(sentMicros[i])],
    ['By', data.messages.code[i]],
    ['Delivered', deliveredMicros[i] < 0 ? undelivered : known(deliveredMicros[i])],
    ['Answered', known(answeredMicros[i])],
    ['Arrived', known(arrivedMicros[i])],
    ['Lost', known(lostMicros[i])],
    ['Took', arrivedMicros[i] < 0 ? '' : long(arrivedMicros[i] - sentMicros[i])],
  ];
}

// ---- Searching

/** All items whose texts contain this text, ignoring case, in order of time. */
export function search(text) {
  if (text === '') return [];
  const wanted = new RegExp(text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'), 'i');
  const seek = (type, list, textsOf) =>
    placesOf(list, (one, i) => textsOf(one, i).some((each) => wanted.test(each))).map((i) =>
      item(type, i),
    );
  const { what, outcome, request, reply } = data.messages;
  return inOrder([
    ...seek('operation', data.operations, (operation) => [operation.what, operation.answer]),
    ...seek('message', what, (_, i) => [what[i], outcome[i], request[i], reply[i]]),
    ...seek('mark', data.marks, (mark) => [mark.text]),
    ...seek('check', data.checks, (check) => [check.text]),
  ]);
}

/** The steps during a phase, for the details. */
function stepsIn({ phases, steps }, i) {
  const toMicros = phases[i + 1]?.atMicros ?? Infinity;
  return steps
    .filter(({ atMicros }) => atMicros >= phases[i].atMicros && atMicros < toMicros)
    .map(({ atMicros, what }) => `${at(atMicros, 1)} ${what}`)
    .join('\n');
}
