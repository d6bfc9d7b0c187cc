// Runs the script on the user's code, and hands the result to the viewer.

import { element, required, setAria } from './elements.js';
import { keepEditor } from './files.js';
import { commitTyping, keepHistory, travel } from './history.js';
import { ask, showError } from './server.js';

/**
 * The run on display: its data, its script, why it failed, and the version of the solution.
 *
 * @type {{data: PageData | null, text: string, version: number}}
 */
export let shown = { data: null, text: '', version: 0 };

/** The number of the latest request for a run. Replies to earlier ones are ignored. */
let latest = 0;
export let isRunning = false;

/** Whether the latest attempt to run the script got no result, so that `shown` is an older run. */
let isWithdrawn = false;

/**
 * Where a run that got no result would have put the cursor. The next one does so instead.
 *
 * @type {'question' | undefined}
 */
let postponedPlace;

/** The editor's text when `showEdit` last saw it. */
let editedText = '';

/** For the actions that only a run on display offers. */
export const shownRun = () => required(shown.data);

export const isInPast = () => shown.data !== null && !page.cursor.isAtEnd;

/**
 * Runs the script, and shows its end. A problem that the last run did not have is shown instead.
 *
 * @param {'end' | 'question' | 'same step' | 'same time'} place where to put the cursor
 */
export async function run(place = 'end') {
  const number = ++latest;
  const text = element('script').value;
  if (place !== 'same step') postponedPlace = place === 'question' ? place : undefined;
  commitTyping();
  keepHistory();
  keepEditor();
  fillCounts(text);
  setRunning(true);
  showEdit();
  const answer = await ask('run', { method: 'POST', body: text });
  await page.ready;
  if (number !== latest) return;
  setRunning(false);
  if (answer === null) return withdrawRun();
  const { version, isReady, problem, printed, data } = answer;
  if (data) {
    showRun(data, postponedPlace ?? (place === 'same step' && text !== shown.text ? 'end' : place));
    postponedPlace = undefined;
  }
  shown = data ? { data, text, version } : { ...shown, version };
  isWithdrawn = !data;
  showEdit();
  // With no steps to list, the line that is wrong is the only thing to look at.
  if (isReady && shown.data === null) showEditor(true);
  showError(data ? '' : problem.join('\n')); // otherwise the viewer shows the failure
  element('output').hidden = printed.length === 0;
  element('printed').textContent = printed.join('\n');
}

/** @param {boolean} isOn */
export function showEditor(isOn) {
  document.body.classList.toggle('editing', isOn);
  element('editor').hidden = !isOn;
  setAria(element('show-editor'), 'pressed', isOn);
  setAria(element('show-steps'), 'pressed', !isOn);
  if (isOn) element('script').focus();
  page.redraw();
}

export function withdrawRun() {
  isWithdrawn = true;
  showEdit();
}

/** Updates what depends on the editor's text: its line numbers, and whether the verdict holds. */
export function showEdit() {
  const text = element('script').value;
  const numbers = text.split('\n').map((_, i) => i + 1);
  element('line-numbers').textContent = numbers.join('\n');
  element('line-numbers').scrollTop = element('script').scrollTop;
  if (text !== editedText) element('saved').textContent = '';
  editedText = text;
  // A run is usually quick, so the style sheet hides the old verdict only after a moment.
  if (!isRunning) page.showOutdated(isWithdrawn || text !== shown.text ? 'not run' : '');
}

/**
 * @param {PageData} data
 * @param {string} place
 */
function showRun(data, place) {
  const step = place === 'same step' && isInPast() ? Math.round(page.cursor.position) : null;
  const [before, now] = [shown.data, data].map((each) => JSON.stringify(each?.cluster.problem));
  data.run.replay = ''; // the script may not have been saved
  if (place === 'same time' && data.verdict.result === 'PASSED') return page.loadLonger(data);
  // After an action, the same operation is still worth following.
  const story = page.followed;
  const [was, is] = [shown.data, data].map((each) => each?.operations[story ?? -1]);
  page.selectedServers.clear();
  page.load(data);
  if (shown.data === null && location.hash !== '' && page.followAddress()) return; // after a reload
  if (place === 'question' && data.verdict.result === 'PASSED') return;
  if (page.followed === null && is && was?.fromMicros === is.fromMicros) page.follow(story);
  if (now === undefined || now === before) page.goToStep(step ?? page.finalStep());
}

/** @param {boolean} isOn */
function setRunning(isOn) {
  isRunning = isOn;
  document.body.classList.toggle('running', isOn);
}

/** @param {string} text */
function fillCounts(text) {
  element('count').value = /^\s*servers\s+(\d)/m.exec(text)?.[1] ?? '3';
  const groups = Number(/^\s*groups\s+(\d)/m.exec(text)?.[1] ?? 1);
  if (element('group').length === groups) return;
  const names = Array.from({ length: groups }, (_, i) => 'G' + (i + 1));
  element('group').replaceChildren(...names.map((name) => new Option(name)));
  element('group').value = names.at(-1) ?? '';
}

export const undo = () => travel(true) && run();
export const redo = () => travel(false) && run();
