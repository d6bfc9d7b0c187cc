// The playground: each action changes the script, which then runs again on the user's code. The
// viewer, `page`, draws the result.

import { act, fillActions, startActions } from './actions.js';
import {
  addStoredDrafts,
  drafts,
  openedFiles,
  openFile,
  opening,
  restoreSession,
  startDraft,
  unsent,
} from './drafts.js';
import { withActionAt } from './edit.js';
import { element, required } from './elements.js';
import {
  fileOnDisk,
  fillMenu,
  fillName,
  hasFileChanged,
  keepEditor,
  menuEntries,
  openName,
  withoutExtension,
} from './files.js';
import { changeScript, openScript, restoreHistory, showHistory, startWith } from './history.js';
import { isRunning, redo, run, showEdit, showEditor, shown, undo, withdrawRun } from './run.js';
import { ask, fetchLesson, lesson, newScript } from './server.js';

const RECONNECT_MILLIS = 2000;

/** Runs the script again whenever its file or the solution has changed, or a lost connection is back. */
async function followChanges() {
  let known = shown.version;
  while (true) {
    const versions = await ask(`changes?${known}-${lesson.version}`);
    if (versions === null) {
      known = 0;
      withdrawRun();
      await new Promise((resolve) => setTimeout(resolve, RECONNECT_MILLIS));
    } else if (versions.solution !== known || versions.scripts !== lesson.version) {
      await fillLesson();
      if (followFile() || versions.solution !== known) await run('same step');
      known = versions.solution;
    }
  }
}

/**
 * Takes over the open file's new text, unless that would replace unsaved changes. Returns whether
 * the editor's text has changed.
 */
function followFile() {
  if (!hasFileChanged()) return false;
  const { value } = element('script');
  const open = required(openFile());
  const file = fileOnDisk(open.name);
  const isFollowed = file !== null && [open.text, file.text].includes(value);
  if (isFollowed) {
    if (file.text !== value) changeScript(file.text, false);
    openedFiles[opening] = file;
  }
  // If the file is gone, the editor has the only copy.
  if (isFollowed || file === null) startDraft(file?.text ?? '');
  keepEditor();
  return element('script').value !== value;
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

/** @param {MenuEntry} entry */
function openEntry(entry) {
  openScript(entry);
  element('script').scrollTop = 0;
  run('question');
}

/** @param {string} value */
const menuEntry = (value) => menuEntries().find((it) => it.value === value) ?? menuEntries()[0];

/** @param {string} [replaced] the revision of a file that is in the way, if the user has agreed to replace it */
async function save(replaced = undefined) {
  const typed = withoutExtension(element('name').value.trim());
  const file = typed === openName() ? openFile() : null;
  const name = file?.name ?? typed + '.play';
  const [text, saving] = [element('script').value, opening];
  const headers = { 'If-Match': `"${replaced ?? file?.revision ?? ''}"` };
  element('saved').textContent = '';
  const request = { method: 'POST', headers, body: text };
  const answer = await ask(`save?${encodeURIComponent(name)}`, request);
  const { message = 'Not saved.', revision, oldText, conflict } = answer ?? {};
  if (revision) openedFiles[saving] = { name, revision, text };
  if (answer !== null) await fillLesson();
  if (oldText !== undefined) addStoredDrafts((await ask('drafts')) ?? []);
  keepEditor();
  if (opening !== saving) return;
  element('saved').textContent = message;
  if (conflict) offer('Replace that file', () => save(conflict));
  if (oldText !== undefined) offer('Restore the old text', () => restore(oldText));
}

/**
 * Adds a button to Save's message.
 *
 * @param {string} label
 * @param {() => void} onclick
 */
function offer(label, onclick) {
  const button = Object.assign(document.createElement('button'), { textContent: label, onclick });
  element('saved').append(button);
}

/**
 * Puts a file's old text back, in the editor and on disk.
 *
 * @param {string} text
 */
async function restore(text) {
  changeScript(text, true);
  await run('question');
  await save();
}

/** Moves the time cursor to the line that the user clicked in the editor. */
function showLine() {
  const { value, selectionStart, selectionEnd } = element('script');
  if (selectionStart !== selectionEnd || value !== shown.text) return;
  const line = value.slice(0, selectionStart).split('\n').length;
  page.goToStep(page.steps.findLastIndex((step) => step.line <= line));
}

/** @param {KeyboardEvent} event */
function onKey(event) {
  const key = event.key.toLowerCase();
  const isCommand = event.ctrlKey || event.metaKey;
  const isTyping = /** @type {Element} */ (event.target).matches(
    'textarea, select, input:not([type="range"], [type="checkbox"])',
  );
  let command;
  if (isCommand && key === 'enter') command = run;
  else if (key === 'escape' && event.target === element('script'))
    command = () => element('run-now').focus();
  else if (key === 'enter' && event.target === element('name')) command = save;
  else if (isTyping || event.altKey || document.querySelector('dialog[open]')) return;
  else if (isCommand && key === 'z') command = event.shiftKey ? redo : undo;
  else if (isCommand && key === 'y') command = redo;
  else if (!isCommand && key === 'e') command = () => showEditor(element('editor').hidden === true);
  else return;
  event.preventDefault();
  command();
}

function startControls() {
  document.body.classList.add('playground');
  element('test').after(element('scripts'));
  element('sidebar').prepend(element('sidebar-tools'));
  element('sidebar').append(element('editor'), element('output'));
  element('caption').before(element('file-change'), element('error'));
  element('transport').before(element('actions'));
  element('cluster-keys').append(element('playground-keys'));
  const buttons = {
    'run-now': () => run(),
    'show-steps': () => showEditor(false),
    'show-editor': () => showEditor(true),
    'show-syntax': () => element('syntax').showModal(),
    undo,
    redo,
    save: () => save(),
    'load-file': () => openEntry(menuEntry(required(openFile()).name)),
    script: showLine,
  };
  for (const [id, command] of Object.entries(buttons)) element(id).onclick = command;
  element('scripts').onchange = () => openEntry(menuEntry(element('scripts').value));
  element('script').oninput = () => {
    keepEditor();
    showHistory();
    showEdit();
  };
  element('script').onscroll = () => {
    element('line-numbers').scrollTop = element('script').scrollTop;
  };
  element('name').oninput = () => {
    element('saved').textContent = ''; // its buttons are for the old name
    keepEditor();
  };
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
    openedFiles[opening] = fileOnDisk(lesson.first?.name ?? '');
    startWith((openFile() ?? lesson.first)?.text ?? newScript());
    fillName();
  }
  followFile();
  await run(isFresh ? 'question' : 'end');
  followChanges();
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
