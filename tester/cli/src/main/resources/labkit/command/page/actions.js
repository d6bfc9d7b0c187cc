// What the user can do to the cluster. Each action adds a line to the script, at the cursor.

import {
  SETTLE,
  WAIT,
  nextValue,
  scriptUntil,
  stepAt,
  withAction,
  withActionAt,
  withMoreTime,
  withServers,
} from './edit.js';
import { element, required } from './elements.js';
import { openName } from './files.js';
import { changeScript, setScript } from './history.js';
import { isInPast, isRunning, run, shown, shownRun } from './run.js';
import { has, lesson, showError } from './server.js';

const STARTS_REQUEST = /^(submit|put|get|acquire|release|join|leave|recover) /;

const DELAY_SECONDS = 0.2;

/** @param {number} number */
const serverName = (number) => 'S' + number;

/** @param {number} number */
const groupOf = (number) => Math.floor(number / 100);

/** The line at which the run on display failed; undefined if it got through the script. */
const failedLine = () => shown.data?.verdict.failedLine || undefined;

/**
 * The script up to the cursor, and whether anything was cut off. Returns null, with a message, if
 * the cursor belongs to another text than the one in the editor.
 */
function scriptAtCursor() {
  const text = element('script').value;
  const isCurrent = text === shown.text;
  if (!isInPast() && !(isCurrent && failedLine())) return { text, isFork: false };
  if (!isCurrent) {
    // Quick clicks can outrun the simulation, and then they all belong at the end.
    if (isRunning) return { text, isFork: false };
    showError('The script has changed since this run. Run it (Ctrl+Enter), then try again.');
    return null;
  }
  const { micros, event } = page.cursor;
  const cut = scriptUntil(text, shownRun().cluster.steps, { micros, event }, failedLine());
  return { text: cut, isFork: true };
}

/** @param {string} action */
export function act(action) {
  const start = scriptAtCursor();
  if (!start) return;
  const text = withAction(start.text, action);
  changeScript(
    STARTS_REQUEST.test(action) ? withAction(text, SETTLE) : text,
    start.isFork || undefined,
  );
  return run();
}

/** How much time Play adds at once, and the time at which it stops, just short of a script's limit. */
const PLAY_SECONDS = 0.5;
const MAX_PLAYED_MICROS = 59_000_000;

/** Lets the clock run past the end of the script. Resolves to whether the run got longer. */
async function advance() {
  if (isRunning || element('script').value !== shown.text) return false;
  const { endMicros } = shownRun();
  if (endMicros >= MAX_PLAYED_MICROS) {
    showError('A script can wait for at most 60 s, so the clock stops here.');
    return false;
  }
  const { text, isNewLine } = withMoreTime(shown.text, PLAY_SECONDS);
  if (isNewLine) changeScript(text, false);
  else setScript(text, false); // one Undo takes back all of the time
  await run('same time');
  return shown.text === text;
}

/**
 * An item for the viewer's menu.
 *
 * @param {string} label
 * @param {string} line
 */
const action = (label, line, isDisabled = false) => ({
  label,
  title: 'Adds the line: ' + line,
  isDisabled,
  run: () => act(line),
});

// ---- Servers

const isRsmLab = () => 'expect SERVER has refused COMMAND' in lesson.forms;

/**
 * @param {Server} server
 * @returns {Action[]}
 */
function serverActions({ number, name, role, isPaused }) {
  // Lab 5's configuration store is not part of any group.
  if (!has('crash') || (has('groups') && groupOf(number) === 0)) return [];
  const select = {
    label: page.selectedServers.has(number) ? 'Deselect' : 'Select',
    title: 'Select several servers to isolate them together (Shift+click)',
    run: () => page.toggleServer(number),
  };
  if (role === 'DOWN') return [action('Restart', 'restart ' + name), select];
  if (isPaused)
    return [action('Resume', 'resume ' + name), action('Crash', 'crash ' + name), select];
  const isLeader = role === 'LEADER';
  const canSubmit = isLeader || isRsmLab();
  const isolation = partitionLine([number]);
  const obstacle = isLeader ? '' : electionObstacle(number);
  return [
    has('submit') &&
      action('Submit', `submit ${name} ${nextValue(element('script').value)}`, !canSubmit),
    { ...action('Elect', 'elect ' + name, isLeader || obstacle !== ''), note: obstacle },
    action('Time out', 'campaign ' + name, isLeader),
    action('Crash', 'crash ' + name),
    action('Restart', 'restart ' + name),
    action('Pause', 'pause ' + name),
    has('snapshot') && action('Snapshot', 'snapshot ' + name),
    isolation !== null && action('Isolate', isolation),
    select,
  ].filter((it) => it !== false);
}

