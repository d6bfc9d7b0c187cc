// Everything that can be selected is an item: a type and an index into the data.

import { placesOf } from '../lib/lists.js';
import { required } from '../lib/required.js';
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

/**
 * Creates an item. The index of a role is relative to its server.
 *
 * @param {ItemType} type
 * @param {number} index
 * @param {number | null} [server]
 * @returns {Item}
 */
export const item = (type, index, server = null) => ({ type, index, server });

/**
 * @param {Item | null} a
 * @param {Item | null} b
 */
export const isSame = (a, b) =>
  a && b && a.type === b.type && a.index === b.index && a.server === b.server;

/**
 * The items of a type for all elements of a list.
 *
 * @param {ItemType} type
 * @param {unknown[]} list
 * @param {number} [server]
 */
const itemsOf = (type, list, server) => list.map((_, i) => item(type, i, server));

/** @param {Item[]} items */
export const inOrder = (items) => items.sort((a, b) => spanOf(a).fromMicros - spanOf(b).fromMicros);

/** For each kind of lane that has phases, the type of their items. */
const PHASE_TYPES = /** @type {const} */ ({ server: 'role', shard: 'shard', group: 'group' });

/**
 * @param {PhasedLane} lane
 * @param {number} i
 */
function phaseInWords(lane, i) {
  if (lane.kind === 'server') return roleText(lane.phases[i]);
  return lane.kind === 'shard' ? phaseText(lane.phases[i]) : groupText(lane.phases[i]);
}

/**
 * @template {PhasedLane['kind']} Kind
 * @param {Kind} kind
 * @param {Item} one
 */
const laneOfPhase = (kind, { server }) => required(laneOf(kind, server));

/** @param {OpenSpan} span */
const untilEnd = ({ fromMicros, toMicros = data.endMicros }) => ({ fromMicros, toMicros });

/** @param {Item} one */
const roleOf = (one) => laneOfPhase('server', one).phases[one.index];

/**
 * The type of the phases in a kind of lane.
 *
 * @param {PhasedLane['kind']} kind
 * @returns {ItemKind}
 */
const phaseType = (kind) => ({
  lane: (one) => laneOfPhase(kind, one),
  span: (one) => {
    const { atMicros, toMicros } = laneOfPhase(kind, one).phases[one.index];
    return { fromMicros: atMicros, toMicros };
  },
  title: (one) => {
    const lane = laneOfPhase(kind, one);
    return `${lane.name}: ${phaseInWords(lane, one.index)}`;
  },
  facts: (one) => timeFacts(spanOf(one)),
  texts: () => [],
  neighbors: (one) => mainItems(laneOfPhase(kind, one)),
});

// For each type of item: its time span, its lane, a title, facts as pairs of name and value, full
// texts, and the items of the same type in its lane. If those texts can name lines of code, `origin`
// says where and when those lines ran.
/** @type {Record<ItemType, ItemKind>} */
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
      ['Term', roleOf(one).term > 0 ? String(roleOf(one).term) : 'unknown'],
      ...timeFacts(spanOf(one)),
      ['After', heardBefore(required(one.server), roleOf(one).atMicros)],
    ],
  },
  shard: {
    ...phaseType('shard'),
    texts: (one) => [['Migration steps', stepsIn(laneOfPhase('shard', one), one.index)]],
  },
  group: {
    ...phaseType('group'),
    facts: (one) => [
      ...timeFacts(spanOf(one)),
      ['Servers', 'click the group name on the left to show them'],
    ],
  },
};

/**
 * What the title does not say: the end of a long text, and what else is known.
 *
 * @param {{text: string, more?: string}} event
 */
const inFull = ({ text, more = '' }) => [
  ['Full text', text === beginning(text, 300) ? '' : text],
  ['More', more],
];

const NEW_LIVES = ['START', 'CRASH'];
const LATEST_MICROS = 50_000; // an earlier message is hardly the cause

/**
 * The last message that a server received before an event, which is mostly the event's cause.
 *
 * @param {number} server
 * @param {number} micros
 */
function heardBefore(server, micros) {
  const { from, to, parties, what, outcome, deliveredMicros, arrivedMicros } = data.messages;
  let best = { atMicros: -1, text: '' };
  /**
   * @param {number} i
   * @param {number} atMicros
   * @param {number[]} other
   * @param {string} text
   */
  const hear = (i, atMicros, other, text) => {
    const isEarlier = atMicros >= 0 && atMicros <= micros && atMicros >= micros - LATEST_MICROS;
    if (isEarlier && atMicros >= best.atMicros)
      best = { atMicros, text: `${text} from ${partyName(parties[other[i]])}` };
  };
  for (let i = 0; i < from.length; i++) {
    /** @param {number} party */
    const isServer = (party) =>
      parties[party].kind === 'SERVER' && parties[party].number === server;
    if (isServer(to[i])) hear(i, deliveredMicros[i], from, what[i]);
    if (isServer(from[i])) hear(i, arrivedMicros[i], to, 'the reply ' + outcome[i]);
  }
  return best.atMicros < 0 ? '' : `${beginning(best.text, 120)}, at ${at(best.atMicros, 1)}`;
}

/**
 * The shown messages that were sent from a lane.
 *
 * @param {Lane} lane
 */
export function messagesFrom(lane) {
  const { from, lane: laneOfParty } = data.messages;
  return placesOf(from, (party, i) => laneOfParty[party] === lane && isMessageShown(i));
}

/**
 * The main items of a lane: steps, operations or roles.
 *
 * @param {Lane} lane
 */
export function mainItems(lane) {
  if (lane.kind === 'test') return itemsOf('check', data.checks);
  if (lane.kind !== 'client') return itemsOf(PHASE_TYPES[lane.kind], lane.phases, lane.number);
  return lane.operations
    .filter((i) => isOperationShown(data.operations[i]))
    .map((i) => item('operation', i));
}

/** @param {Item} one */
export const spanOf = (one) => TYPES[one.type].span(one);

/**
 * The time of an item that has no duration; null if it has one.
 *
 * @param {Item} one
 */
export function momentOf(one) {
  const { fromMicros, toMicros } = spanOf(one);
  return fromMicros === toMicros ? fromMicros : null;
}

/** @param {Span} span */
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

/** @param {number} i */
function messageFacts(i) {
  const { kinds, kind, outcome } = data.messages;
  const { sentMicros, deliveredMicros, answeredMicros, arrivedMicros, lostMicros } = data.messages;
  const undelivered = lostMicros[i] < 0 ? 'not yet' : 'never';
  /** @param {number} micros */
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

/**
 * All items whose texts contain this text, ignoring case, in order of time.
 *
 * @param {string} text
 */
export function search(text) {
  if (text === '') return [];
  const wanted = new RegExp(text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'), 'i');
  /**
   * @template T
   * @param {ItemType} type
   * @param {T[]} list
   * @param {(one: T, i: number) => string[]} textsOf
   */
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

/**
 * The steps during a phase, for the details.
 *
 * @param {ShardLane} lane
 * @param {number} i
 */
function stepsIn({ phases, steps }, i) {
  const toMicros = phases[i + 1]?.atMicros ?? Infinity;
  return steps
    .filter(({ atMicros }) => atMicros >= phases[i].atMicros && atMicros < toMicros)
    .map(({ atMicros, what }) => `${at(atMicros, 1)} ${what}`)
    .join('\n');
}
