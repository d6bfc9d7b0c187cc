import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  abbreviated,
  at,
  beginning,
  long,
  oneLine,
  pretty,
} from '../../main/resources/labkit/viewer/page/lib/text.js';

test('oneLine shows the characters that would break or reverse a line', () => {
  assert.equal(oneLine('a\nb\tc\u0000d\u202ee'), 'a⏎b⇥c␀d\ufffde');
});

test('beginning never cuts a surrogate pair in two', () => {
  assert.equal(beginning('ab😀', 3), 'ab…');
  assert.equal(beginning('ab😀', 4), 'ab😀');
});

test('a time has just enough decimals for its step', () => {
  assert.deepEqual(
    [1, 1000, 1e6].map((step) => at(1_234_567, step)),
    ['1.234567 s', '1.235 s', '1 s'],
  );
});

test('a duration has the largest unit that fits', () => {
  assert.deepEqual([999, 1500, 250_000, 2e6].map(long), ['999 µs', '1.50 ms', '250 ms', '2.00 s']);
});

test('pretty leaves truncated JSON as it is', () => {
  assert.equal(pretty('{"a":1}'), '{\n "a": 1\n}');
  assert.equal(pretty('{"a":'), '{"a":');
});

test('an abbreviation drops punctuation first, and keeps the end', () => {
  assert.equal(abbreviated('{"k":"v"}', 5), 'k:v');
  assert.equal(abbreviated('command-000017', 8), 'com…017');
});
