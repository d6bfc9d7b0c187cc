// The steps and scenes into which a run is divided.

import { lastOf } from '../lib/lists.js';
import { mainRun } from './run.js';

/**
 * The places where stepping stops; see ClusterData.Step. A script's steps also have a scene.
 *
 * @type {Step[]}
 */
export let steps = [];

/**
 * A script's scenes. `first` and `last` are positions in `steps`.
 *
 * @type {Scene[]}
 */
export let scenes = [];

/** The playground adds this line to let a request get under way. It is not a step of its own. */
const SETTLE = 'wait 0.001';

export function indexSteps() {
  const { script } = mainRun.cluster;
  steps = [];
  scenes = [];
  for (const step of mainRun.cluster.steps) {
    const scene = script?.scenes.findLast(({ line }) => line <= step.line) ?? script?.scenes[0];
    const isNewScene = scene && scene.line !== scenes.at(-1)?.line;
    if (isNewScene) scenes.push({ ...scene, first: steps.length, last: steps.length });
    if (step.text === SETTLE && !isNewScene && lastOf(steps).line > 0) {
      Object.assign(lastOf(steps), { event: step.event, atMicros: step.atMicros });
    } else steps.push({ ...step, scene: scenes.at(-1) });
    if (scene) lastOf(scenes).last = steps.length - 1;
  }
  if (script?.question.endsWith('?')) addQuestion(script.question);
  // The answer is a step of its own, so that a lecturer can hold it back.
  if (script?.answer && mainRun.verdict.result === 'PASSED') {
    const scene = { caption: script.answer, last: steps.length - 1 };
    steps.push({ ...lastOf(steps), line: Infinity, text: 'answer', scene, isAnswer: true });
  }
}

/**
 * The question comes before anything has happened, so that the audience can think about it.
 *
 * @param {string} question
 */
function addQuestion(question) {
  const step = { ...steps[0], line: 0, text: 'question', scene: { caption: question } };
  if (steps[0].line === 0) {
    steps[0] = { ...step, isQuestion: true };
    scenes[0].first++;
    return;
  }
  steps.unshift({ ...step, isQuestion: true });
  for (const scene of scenes) {
    scene.first++;
    scene.last++;
  }
}

/** The position of the step at which the run ends. */
export const finalStep = () => steps.findLastIndex(({ isAnswer }) => !isAnswer);

/** @param {Change} change */
export const momentOfStep = ({ atMicros, event }) => ({ micros: atMicros, event });
