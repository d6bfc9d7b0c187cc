// The list of steps, the caption, and the slider.

import { clamp, classes, element, html, patch, reveal, setAria } from '../lib/dom.js';
import { at, oneLine } from '../lib/text.js';
import { isScript, mainRun } from '../data/run.js';
import { momentOfStep, steps } from '../data/steps.js';
import { playback } from '../state/cursor.js';
import { currentStep, stepPosition } from '../state/navigation.js';
import { cursor } from '../state/place.js';

const LISTED_STEPS = 120;

/** The position of the first step in the list, which shows only part of a long run. */
let listStart = 0;

export function rewindStepList() {
  listStart = 0;
}

export function drawTransport() {
  const position = stepPosition();
  Object.assign(element('scrubber'), { max: Math.max(0, steps.length - 1), value: position });
  element('scrubber').setAttribute('aria-valuetext', steps[currentStep()].text);
  element('play').textContent = playback ? 'Pause' : 'Play';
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

/**
 * @param {Step} step
 * @param {number} i
 * @param {number} current
 * @param {number} failed
 */
function stepItem(step, i, current, failed) {
  const scene = step.scene?.first === i ? step.scene : undefined;
  const look = classes(i > current && 'later', i === failed && 'failed');
  const attributes = {
    class: look,
    'data-step': i,
    'aria-current': i === current && 'step',
    tabindex: i === current ? 0 : -1,
  };
  return html(
    'li',
    { class: classes((scene || step.isAnswer) && 'scene') },
    scene && scene.caption !== '' && html('p', { title: scene.caption }, oneLine(scene.caption)),
    html(
      'button',
      attributes,
      !isScript() && html('small', {}, (step.atMicros / 1e6).toFixed(3)),
      html('span', {}, i === failed && '✗ ', step.text),
    ),
  );
}
