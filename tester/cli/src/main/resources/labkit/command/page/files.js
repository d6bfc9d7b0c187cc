// The menu of scripts and drafts, and the file that the editor's script belongs to.

import { keepDraft, openFile, openingOfDraft, unsavedDrafts } from './drafts.js';
import { SETTLE, linesOf, questionOf } from './edit.js';
import { element, required } from './elements.js';
import { lesson, newScript } from './server.js';

/** The values of drafts in the menu begin like this, which no file name does. */
const DRAFT = 'draft/';

/** @param {string} name */
export const withoutExtension = (name) => name.replace(/\.play(\.txt)?$/i, '');

/** Records the editor's contents as a draft. */
export function keepEditor() {
  keepDraft(element('script').value, element('name').value);
  fillMenu();
}

/**
 * A file as the server last listed it, in the form of `openFile`; null if there is none.
 *
 * @param {string} name
 */
export function fileOnDisk(name) {
  const text = lesson.scripts.find((it) => it.name === name)?.text.replace(/\r\n?/g, '\n');
  return text === undefined ? null : { name, revision: lesson.revisions[name], text };
}

/** Whether the open file has been edited or deleted since the editor's script came from it. */
export function hasFileChanged() {
  const file = openFile();
  return file !== null && file.revision !== fileOnDisk(file.name)?.revision;
}

/** The open file's name, without its extension; empty if there is none. */
export const openName = () => withoutExtension(openFile()?.name ?? '');

/** Fills in the name under which Save would write the script that has just been opened. */
export function fillName() {
  element('name').value = openName();
  element('saved').textContent = '';
}

/**
 * The entries of the menu.
 *
 * @returns {MenuEntry[]}
 */
export function menuEntries() {
  const scripts = lesson.scripts.map(({ name }) => {
    const file = required(fileOnDisk(name));
    return { value: name, label: name.replace(/\.play$/, ''), text: file.text, file };
  });
  const unsaved = unsavedDrafts(scripts.map(({ text }) => text)).map(([id, text]) => {
    const lines = linesOf(text);
    const label = `Draft (${lines.length} lines): ${(lines.findLast((line) => line !== SETTLE) ?? '').slice(0, 40)}`;
    return { value: DRAFT + id, label, text, opening: openingOfDraft(id) };
  });
  return [{ value: '', label: 'New script', text: newScript() }, ...unsaved, ...scripts];
}

export function fillMenu() {
  const entries = menuEntries();
  const options = entries.map(({ value, label, text }) =>
    Object.assign(new Option(label, value), { title: questionOf(text) }),
  );
  const unreadable = lesson.problems.map((problem) =>
    Object.assign(new Option(problem), { disabled: true }),
  );
  element('scripts').replaceChildren(...options, ...unreadable);
  const matching = entries.filter(({ text }) => text === element('script').value);
  element('scripts').value =
    (matching.find(({ value }) => value === openFile()?.name) ?? matching[0])?.value ?? '';
  showFileChange();
}

function showFileChange() {
  element('file-change').hidden = lesson.version === '' || !hasFileChanged();
  if (element('file-change').hidden) return;
  const { name } = required(openFile());
  element('load-file').hidden = fileOnDisk(name) === null;
  element('file-change-text').textContent = element('load-file').hidden
    ? `${name} has been deleted or cannot be read. This is your own copy.`
    : `${name} has changed on disk. This is your own copy.`;
}
