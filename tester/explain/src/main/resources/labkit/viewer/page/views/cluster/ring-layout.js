// Decides where the cluster diagram puts its servers, groups and clients.

import { clamp } from '../../lib/dom.js';
import { mainRun } from '../../data/run.js';

export const CLIENT_WIDTH = 48;
export const CLIENT_HEIGHT = 24;
const MAX_RADIUS = 54;

/** A group's box has its title at the top and its shards at the bottom. */
const GROUP_TITLE = 22;
const SHARD_SIZE = 22;

/**
 * Returns {places, boxes}: a center and radius for each party by name, and a box for each group.
 * Clients go below the ring if the picture is tall. Otherwise they go on the left, below Lab 5's
 * configuration store.
 *
 * @param {Group[]} groups
 * @param {Client[]} clients
 * @param {number} width
 * @param {number} height
 */
export function layOutRing(groups, clients, width, height) {
  /** @type {Circles} */
  const places = new Map();
  /** @type {Map<number, Rectangle>} */
  const boxes = new Map();
  const isSharded = mainRun.groups.length > 0;
  const store = isSharded
    ? groups.find(({ number, servers }) => number === 0 && servers.length === 1)
    : null;
  const rings = groups.filter((group) => group !== store);
  const top = store ? 74 : 0;
  if (store) places.set(store.servers[0].name, { x: 36, y: 36, r: 31 });
  const fitsInRow = clients.length * (CLIENT_WIDTH + 6) <= width;
  const isBelow = !isSharded && clients.length > 0 && fitsInRow && height > width * 1.05;
  const left = isBelow ? 0 : Math.max(store ? 82 : 0, placeClients(clients, places, top, height));
  const bottom = isBelow ? placeClientsBelow(clients, places, width, height) : height;

  const columns = bestColumns(rings.length, width - left, bottom);
  const boxWidth = (width - left) / columns;
  const boxHeight = bottom / Math.max(1, Math.ceil(rings.length / columns));
  rings.forEach((group, i) => {
    const x = left + (i % columns) * boxWidth;
    const y = Math.floor(i / columns) * boxHeight;
    const box = { x: x + 3, y: y + 3, width: boxWidth - 6, height: boxHeight - 6 };
    if (!isSharded) return placeServers(group.servers, box, places);
    boxes.set(group.number, box);
    const footer = shardRows(box) * (shardSize(box) + 2) + 4;
    const inner = { ...box, y: box.y + GROUP_TITLE, height: box.height - GROUP_TITLE - footer };
    placeServers(group.servers, inner, places);
  });
  return { places, boxes };
}

/** @param {Rectangle} box */
export const shardSize = (box) => clamp((box.width - 10) / 12 - 2, 16, SHARD_SIZE);

/** @param {Rectangle} box */
export const shardsPerRow = (box) =>
  Math.max(1, Math.floor((box.width - 9.9) / (shardSize(box) + 2)));

/** @param {Rectangle} box */
export const shardRows = (box) => Math.ceil(mainRun.shards.length / shardsPerRow(box));

/**
 * The number of columns that gives each group the most usable box.
 *
 * @param {number} count
 * @param {number} width
 * @param {number} height
 */
function bestColumns(count, width, height) {
  /** @param {number} columns */
  const size = (columns) => Math.min(width / columns / 1.15, height / Math.ceil(count / columns));
  let best = 1;
  for (let columns = 2; columns <= count; columns++) if (size(columns) > size(best)) best = columns;
  return best;
}

/**
 * Returns the width that the clients take. If they do not all fit, the most recent callers do.
 *
 * @param {Client[]} clients
 * @param {Circles} places
 * @param {number} top
 * @param {number} height
 */
function placeClients(clients, places, top, height) {
  const perColumn = Math.max(1, Math.floor((height - top) / (CLIENT_HEIGHT + 5)));
  const recent = clients
    .toSorted((a, b) => (b.call?.fromMicros ?? 0) - (a.call?.fromMicros ?? 0))
    .slice(0, 2 * perColumn);
  const placed = clients.filter((client) => recent.includes(client));
  const columns = Math.ceil(placed.length / perColumn);
  const rows = Math.ceil(placed.length / columns);
  const gap = Math.min(70, (height - top) / rows);
  placed.forEach(({ name }, i) => {
    const x = 8 + CLIENT_WIDTH / 2 + Math.floor(i / rows) * (CLIENT_WIDTH + 6);
    const y = (top + height) / 2 + ((i % rows) - (rows - 1) / 2) * gap;
    places.set(name, { x, y, r: CLIENT_WIDTH / 2 });
  });
  return columns === 0 ? 0 : columns * (CLIENT_WIDTH + 6) + 14;
}

/**
 * Returns the height that is left above the clients.
 *
 * @param {Client[]} clients
 * @param {Circles} places
 * @param {number} width
 * @param {number} height
 */
function placeClientsBelow(clients, places, width, height) {
  const gap = Math.min(110, width / clients.length);
  clients.forEach(({ name }, i) => {
    const x = width / 2 + (i - (clients.length - 1) / 2) * gap;
    places.set(name, { x, y: height - CLIENT_HEIGHT, r: CLIENT_HEIGHT / 2 });
  });
  return height - 3 * CLIENT_HEIGHT;
}

/**
 * Spreads servers clockwise from the top over an ellipse that fills the box.
 *
 * @param {Server[]} servers
 * @param {Rectangle} box
 * @param {Circles} places
 */
function placeServers(servers, box, places) {
  const count = servers.length;
  const angles = servers.map((_, i) => (2 * Math.PI * i) / count - (count === 2 ? Math.PI / 2 : 0));
  const [xs, ys] = [angles.map(Math.sin), angles.map((angle) => -Math.cos(angle))];
  /** @param {number[]} values */
  const extent = (values) => Math.max(0.01, Math.max(...values) - Math.min(...values));
  const side = Math.min(box.width, box.height * (count <= 3 ? 1.25 : 1.1));
  // Servers take a larger share of a small box, to keep their text readable.
  const readable = Math.min(36, side / Math.max(5.3, 1.5 * count));
  const r = clamp(Math.max(readable, side / Math.max(6.6, 2.7 + count)), 12, MAX_RADIUS);
  const margin = 2 * r + (r > 34 ? 22 : 10);
  const fitX = (box.width - margin) / extent(xs);
  const fitY = (box.height - margin) / extent(ys);
  const rx = Math.min(fitX, fitY * (count <= 3 ? 1.7 : 1.3), 4.4 * r);
  const ry = Math.min(fitY, rx * 1.1);
  const middle = (Math.max(...ys) + Math.min(...ys)) / 2;
  servers.forEach(({ name }, i) => {
    const x = box.x + box.width / 2 + xs[i] * rx;
    const y = box.y + box.height / 2 + (ys[i] - middle) * ry;
    places.set(name, { x, y, r, angle: angles[i] });
  });
}
