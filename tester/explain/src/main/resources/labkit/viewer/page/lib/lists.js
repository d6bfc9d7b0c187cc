// Searches and sums up lists.

/**
 * The places of such elements in a list.
 *
 * @template T
 * @param {T[]} list
 * @param {(one: T, place: number) => unknown} isSuch
 */
export const placesOf = (list, isSuch) => [...list.keys()].filter((i) => isSuch(list[i], i));

/**
 * Binary search for the first place whose value is at least this. Values must be sorted.
 *
 * @param {number} length
 * @param {(place: number) => number} valueAt
 * @param {number} value
 */
export function firstAtLeast(length, valueAt, value) {
  let low = 0;
  let high = length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (valueAt(middle) < value) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * The place of the last item that has begun by then; 0 if none has.
 *
 * @param {Timed[]} list
 * @param {number} micros
 */
export function lastBegun(list, micros) {
  return Math.max(0, firstAtLeast(list.length, (i) => list[i].atMicros, micros + 1e-9) - 1);
}

/**
 * The last item that has begun by then; undefined if none has.
 *
 * @template {Timed} T
 * @param {T[]} list
 * @param {number} micros
 */
export function begunAt(list, micros) {
  const one = list[lastBegun(list, micros)];
  return one && one.atMicros <= micros ? one : undefined;
}

/**
 * The last item of a list that is known to have one.
 *
 * @template T
 * @param {T[]} list
 */
export const lastOf = (list) => list[list.length - 1];

/** @param {number[]} numbers */
export const sum = (numbers) => numbers.reduce((total, number) => total + number, 0);

/**
 * The next or previous place in a ring; from -1, the first or the last one.
 *
 * @param {number} place
 * @param {number} by
 * @param {unknown[]} ring
 */
export const following = (place, by, { length }) =>
  place < 0 && by < 0 ? length - 1 : (place + by + length) % length;