/**
 * Why a server cannot win an election now, if the rules of §5.4.1 or the network show that.
 *
 * @param {number} number
 */
function electionObstacle(number) {
  const group = required(page.groups().find((it) => it.number === groupOf(number)));
  const me = required(group.servers.find((it) => it.number === number));
  const voters = group.servers.filter((it) => page.canReach(group, me, it) && !it.isPaused);
  /** @param {Server} server */
  const lastTerm = ({ log }) => log.at(-1)?.term ?? 0;
  // A log that ends in a snapshot or an unknown term proves nothing, but an empty one does.
  /** @param {Server} it */
  const isKnown = (it) => lastTerm(it) > 0 || (it.last === 0 && it.snapshot === 0);
  /** @param {Server} it */
  const isAhead = (it) =>
    (isKnown(me) && isKnown(it) && (lastTerm(it) - lastTerm(me) || it.last - me.last) > 0) ||
    it.commit > me.last;
  const ahead = shownRun().cluster.areLogsReadable ? voters.filter(isAhead) : [];
  /** @param {number} count */
  const isMajority = (count) => 2 * count > group.servers.length;
  if (isMajority(voters.length - ahead.length)) return '';
  const reason = isMajority(voters.length)
    ? `its log is behind that of ${ahead.map(({ name }) => name).join(' and ')}`
    : 'it cannot reach a majority';
  return `${me.name} cannot be elected, because ${reason}. Choose Time out to watch it try.`;
}

/**
 * The line that cuts these servers off from the rest of their group; null if no line can.
 *
 * @param {number[]} numbers
 */
function partitionLine(numbers) {
  const group = page.groups().find(({ number }) => numbers.every((it) => groupOf(it) === number));
  const others = group?.servers.filter(({ number }) => !numbers.includes(number)) ?? [];
  if (numbers.length === 0 || others.length === 0) return null;
  const side = numbers.toSorted((a, b) => a - b).map(serverName);
  return `partition ${side.join(' ')} | ${others.map(({ name }) => name).join(' ')}`;
}

/** The servers that have been Shift-clicked, or else the one that is the page's selection. */
const serversToIsolate = () =>
  page.selectedServers.size === 0 && page.selected?.type === 'role'
    ? [required(page.selected.server)]
    : [...page.selectedServers].sort((a, b) => a - b);

function isolateSelected() {
  const line = shown.data && partitionLine(serversToIsolate());
  if (!line) {
    showError(
      'First select the servers to isolate (Shift+click): some, but not all, of one group.',
    );
    return;
  }
  page.selectedServers.clear();
  return act(line);
}

// ---- Clients

/** @param {Client} client */
function clientActions({ number, name }) {
  if (number < 0) return [];
  const chosen = [...page.selectedServers].sort((a, b) => a - b).map(serverName);
  const all = shownRun().servers.map((server) => serverName(server.number));
  return [
    has('put') && action('Put', putLine(name)),
    has('get') && action('Get', `get ${name} ${wordIn('request-key')}`),
    has('connect') &&
      action('Reach selected', `connect ${name} to ${chosen.join(' ')}`, chosen.length === 0),
    has('connect') && action('Reach all', `connect ${name} to ${all.join(' ')}`),
    has('disconnect') && action('Disconnect', 'disconnect ' + name),
  ].filter((it) => it !== false);
}

/**
 * A Put with the version that the key has at the cursor, as far as clients know.
 *
 * @param {string} client
 */
function putLine(client) {
  const key = wordIn('request-key');
  /** @param {Operation} operation */
  const returnMicros = ({ toMicros }) => toMicros ?? Infinity;
  const puts = (shown.data?.operations ?? [])
    .filter((it) => it.key === key && it.isPut && returnMicros(it) <= page.cursor.micros)
    .sort((a, b) => returnMicros(a) - returnMicros(b));
  let version = 0;
  for (const { what, result } of puts) {
    const sent = Number(/version (\d+)\)$/.exec(what)?.[1] ?? version);
    // ErrMaybe means that the version had moved on, whether or not this Put moved it.
    if (result === 'DONE' || (result === 'MAYBE' && sent === version)) {
      version = Math.max(version, sent + 1);
    }
  }
  return `put ${client} ${key} ${nextValue(element('script').value)} ${version}`;
}

