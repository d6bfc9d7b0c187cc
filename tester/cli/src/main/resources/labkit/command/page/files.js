// The menu of scripts and drafts.

import { keepDraft, openFile, unsavedDrafts } from './drafts.js';
import { SETTLE, linesOf, questionOf } from './edit.js';
import { element } from './elements.js';
import { lesson, newScript } from './server.js';

/** The values of drafts in the menu begin like this, which no file name does. */
const DRAFT = 'draft/';

export const withoutExtension = (name) => name.replace(/\.play(\.txt)?$/i, '');

/** Records the editor's contents as a draft. */
export function keepEditor() {
  keepDraft(element('script').value, element('name').value);
  fillMenu();
}

/**
 * Says which file the editor's script came from, so that Save can replace no other. Without a file,
 * the script needs a new name.
 */
export function setOpenFile(file = '') {
  const revision = lesson.revisions[file];
  Object.assign(
    openFile,
    revision ? { name: file, etag: `"${revision}"` } : { name: '', etag: '' },
  );
  element('name').value = withoutExtension(openFile.name);
  element('saved').textContent = '';
}

/** The entries of the menu, as {value, label, text}. */
export function menuEntries() {
  const scripts = lesson.scripts.map(({ name, text }) => ({
    value: name,
    label: name.replace(/\.play$/, ''),
    text: text.replace(/\r\n?/g, '\n'),
  }));
  const unsaved = unsavedDrafts(scripts.map(({ text }) => text)).map(([id, text]) => {
    const lines = linesOf(text);
    const label = `Draft (${lines.length} lines): ${(lines.findLast((line) => line !== SETTLE) ?? '').slice(0, 40)}`;
    return { value: DRAFT + id, label, text };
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
    (matching.find(({ value }) => value === openFile.name) ?? matching[0])?.value ?? '';
}
