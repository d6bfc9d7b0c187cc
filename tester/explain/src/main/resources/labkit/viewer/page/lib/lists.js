// Searches and sums up lists.

/** The places of such elements in a list. */
export const placesOf = (list, isSuch) => [...list.keys()].filter((i) => isSuch(list[i], i));

/** Binary search for the first place whose value is at least this. Values must be sorted. */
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

/** The place of the last item that has begun by then; 0 if none has. */
export function lastBegun(list, micros) {
  return Math.max(0, firstAtLeast(list.length, (i) => list[i].atMicros, micros + 1e-9) - 1);
}

/** The last item that has begun by then; undefined if none has. */
export function begunAt(list, micros) {
  const one = list[lastBegun(list, micros)];
  return one?.atMicros <= micros ? one : undefined;
}

export const sum = (numbers) => numbers.reduce((total, number) => total + number, 0);

/** The next or previous place in a ring; from -1, the first or the last one. */
export const following = (place, by, { length }) =>
  place < 0 && by < 0 ? length - 1 : (place + by + length) % length;
