// Finds the solution's code, which PageWriter.java keeps in a second file beside the page.

import { element } from '../lib/dom.js';
import { lastOf } from '../lib/lists.js';

/**
 * The state is NONE if the run has no code, and EMBEDDED in a page that was saved with its code.
 *
 * @type {{state: 'NONE' | 'EMBEDDED' | 'LOADED' | 'MISSING' | 'DAMAGED' | 'OTHER_RUN', name?: string, data?: string}}
 */
export let codeFile = { state: 'NONE' };

export async function findCode() {
  const { textContent, dataset } = element('code-data');
  if (textContent !== '') codeFile = { state: 'EMBEDDED', data: textContent };
  else if (dataset.id) codeFile = await loadCodeFile(dataset.id);
}

/**
 * @param {string} id
 * @returns {Promise<typeof codeFile>}
 */
async function loadCodeFile(id) {
  const page = lastOf(location.pathname.split('/'));
  const path = page.replace(/\.html?$/, '') + '.code.js';
  const script = Object.assign(document.createElement('script'), { src: './' + path });
  const exists = await new Promise((resolve) => {
    script.onload = () => resolve(true);
    script.onerror = () => resolve(false);
    document.head.append(script);
  });
  const [name, found] = [readable(path), window.timelineCode];
  if (found === undefined) return { state: exists ? 'DAMAGED' : 'MISSING', name };
  return found.id === id
    ? { state: 'LOADED', name, data: found.data }
    : { state: 'OTHER_RUN', name };
}

/** @param {string} path */
function readable(path) {
  try {
    return decodeURIComponent(path);
  } catch {
    return path; // it has a bare percent sign
  }
}
