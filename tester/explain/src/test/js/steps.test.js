import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setMainRun } from '../../main/resources/labkit/viewer/page/data/run.js';
import {
  finalStep,
  indexSteps,
  scenes,
  steps,
} from '../../main/resources/labkit/viewer/page/data/steps.js';

function play(result, script, ...texts) {
  const ran = texts.map((text, i) => ({ text, line: i + 1, event: i, atMicros: 10 * i }));
  setMainRun({ verdict: { result }, cluster: { script, steps: ran } });
  indexSteps();
  return steps.map(({ text }) => text);
}

const LESSON = {
  question: 'Who wins?',
  scenes: [
    { line: 1, caption: 'Start' },
    { line: 3, caption: 'Crash' },
  ],
  answer: 'S1 does.',
};

test('a lesson that passes gets a step for its question and one for its answer', () => {
  const lines = ['elect S0', 'submit S0 x', 'crash S0'];
  assert.deepEqual(play('PASSED', LESSON, ...lines), ['question', ...lines, 'answer']);
  assert.deepEqual(
    scenes.map(({ first, last }) => [first, last]),
    [
      [1, 2],
      [3, 3],
    ],
  );
  assert.equal(finalStep(), 3);
});

test('a run that fails does not claim the answer', () => {
  assert.deepEqual(play('FAILED', LESSON, 'elect S0'), ['question', 'elect S0']);
});

test('the wait that lets a request start belongs to the step before it', () => {
  assert.deepEqual(play('PASSED', undefined, 'put C0 k v 0', 'wait 0.001'), ['put C0 k v 0']);
  assert.equal(steps[0].atMicros, 10);
});
