// Stepping: the list of steps, the caption, and the slider.

import { cursor, followCursor, setCursor } from './cursor.js';
import { clamp, classes, element, html, patch, reveal, setAria } from './dom.js';
import { lastPosition, mainRun, statesInWords } from './moment.js';
import { stopPlaying } from './playback.js';
import { announce, isHistory } from './shell.js';
import { follow } from './story.js';
import { at, oneLine, withoutEmpty } from './text.js';

/** The places where stepping stops; see ClusterData.Step. A script's steps also have a scene. */
export let steps = [];

/** A script's scenes: {caption, first, last}, with positions in `steps`. */
export let scenes = [];

/** The playground adds this line to let a request get under way. It is not a step of its own. */
const SETTLE = 'wait 0.001';

const LISTED_STEPS = 120;

/** The position of the first step in the list, which shows only part of a long run. */
let listStart = 0;

export const isScript = () => mainRun.cluster.script !== undefined;

export function indexSteps() {
  const { script } = mainRun.cluster;
  steps = [];
  scenes = [];
  listStart = 0;
  for (const step of mainRun.cluster.steps) {
    const scene = script?.scenes.findLast(({ line }) => line <= step.line) ?? script?.scenes[0];
    const isNewScene = scene && scene.line !== scenes.at(-1)?.line;
    if (isNewScene) scenes.push({ ...scene, first: steps.length });
    if (step.text === SETTLE && !isNewScene && steps.at(-1).line > 0) {
      Object.assign(steps.at(-1), { event: step.event, atMicros: step.atMicros });
    } else steps.push({ ...step, scene: scenes.at(-1) });
    if (scene) scenes.at(-1).last = steps.length - 1;
  }
  if (script?.question.endsWith('?')) addQuestion(script.question);
  // The answer is a step of its own, so that a lecturer can hold it back.
  if (script?.answer && mainRun.verdict.result === 'PASSED') {
    const scene = { caption: script.answer, last: steps.length - 1 };
    steps.push({ ...steps.at(-1), line: Infinity, text: 'answer', scene, isAnswer: true });
  }
}

/** The question comes before anything has happened, so that the audience can think about it. */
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

export const momentOfStep = ({ atMicros, event }) => ({ micros: atMicros, event });

/** Where a moment lies among the steps. Between two steps, this is a fraction. */
export function stepPosition(moment = cursor) {
  if (moment.step !== undefined) return moment.step;
  const i = Math.max(0, lastPosition(steps, moment));
  const [step, next] = [steps[i], steps[i + 1]];
  const isAtStep = moment.micros <= step.atMicros && [step.event, Infinity].includes(moment.event);
  if (isAtStep || !next) return i;
  return (
    i + clamp((moment.micros - step.atMicros) / (next.atMicros - step.atMicros || 1), 1e-3, 0.999)
  );
}

/** The script line that is running, or the last notable event of a test. */
export const currentStep = (moment = cursor) =>
  (isScript() ? Math.ceil : Math.floor)(stepPosition(moment));

export function goToStep(position) {
  const step = clamp(position, 0, steps.length - 1);
  stopPlaying();
  setCursor(steps[step].atMicros, steps[step].event, step);
  followCursor();
  announce(`${stepCaption(step)}\n${statesInWords()}`);
}

export const stepBy = (by) => goToStep((by > 0 ? Math.floor : Math.ceil)(stepPosition()) + by);

/** Goes to the end of the next or previous scene. A test has no scenes, so it skips ten steps. */
export function sceneBy(by) {
  const here = stepPosition();
  if (!isScript()) goToStep(Math.round(here) + 10 * by);
  else if (by > 0) goToStep(scenes.find(({ last }) => last > here)?.last ?? steps.length);
  else goToStep(scenes.findLast(({ last }) => last < here)?.last ?? 0);
}

export function goToProblem() {
  const { problem } = mainRun.cluster;
  if (!problem) return;
  stopPlaying();
  if (mainRun.service.guilty >= 0 && !isHistory()) follow(mainRun.service.guilty);
  setCursor(problem.atMicros, problem.event);
  followCursor();
}

export function scrubTo(position) {
  const i = Math.floor(position);
  if (Math.abs(position - Math.round(position)) < 0.04) return goToStep(Math.round(position));
  stopPlaying();
  const [from, to] = [steps[i].atMicros, steps[i + 1].atMicros];
  if (from === to) setCursor(from, steps[i].event, i);
  else setCursor(Math.round(from + (to - from) * (position - i)));
  followCursor();
}

const stepCaption = (i) => withoutEmpty([steps[i].scene?.caption ?? '', steps[i].text]).join(' ');

// ---- Drawing

export function drawTransport() {
  const position = stepPosition();
  Object.assign(element('scrubber'), { max: Math.max(0, steps.length - 1), value: position });
  element('scrubber').setAttribute('aria-valuetext', steps[currentStep()].text);
  element('clock').textContent = at(cursor.micros, 1000);
  setAria(element('previous-step'), 'disabled', position === 0);
  setAria(element('next-step'), 'disabled', position === steps.length - 1);
}

export function drawCaption() {
  const { scene, text, isAnswer, isQuestion } = steps[currentStep()];
  element('caption').hidden = !isScript();
  patch(
    element('caption'),
    html(
      'span',
      {},
      isQuestion && html('b', {}, 'Question: '),
      isAnswer && html('b', {}, 'Answer: '),
      scene?.caption ? oneLine(scene.caption) : null,
    ),
    !isAnswer && !isQuestion && html('code', {}, text),
  );
  element('caption').classList.toggle('long', element('caption').textContent.length > 190);
}

/** The step during which the run went wrong; -1 if it did not. */
function failedStep() {
  const { problem } = mainRun.cluster;
  if (problem) return currentStep(momentOfStep(problem));
  return mainRun.verdict.result === 'FAILED' ? steps.length - 1 : -1;
}

export function drawSteps() {
  const current = currentStep();
  if (current < listStart + 10 || current > listStart + LISTED_STEPS - 10) {
    listStart = clamp(current - LISTED_STEPS / 2, 0, Math.max(0, steps.length - LISTED_STEPS));
  }
  const list = element('steps');
  const hadFocus = list.contains(document.activeElement);
  const failed = failedStep();
  const listed = steps.slice(listStart, listStart + LISTED_STEPS);
  patch(
    list,
    listed.map((step, i) => stepItem(step, listStart + i, current, failed)),
  );
  const button = /** @type {HTMLElement} */ (list.querySelector('[aria-current]'));
  if (hadFocus) button.focus({ preventScroll: true });
  reveal(button, list);
}

function stepItem(step, i, current, failed) {
  const startsScene = step.scene?.first === i;
  const look = classes(i > current && 'later', i === failed && 'failed');
  const attributes = {
    class: look,
    'data-step': i,
    'aria-current': i === current && 'step',
    tabindex: i === current ? 0 : -1,
  };
  return html(
    'li',
    { class: classes((startsScene || step.isAnswer) && 'scene') },
    startsScene &&
      step.scene.caption !== '' &&
      html('p', { title: step.scene.caption }, oneLine(step.scene.caption)),
    html(
      'button',
      attributes,
      !isScript() && html('small', {}, (step.atMicros / 1e6).toFixed(3)),
      html('span', {}, i === failed && '✗ ', step.text),
    ),
  );
}
