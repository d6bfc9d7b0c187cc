// The cluster diagram: servers, who can reach whom, clients, shards, and messages in flight.

import { classes, element, html, patch, shape, short, uiScale } from '../../lib/dom.js';
import { required } from '../../lib/required.js';
import { flightsAt, isHeartbeat } from '../../data/flights.js';
import { canReach, problemAt, shardsAt, termColor } from '../../data/moment.js';
import { phaseText } from '../../data/names.js';
import { isDuring, mainRun } from '../../data/run.js';
import { cursor } from '../../state/place.js';
import { suspectServers } from '../../state/progress.js';
import { layOutRing, shardRows, shardSize, shardsPerRow } from './ring-layout.js';
import { arrowShape, outline, problemArrows } from './ring-routes.js';
import { clientShape, flightShape, flightSign, isVanishing, serverShape } from './ring-shapes.js';

const MAX_FLIGHTS = 40;

/**
 * @param {Group[]} groups
 * @param {Client[]} clients
 */
export function drawRing(groups, clients) {
  const ring = element('ring');
  const scale = uiScale();
  const bounds = ring.getBoundingClientRect();
  const [width, height] = [bounds.width / scale, bounds.height / scale];
  const { places, boxes } = layOutRing(groups, clients, width, height);
  const shards = shardsAt(cursor);
  const suspects = suspectServers();
  const placed = clients.filter(({ name }) => places.has(name));
  const servers = groups.flatMap((group) => group.servers);
  // Heartbeats come first, so that they never cover another message.
  const flights = flightsAt(cursor.micros)
    .slice(0, MAX_FLIGHTS)
    .sort(
      (a, b) => Number(isHeartbeat(b.index)) - Number(isHeartbeat(a.index)) || a.index - b.index,
    );
  const arrows = problemArrows(places, flights);
  const taken = [
    ...[...places.values()].map(outline),
    ...arrows.map(({ head }) => ({ ...head, r: 10 })),
  ];
  ring.setAttribute('viewBox', `0 0 ${short(width)} ${short(height)}`);
  const layers = [
    [...boxes].map(([number, box]) => groupBox(number, box, shards)),
    groups.map((group) => sideShapes(group, places)),
    groups.map((group) => links(group, places)),
    placed.map((client) => clientLinks(client, places)),
    arrows.map(arrowShape),
    servers.map((it) => serverShape(it, required(places.get(it.name)), suspects)),
    placed.map((client) => clientShape(client, required(places.get(client.name)))),
    flights.map((flight) => flightShape(flight, places, taken)),
  ].map((shapes) => shape('g', {}, shapes));
  patch(ring, layers);
  drawNetworkStatus(groups, shards);
  drawRingLegend(flights, placed, arrows.length > 0 || suspects.length > 0);
}

/**
 * Explains the symbols that are in the picture now.
 *
 * @param {MovingFlight[]} flights
 * @param {Client[]} clients
 * @param {boolean} hasProblem
 */
function drawRingLegend(flights, clients, hasProblem) {
  const signs = new Map(flights.map((it) => (isVanishing(it) ? ['✕', 'lost'] : flightSign(it))));
  if (flights.some((it) => it.isLost && !isVanishing(it))) signs.set('pale:', 'will be lost');
  if (clients.some(({ call }) => call?.isPending)) signs.set('dashed client:', 'waiting');
  if (hasProblem) signs.set('red:', 'involved in the failure');
  patch(
    element('ring-legend'),
    [...signs].map(([sign, meaning]) => html('span', {}, html('b', {}, sign), ' ', meaning)),
  );
}

/**
 * @param {Group[]} groups
 * @param {Shard[]} shards
 */
function drawNetworkStatus(groups, shards) {
  const partitions = groups
    .filter(({ sides }) => sides.length > 0)
    .map(({ sides }) => sides.map((side) => side.map((n) => 'S' + n).join(' ')).join(' | '));
  const conditions = mainRun.bands
    .filter((band) => band.kind !== 'PARTITION' && isDuring(band, cursor.micros))
    .map(({ text }) => text);
  const unowned = shards.filter(({ serving, frozen }) => serving.length + frozen.length === 0);
  const texts = [...partitions.map((sides) => 'partition ' + sides), ...conditions];
  const numbers = unowned.map((it) => it.number).join(', ');
  if (unowned.length > 0) texts.push('no group has shard ' + numbers);
  element('network').textContent = element('network').title = texts.join(' · ');
}

