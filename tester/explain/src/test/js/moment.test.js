import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  callAt,
  canReach,
  lastPosition,
  serverFacts,
  serversAt,
} from '../../main/resources/labkit/viewer/page/data/moment.js';
import { setMainRun } from '../../main/resources/labkit/viewer/page/data/run.js';

const LEADER = {
  event: 4,
  atMicros: 50,
  role: 'LEADER',
  term: 2,
  vote: 0,
  snapshot: 0,
  log: 1,
  commit: 3,
  applied: 2,
};

setMainRun({
  groups: [],
  operations: [{ fromMicros: 10, fromEvent: 1, toMicros: 20, toEvent: 3 }],
  cluster: {
    servers: [{ number: 0, hasLog: true, states: [LEADER] }],
    logs: { 0: [1, 2, 1, -1], 1: [3, 4, 2, 0] },
    partitions: [],
    steps: [],
    areLogsReadable: true,
  },
});

test('events order the changes within one microsecond', () => {
  const changes = [1, 2, 3].map((event) => ({ atMicros: 7, event }));
  assert.equal(lastPosition(changes, { micros: 6, event: Infinity }), -1);
  assert.equal(lastPosition(changes, { micros: 7, event: 2 }), 1);
  assert.equal(lastPosition(changes, { micros: 7, event: Infinity }), 2);
});

test('a call is pending from its first event until its last', () => {
  assert.equal(callAt(0, { micros: 10, event: 0 }), null);
  assert.equal(callAt(0, { micros: 20, event: 2 }).isPending, true);
  assert.equal(callAt(0, { micros: 20, event: 3 }).isPending, false);
});

test("a server's log is assembled from the segments that it shares", () => {
  assert.equal(serversAt({ micros: 49, event: Infinity })[0].hasStarted, false);
  assert.deepEqual(Object.fromEntries(serverFacts(serversAt({ micros: 50, event: Infinity })[0])), {
    'voted for': 'S0',
    log: '1–2 t1, 3–4 t2',
    committed: '3',
    applied: '2',
  });
});

test('servers reach each other only if both are up and on one side', () => {
  const [a, b, c] = [0, 1, 2].map((number) => ({ number, role: 'FOLLOWER' }));
  const split = { sides: [[0, 1], [2]] };
  assert.deepEqual(
    [b, c, { ...b, role: 'DOWN' }].map((it) => canReach(split, a, it)),
    [true, false, false],
  );
  assert.ok(canReach({ sides: [] }, a, c));
});
