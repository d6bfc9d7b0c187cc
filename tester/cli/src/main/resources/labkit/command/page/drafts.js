// Keeps what the user has typed. The tab's session storage survives a reload. The server's copy of
// each draft also survives closing the tab and restarting the command.

const SESSION = 'playground ' + location.pathname;

/**
 * The drafts that this tab knows of, by id, oldest first.
 *
 * @type {Map<string, string>}
 */
export const drafts = new Map();

/**
 * The ids of the drafts whose latest text has not reached the server.
 *
 * @type {Set<string>}
 */
export const unsent = new Set();

/** Tells apart the scripts that have been opened in this tab. An edit keeps the number. */
export let opening = 0;

/**
 * By opening, the file that the script came from or was last saved to: its `name`, and the
 * `revision` and `text` that it had then. Null if the script has no file.
 *
 * @type {(OpenFile | null)[]}
 */
export let openedFiles = [null];

/**
 * By draft, the opening in which it was written, so that going back to it finds its file.
 *
 * @type {Record<string, number>}
 */
let draftOpenings = {};

export const openFile = () => openedFiles[opening];

/** @param {string} id */
export const openingOfDraft = (id) => draftOpenings[id];

/** Returns to an earlier opening, or else starts a new one. */
export function setOpening(number = openedFiles.push(null) - 1) {
  opening = number;
}

/** The draft in the editor, and the text that it started with. */
let editing = newDraft('');

let isSending = false;
let hasSendFailed = false;

/** @param {string} original */
function newDraft(original) {
  return { id: `${Date.now()}-${crypto.getRandomValues(new Uint32Array(1))[0]}`, original };
}

/**
 * Makes the editor's next change a draft of its own.
 *
 * @param {string} original
 */
export function startDraft(original) {
  editing = newDraft(original);
}

/**
 * Records the editor's contents. A script becomes a draft when it is first edited.
 *
 * @param {string} text
 * @param {string} name
 */
export function keepDraft(text, name) {
  if (text !== (drafts.get(editing.id) ?? editing.original)) {
    drafts.set(editing.id, text);
    unsent.add(editing.id);
    draftOpenings[editing.id] = opening;
  }
  try {
    const pending = [...unsent].map((id) => [id, drafts.get(id)]);
    const session = { text, name, pending, opening, openedFiles, draftOpenings };
    sessionStorage.setItem(SESSION, JSON.stringify(session));
  } catch {
    // The storage is full or disabled, which leaves the server's copy.
  }
  sendDrafts();
}

/** Sends one request at a time, so that an older text never overtakes a newer one. */
async function sendDrafts() {
  if (isSending) return;
  isSending = true;
  const failed = new Set();
  const next = () => [...unsent].find((id) => !failed.has(id));
  for (let id = next(); id !== undefined; id = next()) {
    const body = drafts.get(id);
    const response = await fetch('draft?' + id, { method: 'POST', body }).catch(() => null);
    if (!response?.ok) failed.add(id);
    else if (drafts.get(id) === body) unsent.delete(id);
  }
  hasSendFailed = failed.size > 0;
  isSending = false;
}

/**
 * Adds the server's drafts, which come newest first. This tab's own texts may be newer.
 *
 * @param {Drafts.Draft[]} stored
 */
export function addStoredDrafts(stored) {
  const own = [...drafts];
  drafts.clear();
  for (const { id, text } of stored.toReversed()) drafts.set(id, text);
  for (const [id, text] of own) drafts.set(id, text);
}

/**
 * The drafts worth offering, newest first: not empty, not saved, and each text only once.
 *
 * @param {string[]} savedTexts
 */
export function unsavedDrafts(savedTexts) {
  const seen = new Set(savedTexts);
  return [...drafts]
    .reverse()
    .filter(([, text]) => text.trim() !== '' && !seen.has(text) && seen.add(text));
}

/** What this tab had before a reload, as {text, name}; null if it is a new tab. */
export function restoreSession() {
  try {
    const session = JSON.parse(sessionStorage.getItem(SESSION) ?? 'null');
    if (session === null) return null;
    ({ opening, openedFiles, draftOpenings } = session);
    // New ids, because a duplicated tab gets a copy of the session.
    for (const [oldId, text] of session.pending) {
      const { id } = newDraft(text);
      drafts.set(id, text);
      unsent.add(id);
      draftOpenings[id] = draftOpenings[oldId];
    }
    return session;
  } catch {
    return null;
  }
}

// Closing the tab would lose a draft that the server could not store.
addEventListener('beforeunload', (event) => {
  if (hasSendFailed) event.preventDefault();
});
