// Saves a copy of the page that has none of the solution, for posting on a forum.

import { download } from '../../lib/dom.js';
import { encodeData, readData } from '../../data/run.js';

/** Taken before anything is drawn, since what is drawn includes the source. */
const blankPage = /** @type {HTMLElement} */ (document.documentElement.cloneNode(true));

export async function pageWithoutCode() {
  const run = await readData();
  run.code = undefined;
  for (const line of run.verdict.lines) line.source = undefined;
  blankPage.querySelector('#data').textContent = await encodeData(run);
  return '<!doctype html>\n' + blankPage.outerHTML;
}

export async function saveWithoutCode() {
  download(await pageWithoutCode(), 'text/html', 'timeline-without-code.html');
}
