// Says where the solution's code is, and saves it together with the page, for a TA.

import { download, element } from '../../lib/dom.js';
import { required } from '../../lib/required.js';
import { trace } from '../../data/code.js';
import { codeFile } from '../../data/code-file.js';
import { mainRun } from '../../data/run.js';

/** Taken before anything is drawn. */
const blankPage = /** @type {HTMLElement} */ (document.documentElement.cloneNode(true));

export function fillSharing() {
  const { state, name } = codeFile;
  element('has-code').hidden = state === 'NONE';
  element('save-with-code').hidden = state !== 'LOADED';
  element('code-file').classList.toggle('private', state === 'EMBEDDED');
  element('code-file').textContent = {
    NONE: '',
    EMBEDDED: 'This copy contains the source code, so keep it private.',
    LOADED: 'The HTML file omits your code.',
    MISSING: `No code: ${name} is not in this page's folder.`,
    DAMAGED: `No code: ${name} is incomplete or damaged.`,
    OTHER_RUN: `No code: ${name} is from another run.`,
  }[state];
  // A run that has passed may have no banner.
  if (mainRun.verdict.result !== 'PASSED') element('run').append(element('has-code'));
  else if (trace) element('code-hint').append(element('has-code'));
  else element('question').after(element('has-code'));
}

export function pageWithCode() {
  required(blankPage.querySelector('#code-data')).textContent = required(codeFile.data);
  return '<!doctype html>\n' + blankPage.outerHTML;
}

export function saveWithCode() {
  download(
    pageWithCode(),
    'text/html',
    required(codeFile.name).replace(/\.code\.js$/, '-with-code.html'),
  );
}
