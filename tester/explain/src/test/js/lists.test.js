import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  begunAt,
  firstAtLeast,
  following,
  lastBegun,
  placesOf,
} from '../../main/resources/labkit/viewer/page/lib/lists.js';

test('firstAtLeast agrees with a linear search', () => {
  const values = [1, 3, 3, 3, 7, 9];
  for (let length = 0; length <= values.length; length++) {
    for (let wanted = 0; wanted <= 10; wanted++) {
      const smaller = values.slice(0, length).filter((it) => it < wanted);
      assert.equal(
        firstAtLeast(length, (i) => values[i], wanted),
        smaller.length,
      );
    }
  }
});

test('an item has begun at its own time, and the last of several wins', () => {
  const phases = [10, 20, 20].map((atMicros) => ({ atMicros }));
  assert.deepEqual(
    [9, 10, 19, 20].map((it) => lastBegun(phases, it)),
    [0, 0, 0, 2],
  );
  assert.equal(begunAt(phases, 9), undefined);
  assert.equal(begunAt(phases, 20), phases[2]);
  assert.equal(begunAt([], 20), undefined);
});

test('following wraps around, and enters a ring from either end', () => {
  const ring = ['a', 'b', 'c'];
  assert.deepEqual(
    [-1, 0, 2].map((it) => following(it, 1, ring)),
    [0, 1, 0],
  );
  assert.deepEqual(
    [-1, 0, 2].map((it) => following(it, -1, ring)),
    [2, 2, 1],
  );
});

test('placesOf returns positions rather than items', () => {
  assert.deepEqual(
    placesOf([5, 6, 7], (it) => it !== 6),
    [0, 2],
  );
});