// ---- The background

/**
 * @param {number} number
 * @param {Rectangle} box
 * @param {Shard[]} shards
 */
function groupBox(number, box, shards) {
  const size = shardSize(box);
  const perRow = shardsPerRow(box);
  const own = shards.filter(({ serving, frozen }) => [...serving, ...frozen].includes(number));
  const top = box.y + box.height - 3 - shardRows(box) * (size + 2);
  const left = box.x + (box.width - Math.min(perRow, mainRun.shards.length) * (size + 2) + 2) / 2;
  const frozen = own.filter((shard) => shard.frozen.includes(number)).length;
  const summary = `${own.length - frozen} shards` + (frozen > 0 ? `, ${frozen} frozen` : '');
  const slots = mainRun.shards.map(({ number: shard }, i) => {
    const state = own.find((each) => each.number === shard);
    const isFrozen = state?.frozen.includes(number);
    const isWrong = state && (state.serving.length > 1 || problemAt(cursor)?.shard === shard);
    const look = classes(
      'shard',
      termColor(number),
      state && (isFrozen ? 'frozen' : 'served'),
      isWrong && 'wrong',
    );
    const [x, y] = [left + (i % perRow) * (size + 2), top + Math.floor(i / perRow) * (size + 2)];
    return shape(
      'g',
      { class: look },
      state && shape('title', {}, `shard ${shard}: ${phaseText(state)}`),
      shape('rect', { x, y, width: size, height: size, rx: 4 }),
      state &&
        shape('text', { x: x + size / 2, y: y + size / 2, 'font-size': size * 0.56 }, `${shard}`),
    );
  });
  return shape(
    'g',
    { class: 'group' },
    shape('rect', { ...box, rx: 10 }),
    shape('text', { class: 'title', x: box.x + 10, y: box.y + 13 }, 'Group ' + number),
    shards.length > 0 &&
      box.width > 200 &&
      shape('text', { class: 'summary', x: box.x + box.width - 10, y: box.y + 13 }, summary),
    slots,
  );
}

/**
 * Shades each side of a partition. Small sides come last, since a large one may pass under them.
 *
 * @param {Group} group
 * @param {Circles} places
 */
function sideShapes({ sides }, places) {
  return sides
    .toSorted((a, b) => b.length - a.length)
    .map((side) => {
      const points = side
        .toSorted((a, b) => a - b)
        .map((number) => required(places.get('S' + number)));
      const d = `M${points.map(({ x, y }) => `${short(x)} ${short(y)}`).join('L')}Z`;
      const width = points[0].r * 2.42;
      return [
        shape('path', { class: 'side gap', d, 'stroke-width': width + 10 }),
        shape('path', { class: 'side', d, 'stroke-width': width }),
      ];
    });
}

/**
 * @param {Circle | undefined} a
 * @param {Circle | undefined} b
 * @param {string} look
 */
const lineBetween = (a, b, look) =>
  a && b && shape('line', { class: look, x1: a.x, y1: a.y, x2: b.x, y2: b.y });

/**
 * @param {Group} group
 * @param {Circles} places
 */
const links = (group, places) =>
  group.servers.flatMap((a, i) =>
    group.servers
      .slice(i + 1)
      .filter((b) => canReach(group, a, b))
      .map((b) => lineBetween(places.get(a.name), places.get(b.name), 'link')),
  );

/**
 * Among several servers, a client has links only while it is restricted to some of them.
 *
 * @param {Client} client
 * @param {Circles} places
 */
function clientLinks({ name, reach }, places) {
  const only = mainRun.servers.length === 1 ? [mainRun.servers[0].number] : [];
  return (reach ?? only).map((server) =>
    lineBetween(places.get(name), places.get('S' + server), 'link client'),
  );
}
