// Undo and redo. Each entry is a whole script, so undoing a fork restores the old future.

import { startDraft } from './drafts.js';
import { element, setAria } from './elements.js';
import { keepEditor, setOpenFile } from './files.js';

const MAX_HISTORY = 100;

const HISTORY = 'history ' + location.pathname;

/** Scripts to go back and forward to, the nearest last, as {text, opening}. */
let undoable = [];
let redoable = [];

/** Tells apart the scripts that have been opened. An edit keeps the number. */
export let opening = 0;

const currentEntry = () => ({ text: committed, opening });

/** The editor's text at the last change, which typing has since moved on from. */
export let committed = '';

/** Whether the draft in the editor contains text that the user typed. */
let hasTyped = false;

function markTyped() {
  hasTyped = true;
}

/** Makes what the user has typed since the last change a step of its own. */
export function commitTyping() {
  const text = element('script').value;
  if (text === committed) return;
  undoable.push(currentEntry());
  redoable = [];
  committed = text;
  hasTyped = true;
}

/**
 * Puts another script into the editor. If that drops text that no click could bring back, the old
 * script stays behind as a draft.
 */
export function setScript(text, keepsOld = hasTyped) {
  const old = element('script').value;
  if (keepsOld && !text.startsWith(old.trimEnd())) {
    keepEditor();
    startDraft('');
    hasTyped = /(^|\s)#/.test(text);
  }
  element('script').value = text;
  committed = element('script').value; // the editor normalizes line breaks
  keepHistory();
}

/** Replaces the script in a way that can be undone. */
export function changeScript(text, keepsOld) {
  commitTyping();
  undoable = [...undoable, currentEntry()].slice(-MAX_HISTORY);
  redoable = [];
  setScript(text, keepsOld);
}

/** Replaces the script with an unrelated one, from this file if it has one. */
export function openScript(text, file) {
  changeScript(text, true);
  opening = Math.max(...undoable.map((it) => it.opening)) + 1;
  startDraft(committed);
  setOpenFile(file);
  keepHistory();
}

/** Returns whether there was a script to go to. */
export function travel(isBack) {
  commitTyping();
  const [from, to] = isBack ? [undoable, redoable] : [redoable, undoable];
  if (from.length === 0) return false;
  to.push(currentEntry());
  const entry = from.pop();
  if (entry.opening !== opening) setOpenFile();
  opening = entry.opening;
  setScript(entry.text);
  return true;
}

export function showHistory() {
  const isTyping = element('script').value !== committed;
  setAria(element('undo'), 'disabled', undoable.length === 0 && !isTyping);
  setAria(element('redo'), 'disabled', redoable.length === 0 || isTyping);
}

export function keepHistory() {
  showHistory();
  // The draft needs the storage more, so a large history is not kept across a reload.
  const json = JSON.stringify({ undoable, redoable, opening });
  try {
    if (json.length < 1_000_000) sessionStorage.setItem(HISTORY, json);
    else sessionStorage.removeItem(HISTORY);
  } catch {
    // The storage is full or disabled.
  }
}

export function restoreHistory() {
  try {
    ({ undoable, redoable, opening } = JSON.parse(sessionStorage.getItem(HISTORY)));
  } catch {
    // This is a new tab.
  }
}

/** Puts the first script into the editor. */
export function startWith(text) {
  setScript(text, false);
  startDraft(committed);
  markTyped(); // perhaps before a reload
}
