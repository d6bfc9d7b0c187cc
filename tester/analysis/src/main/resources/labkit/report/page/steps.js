// Stepping: the list of steps, the caption, and the slider.

/** The places where stepping stops; see ClusterData.Step. A script's steps also have a scene. */
let steps = [];

/** A script's scenes: {caption, first, last}, with positions in `steps`. */
let scenes = [];

/** The playground adds this line to let a request get under way. It is not a step of its own. */
const SETTLE = 'wait 0.001';

const LISTED_STEPS = 120;

/** The position of the first step in the list, which shows only part of a long run. */
let listStart = 0;

const isScript = () => mainRun.cluster.script !== undefined;

function indexSteps() {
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
  // The answer is a step of its own, so that a lecturer can hold it back.
  if (script?.answer && mainRun.verdict.result === 'PASSED') {
    const scene = { caption: script.answer, last: steps.length - 1 };
    steps.push({ ...steps.at(-1), line: Infinity, text: 'answer', scene, isAnswer: true });
  }
}

/** The position of the step at which the run ends. */
const finalStep = () => steps.findLastIndex(({ isAnswer }) => !isAnswer);

const momentOfStep = ({ atMicros, event }) => ({ micros: atMicros, event });

/** Where a moment lies among the steps. Between two steps, this is a fraction. */
function stepPosition(moment = cursor) {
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
const currentStep = (moment = cursor) =>
  (isScript() ? Math.ceil : Math.floor)(stepPosition(moment));

function goToStep(position) {
  const step = clamp(position, 0, steps.length - 1);
  stopPlaying();
  setCursor(steps[step].atMicros, steps[step].event, step);
  followCursor();
  announce(`${stepCaption(step)}\n${statesInWords()}`);
}

const stepBy = (by) => goToStep((by > 0 ? Math.floor : Math.ceil)(stepPosition()) + by);

/** Goes to the end of the next or previous scene. A test has no scenes, so it skips ten steps. */
function sceneBy(by) {
  const here = stepPosition();
  if (!isScript()) goToStep(Math.round(here) + 10 * by);
  else if (by > 0) goToStep(scenes.find(({ last }) => last > here)?.last ?? steps.length);
  else goToStep(scenes.findLast(({ last }) => last < here)?.last ?? 0);
}

function goToProblem() {
  const { problem } = mainRun.cluster;
  if (!problem) return;
  stopPlaying();
  setCursor(problem.atMicros, problem.event);
  followCursor();
}

function scrubTo(position) {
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

function drawTransport() {
  const position = stepPosition();
  Object.assign(element('scrubber'), { max: Math.max(0, steps.length - 1), value: position });
  element('scrubber').setAttribute('aria-valuetext', steps[currentStep()].text);
  element('clock').textContent = at(cursor.micros, 1000);
  element('previous-step').setAttribute('aria-disabled', position === 0);
  element('next-step').setAttribute('aria-disabled', position === steps.length - 1);
}

function drawCaption() {
  const { scene, text, isAnswer } = steps[currentStep()];
  element('caption').hidden = !isScript();
  patch(
    element('caption'),
    html(
      'span',
      {},
      isAnswer && html('b', {}, 'Answer: '),
      scene?.caption ? oneLine(scene.caption) : null,
    ),
    !isAnswer && html('code', {}, text),
  );
  element('caption').classList.toggle('long', element('caption').textContent.length > 190);
}

/** The step during which the run went wrong; -1 if it did not. */
function failedStep() {
  const { problem } = mainRun.cluster;
  if (problem) return currentStep(momentOfStep(problem));
  return mainRun.verdict.result === 'FAILED' ? steps.length - 1 : -1;
}

function drawSteps() {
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
  const button = list.querySelector('[aria-current]');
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
