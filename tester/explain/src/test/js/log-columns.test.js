import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  logCells,
  logColumns,
  termsText,
} from '../../main/resources/labkit/viewer/page/data/log-columns.js';

/** A server whose log follows a snapshot, and has these runs of [last index, term]. */
function server({ snapshot = 0, commit = 0 }, ...runs) {
  const log = runs.map(([last, term], i) => ({
    first: (runs[i - 1]?.[0] ?? snapshot) + 1,
    last,
    term,
  }));
  return { snapshot, base: snapshot, commit, log, last: log.at(-1)?.last ?? snapshot };
}

const DIVERGED = [
  server({ commit: 300 }, [499, 1], [1000, 3]),
  server({ snapshot: 100, commit: 200 }, [499, 1], [700, 2]),
];

const isAlone = (columns, index) => columns.some((it) => it.first === index && it.last === index);

test('the columns cover every index once, in any amount of room', () => {
  for (let room = 1; room <= 30; room++) {
    const columns = logColumns(DIVERGED, room, [42]);
    assert.ok(columns.length <= room);
    assert.deepEqual(
      [...columns.map((it) => it.first), 1001],
      [1, ...columns.map((it) => it.last + 1)],
    );
  }
});

test('a highlighted index gets a column first, and then the first conflict does', () => {
  const narrow = logColumns(DIVERGED, 3, [42]);
  assert.deepEqual([isAlone(narrow, 42), isAlone(narrow, 500)], [true, false]);
  assert.ok(isAlone(logColumns(DIVERGED, 5, [42]), 500));
});

test('a snapshot is one cell, however many columns it covers', () => {
  const columns = [1, 2, 3, 4, 5].map((it) => ({ first: it, last: it }));
  const cells = logCells(server({ snapshot: 2, commit: 3 }, [4, 7]), columns);
  assert.deepEqual(
    cells.map(({ kind, span, isCommitted }) => [kind, span, isCommitted]),
    [
      ['snapshot', 2, undefined],
      ['entries', 1, true],
      ['entries', 1, false],
      ['none', 1, undefined],
    ],
  );
});

test('a range shows the terms at both ends, and marks an unknown one', () => {
  const [cell] = logCells(server({}, [2, 0], [4, 1], [9, 5]), [{ first: 1, last: 9 }]);
  assert.equal(termsText(cell.terms), '?…5');
});
