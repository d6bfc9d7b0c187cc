// Undo and redo. Each entry is a whole script, so undoing a fork restores the old future.

import { openedFiles, opening, setOpening, startDraft } from './drafts.js';
import { element, required, setAria } from './elements.js';
import { fillName, keepEditor } from './files.js';

const MAX_HISTORY = 100;

const HISTORY = 'history ' + location.pathname;

/**
 * Scripts to go back and forward to, the nearest last.
 *
 * @type {{text: string, opening: number}[]}
 */
let undoable = [];
/** @type {typeof undoable} */
let redoable = [];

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
 *
 * @param {string} text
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

/**
 * Replaces the script in a way that can be undone.
 *
 * @param {string} text
 * @param {boolean} [keepsOld]
 */
export function changeScript(text, keepsOld) {
  commitTyping();
  undoable = [...undoable, currentEntry()].slice(-MAX_HISTORY);
  redoable = [];
  setScript(text, keepsOld);
}

/**
 * Replaces the script with an entry of the menu.
 *
 * @param {MenuEntry} entry
 */
export function openScript({ text, file = null, opening: earlier = undefined }) {
  changeScript(text, true);
  setOpening(earlier);
  if (file) openedFiles[opening] = file;
  startDraft(committed);
  fillName();
}

/**
 * Returns whether there was a script to go to.
 *
 * @param {boolean} isBack
 */
export function travel(isBack) {
  commitTyping();
  const [from, to] = isBack ? [undoable, redoable] : [redoable, undoable];
  if (from.length === 0) return false;
  to.push(currentEntry());
  const entry = required(from.pop());
  const isOtherScript = entry.opening !== opening;
  setScript(entry.text);
  if (isOtherScript) {
    setOpening(entry.opening);
    startDraft(openedFiles[opening]?.text ?? '');
    fillName();
  }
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
  const json = JSON.stringify({ undoable, redoable });
  try {
    if (json.length < 1_000_000) sessionStorage.setItem(HISTORY, json);
    else sessionStorage.removeItem(HISTORY);
  } catch {
    // The storage is full or disabled.
  }
}

export function restoreHistory() {
  try {
    ({ undoable, redoable } = JSON.parse(sessionStorage.getItem(HISTORY) ?? ''));
  } catch {
    // This is a new tab.
  }
}

/**
 * Puts the first script into the editor.
 *
 * @param {string} text
 */
export function startWith(text) {
  setScript(text, false);
  startDraft(committed);
  markTyped(); // perhaps before a reload
}
