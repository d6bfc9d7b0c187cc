// Finds room in the cluster diagram for messages and arrows, so that nothing covers anything else.

import { shape, short } from '../../lib/dom.js';
import { placeName } from '../../data/names.js';
import { mainRun } from '../../data/run.js';
import { playback } from '../../state/cursor.js';
import { cursor } from '../../state/place.js';
import { problemMessages } from '../../state/progress.js';

const RECENT_MICROS = 150_000;

/**
 * A point on the way between the edges of two parties, a little to the right of their link.
 *
 * @param {Circle} from
 * @param {Circle} to
 * @param {number} progress
 * @param {number} offset
 */
function along(from, to, progress, offset) {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const [dx, dy] = [(to.x - from.x) / length, (to.y - from.y) / length];
  const [start, end] = [from.r + 12, length - to.r - 14];
  const distance = start + (end - start) * progress;
  return {
    x: from.x + dx * distance - dy * offset,
    y: from.y + dy * distance + dx * offset,
    degrees: (Math.atan2(dy, dx) * 180) / Math.PI,
  };
}

/** @param {Point} point */
export const placedAt = ({ x, y }) => `translate(${short(x)} ${short(y)})`;

/**
 * The circle that a party covers, with its halo.
 *
 * @param {Circle} place
 */
export const outline = (place) => ({ ...place, r: place.r + 7 });

/**
 * How far a point is from the nearest of these circles; negative if it is inside one.
 *
 * @param {Point} point
 * @param {Circle[]} circles
 */
const clearance = ({ x, y }, circles) =>
  Math.min(...circles.map((it) => Math.hypot(it.x - x, it.y - y) - it.r));

/**
 * The free spot nearest to where a message is. It is added to `taken`.
 *
 * @param {Circle} from
 * @param {Circle} to
 * @param {number} progress
 * @param {number} r
 * @param {Circle[]} taken
 */
export function freeSpot(from, to, progress, r, taken) {
  const exact = along(from, to, progress, 6);
  // A moving message must not jump around.
  if (playback) return exact;
  /** @param {Point} point */
  const distance = ({ x, y }) => Math.hypot(x - exact.x, y - exact.y);
  const spots = [6, 18, -8, 30, -20, 44, -34].flatMap((offset) =>
    [progress, 0, 0.1, 0.2, 0.35, 0.5, 0.65, 0.8, 0.9, 1].map((it) => along(from, to, it, offset)),
  );
  spots.sort((a, b) => distance(a) - distance(b));
  const spot = spots.find((it) => clearance(it, taken) >= r + 2) ?? exact;
  taken.push({ ...spot, r: r + 6 });
  return spot;
}

/**
 * A curve between two parties that bends just enough to miss the others.
 *
 * @param {Circle} from
 * @param {Circle} to
 * @param {Circle[]} others
 */
function route(from, to, others) {
  const curves = [0, 50, -50, 100, -100, 160, -160, 230, -230].map((bend) => {
    const control = { ...along(from, to, 0.5, 5 + bend), r: 0 };
    const [tail, head] = [along(from, control, 0, 0), along(control, to, 1, 0)];
    /** @param {number} t */
    const point = (t) => {
      /** @param {'x' | 'y'} axis */
      const mix = (axis) =>
        (1 - t) ** 2 * tail[axis] + 2 * t * (1 - t) * control[axis] + t ** 2 * head[axis];
      return { x: mix('x'), y: mix('y') };
    };
    const points = Array.from({ length: 11 }, (_, i) => point(i / 10));
    return { tail, control, head, room: Math.min(1, ...points.map((it) => clearance(it, others))) };
  });
  return curves.reduce((best, curve) => (curve.room > best.room ? curve : best));
}

/**
 * Arrows for the RPCs that led to the problem, unless they are old or still drawn as messages.
 *
 * @param {Circles} places
 * @param {MovingFlight[]} flights
 */
export function problemArrows(places, flights) {
  const { parties, from, to, endsMicros } = mainRun.messages;
  /** @param {number} i */
  const pair = (i) => `${from[i]} ${to[i]}`;
  const recent = problemMessages().filter((i) => cursor.micros - endsMicros[i] < RECENT_MICROS);
  const pairs = new Map(recent.map((i) => [pair(i), i]));
  for (const { index } of flights) if (recent.includes(index)) pairs.delete(pair(index));
  return [...pairs.values()].flatMap((i) => {
    const [a, b] = [from, to].map((side) => places.get(placeName(parties[side[i]])));
    const others = [...places.values()].filter((place) => place !== a && place !== b);
    return a && b && a !== b ? [route(a, b, others.map(outline))] : [];
  });
}

/** @param {ReturnType<typeof route>} curve */
export function arrowShape({ tail, control, head }) {
  /** @param {Point} point */
  const point = ({ x, y }) => `${short(x)} ${short(y)}`;
  const transform = `${placedAt(head)} rotate(${short(head.degrees)})`;
  return shape(
    'g',
    { class: 'cause' },
    shape('path', { class: 'shaft', d: `M${point(tail)}Q${point(control)} ${point(head)}` }),
    shape('path', { class: 'head', d: 'M5 0L-8 -6V6Z', transform }),
  );
}
