import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  nextValue,
  questionOf,
  scriptUntil,
  withAction,
  withActionAt,
  withMoreTime,
  withServers,
} from '../../main/resources/labkit/command/page/edit.js';

const SCRIPT = 'servers 3\nelect S0\nwait 1 # settle\ncrash S0\n';

/** When each line of SCRIPT ran. */
const STEPS = [
  { line: 1, text: 'servers 3', startMicros: 0, atMicros: 0, event: 1, isSetting: true },
  { line: 2, text: 'elect S0', startMicros: 0, atMicros: 100_000, event: 2 },
  { line: 3, text: 'wait 1', startMicros: 100_000, atMicros: 1_100_000, event: 3 },
  { line: 4, text: 'crash S0', startMicros: 1_100_000, atMicros: 1_100_000, event: 4 },
];

const until = (micros, event = Infinity, failedLine = undefined) =>
  scriptUntil(SCRIPT, STEPS, { micros, event }, failedLine);

test('an action goes after the last line that is not empty', () => {
  assert.equal(withAction('heal\r\n\n  \n', 'crash S0'), 'heal\ncrash S0\n');
  assert.equal(withAction('', 'heal'), 'heal\n');
});

test('a fork shortens a wait, and keeps any other line whole', () => {
  assert.equal(until(400_000), 'servers 3\nelect S0\nwait 0.3 # settle\n');
  assert.equal(until(50_000), 'servers 3\nelect S0\n');
  assert.equal(until(1_100_000), SCRIPT);
});

test('a fork keeps the settings, and drops a line that failed', () => {
  assert.equal(until(0, 0), 'servers 3\n');
  assert.equal(until(1_100_000, Infinity, 4), 'servers 3\nelect S0\nwait 1 # settle\n');
});

test('an action in the middle of a wait splits it without changing its length', () => {
  assert.equal(
    withActionAt(SCRIPT, 'heal', 350_100, STEPS),
    'servers 3\nelect S0\nwait 0.25 # settle\nheal\nwait 0.75\ncrash S0\n',
  );
  assert.equal(withActionAt(SCRIPT, 'heal', 50_000, STEPS), SCRIPT.replace('elect', 'heal\nelect'));
  assert.equal(withActionAt(SCRIPT, 'heal', 0, []), SCRIPT + 'heal\n');
});

test('Play extends its own wait, and leaves the answer last', () => {
  const first = withMoreTime('heal\n# The answer\n', 0.1);
  assert.deepEqual(first, { text: 'heal\nwait 0.1 # Play\n# The answer\n', isNewLine: true });
  assert.deepEqual(withMoreTime(first.text, 0.2), {
    text: 'heal\nwait 0.3 # Play\n# The answer\n',
    isNewLine: false,
  });
});

test('the number of servers is replaced, or else added after the question and the format', () => {
  assert.equal(withServers('servers 3 # few\n', '5'), 'servers 5 # few\n');
  assert.equal(withServers('# Why?\nformat 1\nheal\n', '5'), '# Why?\nformat 1\nservers 5\nheal\n');
});

test('the question is the opening comment', () => {
  assert.equal(questionOf('# Who\n#wins?\nheal\n# S1\n'), 'Who wins?');
});

test('a new value differs from all that the script has', () => {
  assert.deepEqual(['', 'submit S0 x9\nput C0 box12 x10 0'].map(nextValue), ['x1', 'x11']);
});
