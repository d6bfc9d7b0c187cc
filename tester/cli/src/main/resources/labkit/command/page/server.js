// Talks to the "play" command, and holds what it has said about the lab.

import { element } from './elements.js';

/** @type {ScriptFolder.Catalog} */
export let lesson = {
  scripts: [],
  revisions: {},
  problems: [],
  forms: {},
  first: undefined,
  lab: '',
  version: '',
};

/** The number of the latest request for the lesson. An earlier one may describe older files. */
let latest = 0;

/** Resolves to whether the server replied. */
export async function fetchLesson() {
  const number = ++latest;
  const answer = await ask('lesson');
  if (answer !== null && number === latest) lesson = answer;
  return answer !== null;
}

/**
 * Whether the lab's scripts have this verb.
 *
 * @param {string} verb
 */
export const has = (verb) => Object.keys(lesson.forms).some((form) => form.split(' ')[0] === verb);

/** Messages are slow enough to see, and no time passes until the user asks. */
export const newScript = () => (isSharded() ? 'groups 2\n' : '') + 'latency 0.01\n';

/** The lab's syntax is unknown until the solution has compiled, but its name is known at once. */
const isSharded = () => has('groups') || lesson.lab === 'shardkv';

/** @param {string} text */
export function showError(text) {
  element('error').textContent = text;
  element('error').hidden = text === '';
}

/**
 * Asks the server. If it refuses or cannot be reached, shows why and returns null.
 *
 * @template {keyof Replies} Path
 * @param {Path | `${Path}?${string}`} what
 * @param {RequestInit} [options]
 * @returns {Promise<Replies[Path] | null>}
 */
export async function ask(what, options) {
  try {
    const response = await fetch(what, options);
    if (response.ok) return await response.json();
    showError(await response.text());
  } catch {
    showError(
      'Lost the connection to the "play" command. If you restart it, your draft will be in the menu of scripts. Until then, edits are not saved, so keep a copy.',
    );
  }
  return null;
}