/** A script separates its words with spaces, and one that starts with # begins a comment. */
function wordIn(/** @type {'request-key' | 'lock'} */ id) {
  const input = element(id);
  input.value = input.value.trim().replace(/\s+/g, '_').replace(/^#/, '_') || input.defaultValue;
  return input.value;
}

// ---- Messages

/**
 * @param {number} index
 * @param {boolean} isReply
 */
function messageActions(index, isReply) {
  const { kinds, parties, kind, from, to, sentMicros } = shownRun().messages;
  /** @param {Party} party */
  const party = ({ kind: what, number }) => (what === 'SERVER' ? 'S' : 'C') + number;
  /** @param {number} i */
  const wordsOf = (i) =>
    `${kinds[kind[i]].method} from ${party(parties[from[i]])} to ${party(parties[to[i]])}`;
  if (parties[from[index]].number < 0) return []; // scripts cannot name the test's own requests
  const words = wordsOf(index);
  // A rule applies to the next matching request, and only a wait can be split to put it there.
  const during = stepAt(shownRun().cluster.steps, sentMicros[index]);
  const isShadowed =
    during !== undefined &&
    !WAIT.test(during.text) &&
    sentMicros.some(
      (micros, i) => i < index && micros >= during.startMicros && wordsOf(i) === words,
    );
  /**
   * @param {string} label
   * @param {string} line
   */
  const item = (label, line) => ({
    label,
    title: isShadowed
      ? `A script cannot single out this message, because "${during.text}" sends another like it first`
      : 'Adds the line: ' + line,
    isDisabled: isShadowed,
    run: () => disturb(line, sentMicros[index]),
  });
  const request = [
    item('Drop', 'lose ' + words),
    item('Delay', `delay ${words} by ${DELAY_SECONDS}`),
  ];
  const reply = [
    item('Drop reply', 'lose reply to ' + words),
    item('Delay reply', `delay reply to ${words} by ${DELAY_SECONDS}`),
  ];
  return isReply ? [...reply, ...request] : [...request, ...reply];
}

/**
 * Adds a rule just before its message is sent, and drops what came after the cursor.
 *
 * @param {string} line
 * @param {number} sentMicros
 */
function disturb(line, sentMicros) {
  if (element('script').value !== shown.text) {
    showError('The script has changed since this run. Run it (Ctrl+Enter), then try again.');
    return;
  }
  const { text, isFork } = required(scriptAtCursor());
  changeScript(withActionAt(text, line, sentMicros, shownRun().cluster.steps), isFork || undefined);
  return run();
}

// ---- The bar below the picture

function showActions() {
  const isFork = isInPast();
  const selected = serversToIsolate().map(serverName);
  element('partition').textContent = 'Isolate ' + (selected.join(' ') || 'selected');
  element('tip').className = isFork ? 'forks' : '';
  const [text, brief] = isFork
    ? ['Acting here replaces the later steps', 'In the past']
    : [
        `Click a ${has('crash') ? 'server' : 'client'} or a message to act on it`,
        'Click the diagram to act',
      ];
  const tip = element('tip');
  tip.textContent = tip.title = text;
  if (tip.scrollWidth > tip.clientWidth) tip.textContent = brief;
}

/** Offers what the lab's scripts can say. */
export function fillActions() {
  const verbs = {
    partitions: 'partition',
    'how-many': 'servers',
    requests: 'put',
    locks: 'acquire',
    groups: 'join',
  };
  for (const [id, verb] of Object.entries(verbs)) element(id).hidden = !has(verb);
}

export function startActions() {
  page.extend({
    server: serverActions,
    message: messageActions,
    client: clientActions,
    changed: showActions,
    advance,
    name: () => openName() || 'script',
  });
  for (let count = 1; count <= 9; count++) element('count').append(new Option(String(count)));
  for (const button of element('actions').querySelectorAll('button')) {
    if (button.dataset.wait) button.onclick = () => act('wait ' + button.dataset.wait);
  }
  const client = () => element('client').value;
  const lines = {
    heal: () => 'heal',
    put: () => putLine(client()),
    get: () => `get ${client()} ${wordIn('request-key')}`,
    acquire: () => `acquire ${client()} ${wordIn('lock')}`,
    release: () => `release ${client()} ${wordIn('lock')}`,
    join: () => `join ${client()} ${element('group').value}`,
    leave: () => `leave ${client()} ${element('group').value}`,
    recover: () => 'recover ' + client(),
  };
  for (const [id, line] of Object.entries(lines)) element(id).onclick = () => act(line());
  element('partition').onclick = isolateSelected;
  element('count').onchange = () => {
    page.selectedServers.clear();
    changeScript(withServers(element('script').value, element('count').value));
    run();
  };
}
