'use strict';
// Save, and the "Start with" menu of scripts and drafts.

/** The values of drafts in the "Start with" menu begin like this, which no file name does. */
const DRAFT = 'draft/';

async function save() {
  const name = element('name').value.trim().replace(/\.play$/, '');
  const request = {
    method: 'POST',
    headers: { 'If-Match': revisions.get(name) ?? '""' },
    body: element('script').value,
  };
  element('said').textContent = '';
  const answer = await ask('save?' + encodeURIComponent(name), request, (response) => {
    if (response.headers.has('ETag')) revisions.set(name, response.headers.get('ETag'));
    return response.json();
  });
  element('said').textContent = answer ?? 'Not saved.';
  keepEditor();
  if (answer !== null) await fillLesson();
}

/** Records the editor's contents as a draft. */
function keepEditor() {
  keepDraft(element('script').value, element('name').value);
  fillMenu();
}

/** Puts another script into the editor. The draft that was there stays in the menu. */
function startWith(text) {
  element('script').value = text;
  element('script').scrollTop = 0;
  editing = newDraft(element('script').value); // the editor normalizes line breaks
}

/** The entries of "Start with", as {value, label, text}. */
function menuEntries() {
  const scripts = lesson.scripts.map(({ name, text }) => ({
    value: name,
    label: name.replace(/\.play$/, ''),
    text: text.replace(/\r\n?/g, '\n'),
  }));
  const unsaved = unsavedDrafts(scripts.map(({ text }) => text)).map(([id, text]) => {
    const lines = linesOf(text);
    const label = `draft, ending at line ${lines.length}: ${lines.at(-1).slice(0, 40)}`;
    return { value: DRAFT + id, label, text };
  });
  return [{ value: '', label: 'an empty script', text: '' }, ...unsaved, ...scripts];
}

function fillMenu() {
  const entries = menuEntries();
  const options = entries.map(({ value, label, text }) =>
    Object.assign(new Option(label, value), { title: questionOf(text) }),
  );
  const unreadable = lesson.problems.map((problem) => Object.assign(new Option(problem), { disabled: true }));
  element('scripts').replaceChildren(...options, ...unreadable);
  element('scripts').value = entries.find(({ text }) => text === element('script').value)?.value ?? '';
}
