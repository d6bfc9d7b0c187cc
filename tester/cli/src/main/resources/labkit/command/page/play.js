// The playground: each action changes the script, which then runs again on the user's code. The
// viewer, `page`, draws the result.

import { act, fillActions, startActions } from './actions.js';
import { addStoredDrafts, drafts, openFile, restoreSession, unsent } from './drafts.js';
import { withActionAt } from './edit.js';
import { element, setAria } from './elements.js';
import { fillMenu, keepEditor, menuEntries, setOpenFile, withoutExtension } from './files.js';
import { openScript, opening, restoreHistory, showHistory, startWith } from './history.js';
import { isRunning, redo, run, showEdit, shown, undo, withdrawRun } from './run.js';
import { ask, fetchLesson, lesson, newScript } from './server.js';

const RECONNECT_MILLIS = 2000;

/** Runs the script again whenever the solution has changed, or a lost connection is back. */
async function followSolution() {
  let known = shown.version;
  while (true) {
    const version = await ask('solution?' + known);
    if (version === null) {
      known = 0;
      withdrawRun();
      await new Promise((resolve) => setTimeout(resolve, RECONNECT_MILLIS));
    } else if (version !== known) {
      known = version;
      await fillLesson();
      await run('same step');
    }
  }
}

/** Fills in what depends on the lab: its scripts, its syntax and its actions. */
async function fillLesson() {
  if (!(await fetchLesson())) return;
  document.title = 'Playground: ' + lesson.lab;
  fillMenu();
  fillActions();
  element('forms').replaceChildren();
  for (const texts of Object.entries(lesson.forms)) {
    const row = element('forms').insertRow();
    for (const text of texts) row.insertCell().textContent = text;
  }
}

// ---- The editor

async function save() {
  const typed = withoutExtension(element('name').value.trim());
  const isOpen = openFile.name !== '' && typed === withoutExtension(openFile.name);
  const name = isOpen ? openFile.name : typed + '.play';
  const request = {
    method: 'POST',
    headers: { 'If-Match': isOpen ? openFile.etag : '""' },
    body: element('script').value,
  };
  const saving = opening;
  element('saved').textContent = '';
  const answer = await ask('save?' + encodeURIComponent(name), request, (response) => {
    const etag = response.headers.get('ETag');
    if (etag && opening === saving) Object.assign(openFile, { name, etag });
    return response.json();
  });
  element('saved').textContent = answer ?? 'Not saved.';
  keepEditor();
  if (answer !== null) await fillLesson();
}

function showEditor(isOn) {
  document.body.classList.toggle('editing', isOn);
  element('editor').hidden = !isOn;
  setAria(element('show-editor'), 'pressed', isOn);
  setAria(element('show-steps'), 'pressed', !isOn);
  if (isOn) element('script').focus();
  page.redraw();
}

/** Moves the time cursor to the line that the user clicked in the editor. */
function showLine() {
  const { value, selectionStart, selectionEnd } = element('script');
  if (selectionStart !== selectionEnd || value !== shown.text) return;
  const line = value.slice(0, selectionStart).split('\n').length;
  page.goToStep(page.steps.findLastIndex((step) => step.line <= line));
}

function onKey(event) {
  const key = event.key.toLowerCase();
  const isCommand = event.ctrlKey || event.metaKey;
  const isTyping = event.target.matches(
    'textarea, select, input:not([type="range"], [type="checkbox"])',
  );
  let command;
  if (isCommand && key === 'enter') command = run;
  else if (key === 'escape' && event.target === element('script'))
    command = () => element('run-now').focus();
  else if (isTyping || event.altKey || document.querySelector('dialog[open]')) return;
  else if (isCommand && key === 'z') command = event.shiftKey ? redo : undo;
  else if (isCommand && key === 'y') command = redo;
  else if (!isCommand && key === 'e') command = () => showEditor(element('editor').hidden);
  else return;
  event.preventDefault();
  command();
}

function startControls() {
  document.body.classList.add('playground');
  element('test').after(element('scripts'));
  element('sidebar').prepend(element('sidebar-tools'));
  element('sidebar').append(element('editor'), element('output'));
  element('caption').before(element('error'));
  element('transport').before(element('actions'));
  element('cluster-keys').append(element('playground-keys'));
  const buttons = {
    'run-now': () => run(),
    'show-steps': () => showEditor(false),
    'show-editor': () => showEditor(true),
    'show-syntax': () => element('syntax').showModal(),
    undo,
    redo,
    save,
    script: showLine,
  };
  for (const [id, command] of Object.entries(buttons)) element(id).onclick = command;
  element('scripts').onchange = () => {
    const chosen = menuEntries().find(({ value }) => value === element('scripts').value);
    openScript(chosen?.text ?? newScript(), chosen?.value);
    element('script').scrollTop = 0;
    run('question');
  };
  element('script').oninput = () => {
    keepEditor();
    showHistory();
    showEdit();
  };
  element('script').onscroll = () => {
    element('line-numbers').scrollTop = element('script').scrollTop;
  };
  element('name').oninput = keepEditor;
  addEventListener('pagehide', keepEditor);
  addEventListener('keydown', onKey);
}

async function start() {
  // This comes before the first await, so that nothing typed while the page loads is replaced.
  const session = restoreSession();
  if (session && element('script').value === '') {
    restoreHistory();
    startWith(session.text);
    element('name').value = session.name;
  }
  startControls();
  startActions();
  addStoredDrafts((await ask('drafts')) ?? []);
  await fillLesson();
  const isFresh = element('script').value === '';
  if (isFresh) {
    // The file may have been saved since the command started.
    const first = lesson.scripts.find(({ name }) => name === lesson.first?.name) ?? lesson.first;
    startWith(first?.text ?? newScript());
    setOpenFile(first?.name);
  }
  await run(isFresh ? 'question' : 'end');
  followSolution();
}

/** For tests and benchmarks. */
window.play = {
  get shown() {
    return shown;
  },
  get isRunning() {
    return isRunning;
  },
  drafts,
  unsent,
  run,
  act,
  save,
  withActionAt,
};

start();
