// Keeps what the user has typed. The tab's session storage survives a reload. The server's copy of
// each draft also survives closing the tab and restarting the command.

const SESSION = 'playground ' + location.pathname;

/** The drafts that this tab knows of, by id, oldest first. */
export const drafts = new Map();

/** The ids of the drafts whose latest text has not reached the server. */
export const unsent = new Set();

/**
 * The only file that Save may replace: its `name`, and the `etag` with which the editor's script was
 * opened or last saved. Both are empty if the script has no file.
 */
export const openFile = { name: '', etag: '' };

/** The draft in the editor, and the text that it started with. */
let editing = newDraft('');

let isSending = false;
let hasSendFailed = false;

function newDraft(original) {
  return { id: `${Date.now()}-${crypto.getRandomValues(new Uint32Array(1))[0]}`, original };
}

/** Makes the editor's next change a draft of its own. */
export function startDraft(original) {
  editing = newDraft(original);
}

/** Records the editor's contents. A script becomes a draft when it is first edited. */
export function keepDraft(text, name) {
  if (text !== (drafts.get(editing.id) ?? editing.original)) {
    drafts.set(editing.id, text);
    unsent.add(editing.id);
  }
  try {
    const pending = [...unsent].map((id) => drafts.get(id));
    sessionStorage.setItem(SESSION, JSON.stringify({ text, name, pending, openFile }));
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

/** Adds the server's drafts, which come newest first. This tab's own texts may be newer. */
export function addStoredDrafts(stored) {
  const own = [...drafts];
  drafts.clear();
  for (const { id, text } of stored.toReversed()) drafts.set(id, text);
  for (const [id, text] of own) drafts.set(id, text);
}

/** The drafts worth offering, newest first: not empty, not saved, and each text only once. */
export function unsavedDrafts(savedTexts) {
  const seen = new Set(savedTexts);
  return [...drafts]
    .reverse()
    .filter(([, text]) => text.trim() !== '' && !seen.has(text) && seen.add(text));
}

/** What this tab had before a reload, as {text, name}; null if it is a new tab. */
export function restoreSession() {
  try {
    const session = JSON.parse(sessionStorage.getItem(SESSION));
    if (session === null) return null;
    // New ids, because a duplicated tab gets a copy of the session.
    for (const text of session.pending) {
      const { id } = newDraft(text);
      drafts.set(id, text);
      unsent.add(id);
    }
    Object.assign(openFile, session.openFile);
    return session;
  } catch {
    return null;
  }
}

// Closing the tab would lose a draft that the server could not store.
addEventListener('beforeunload', (event) => {
  if (hasSendFailed) event.preventDefault();
});
