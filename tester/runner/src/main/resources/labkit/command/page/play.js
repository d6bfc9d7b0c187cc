'use strict';
// The page on which a cluster is driven: each click changes the script, which then runs again.

const element = (id) => document.getElementById(id);

/** The run that is shown: its data, its script, and the version of the solution. */
let shown = { data: null, text: '', version: 0 };
let lesson = { scripts: [], problems: [], forms: {}, first: '' };

const RECONNECT_MILLIS = 2000;

/** The latest request for a run; the answers of earlier ones are too late. */
let latest = 0;

// ---- Running the script

/** Runs the script, and shows the run from this line on; without one, from the first action. */
async function run(fromLine) {
  const number = ++latest;
  const text = element('script').value;
  keepEditor();
  showButtons(text);
  element('problem').className = 'is-running';
  const answer = await ask('run', { method: 'POST', body: text });
  if (number !== latest) return;
  element('problem').className = '';
  if (answer === null) return;
  const { version, problem, printed, data } = answer;
  shown = data ? { data, text, version } : { ...shown, version };
  if (data) {
    await showPicture(data, fromLine);
    fillServers();
  }
  element('problem').textContent = data ? '' : problem.join('\n'); // else the picture says it
  element('printed-part').hidden = printed.length === 0;
  element('printed').textContent = printed.join('\n');
  element('message').hidden = true;
}

/** Asks the server. If it refuses or cannot be reached, shows why and returns null. */
async function ask(what, options, read = (response) => response.json()) {
  try {
    const response = await fetch(what, options);
    if (response.ok) return await read(response);
    element('problem').textContent = await response.text();
  } catch {
    element('problem').textContent =
      `Lost the connection to the "play" command. If you restart it, your draft will be listed under "Start with". Until then, edits are not saved, so keep a copy.`;
  }
  return null;
}

const picture = () => element('picture').contentWindow.page;

let opened; // a promise: another run can end before the picture is ready

async function openPicture() {
  element('picture').src = 'run.html';
  await new Promise((resolve) => (element('picture').onload = resolve));
  await picture().ready;
  element('picture').contentDocument.addEventListener('pointerup', () =>
    setTimeout(showMessage, 50),
  );
}

async function showPicture(data, fromLine) {
  const line = fromLine ?? data.script.find(({ atMicros }) => atMicros > 0)?.line;
  const { fromMicros } = timesOf(data, line);
  opened ??= openPicture();
  await opened;
  data.run.replay = ''; // the script may not be saved
  picture().load(data, fromMicros);
}

/** When a line of the script was carried out; the whole run if it was not. */
function timesOf(data, line) {
  const place = data.script.findIndex((each) => each.line === line);
  return {
    fromMicros: data.script[place]?.atMicros ?? 0,
    toMicros: data.script[place + 1]?.atMicros ?? data.endMicros,
  };
}

/** Replaces the script, and runs it. */
function change(text) {
  element('script').value = text;
  element('script').scrollTop = element('script').scrollHeight;
  return run(lastPartStart(linesOf(text)) + 1);
}

/** An action, and a little time to see what it does. */
const act = (action) =>
  change(withAction(withAction(element('script').value, action), 'wait 0.1'));

// ---- The servers

const nameOf = (number) => 'S' + number;

function fillServers() {
  const rows = shown.data.servers.map((server) => {
    const name = nameOf(server.number);
    const last = server.roles.at(-1);
    const role = last?.role ?? 'DOWN';
    const row = document.createElement('tr');
    const box = document.createElement('input');
    box.type = 'checkbox';
    box.name = name;
    const label = document.createElement('label');
    label.append(...(has('partition') && hasRaft(server) ? [box, ' ' + name] : [name]));
    const state = cell(role.toLowerCase() + (last?.term > 0 ? ' t' + last.term : ''));
    state.className = role;
    row.append(cell(label), state, cell(...(hasRaft(server) ? buttonsOf(name, role) : [])));
    return row;
  });
  element('servers').tBodies[0].replaceChildren(...rows);
}

function cell(...contents) {
  const made = document.createElement('td');
  made.append(...contents);
  return made;
}

const groupOf = (number) => Math.floor(number / 100);

/** In Lab 5 the servers of the groups have one, and not the store of the configuration. */
const hasRaft = ({ number }) => !has('groups') || groupOf(number) > 0;

function buttonsOf(name, role) {
  if (!has('crash')) return [];
  const text = element('script').value;
  if (isPaused(text, name)) return [button('Resume', () => 'resume ' + name)];
  if (role === 'DOWN') return [button('Restart', () => 'restart ' + name)];
  const all = [button('Crash', () => 'crash ' + name)];
  if (has('pause')) all.push(button('Pause', () => 'pause ' + name));
  if (has('elect')) all.unshift(button('Elect', () => 'elect ' + name));
  if (has('submit')) {
    const submit = button('Submit', () => `submit ${name} ${nextValue(element('script').value)}`);
    submit.disabled = role !== 'LEADER';
    all.unshift(submit);
  }
  return all.flatMap((each) => [each, ' ']);
}

function button(text, action) {
  const made = document.createElement('button');
  made.textContent = text;
  made.title = 'Adds the line: ' + action();
  made.onclick = () => act(action());
  return made;
}

/** Whether the lab has such lines. */
const has = (verb) => Object.keys(lesson.forms).some((form) => form.split(' ')[0] === verb);

function partition() {
  const ticked = [...document.querySelectorAll('#servers input:checked')].map(({ name }) => name);
  const group = groupOf(Number(ticked[0]?.slice(1)));
  const others = (shown.data?.servers ?? [])
    .filter(({ number }) => groupOf(number) === group)
    .map(({ number }) => nameOf(number))
    .filter((name) => !ticked.includes(name));
  if (ticked.length === 0 || others.length === 0) {
    element('problem').textContent = 'First select the servers to isolate, leaving at least one unselected.';
  } else act(`partition ${ticked.join(' ')} | ${others.join(' ')}`);
}

// ---- A message that was clicked in the picture

function chosenMessage() {
  const one = picture().selected;
  if (one?.type !== 'message') return null;
  const { kinds, parties, kind, from, to, sentMicros } = shown.data.messages;
  const party = ({ kind: what, number }) => (what === 'SERVER' ? 'S' : 'C') + number;
  return {
    words: `${kinds[kind[one.index]].name} from ${party(parties[from[one.index]])} to ${party(parties[to[one.index]])}`,
    sentMicros: sentMicros[one.index],
  };
}

function showMessage() {
  const message = chosenMessage();
  element('message').hidden = message === null;
  if (message) {
    element('which').textContent = `${message.words}, at ${(message.sentMicros / 1e6).toFixed(3)} s`;
  }
}

/** Writes a line that loses the clicked message just before it is sent. */
function lose(what) {
  if (element('script').value !== shown.text) {
    element('problem').textContent = 'The script has changed since this run. Run it, then select the message again.';
    return;
  }
  const { words, sentMicros } = chosenMessage();
  const text = withActionAt(
    element('script').value,
    `lose ${what}${words}`,
    sentMicros,
    shown.data.script,
  );
  element('script').value = text;
  run(linesOf(text).findIndex((line) => line.startsWith('lose ' + what + words)) + 1);
}

// ---- The script

function showButtons(text) {
  const part = lastPart(text);
  element('back').disabled = part.length === 0;
  element('back').title = part.length === 0 ? '' : 'Removes: ' + part.join('; ');
  const servers = /^\s*servers\s+(\d)/m.exec(text);
  element('count').value = servers ? servers[1] : '3';
  const question = questionOf(text);
  element('question').hidden = question === '';
  element('question').textContent = question;
}

/** Shows in the picture what the line with the text cursor has done. */
function showLine() {
  const { value, selectionStart, selectionEnd } = element('script');
  const line = value.slice(0, selectionStart).split('\n').length;
  if (selectionStart !== selectionEnd || !shown.data?.script.some((each) => each.line === line)) return;
  const { fromMicros, toMicros } = timesOf(shown.data, line);
  picture().showPart(fromMicros, toMicros);
}

/** Fills in what the lab has: scripts, and lines with buttons of their own. */
async function fillLesson() {
  const answer = await ask('lesson');
  if (answer === null) return;
  lesson = answer;
  document.title = 'Playground: ' + lesson.lab;
  fillMenu();
  element('forms').replaceChildren();
  for (const [form, example] of Object.entries(lesson.forms)) {
    const term = document.createElement('dt');
    term.textContent = form;
    const meaning = document.createElement('dd');
    meaning.textContent = example;
    element('forms').append(term, meaning);
  }
  const parts = { cluster: 'crash', network: 'partition', 'how-many': 'servers', clients: 'put', locks: 'acquire', groups: 'join' };
  for (const [id, verb] of Object.entries(parts)) element(id).hidden = !has(verb);
}

/** The version that the key has after this run: that many Puts were executed. */
function version() {
  const key = element('key').value;
  const isDone = (one) => one.key === key && one.what.startsWith('Put') && one.answer === 'OK';
  return (shown.data?.operations ?? []).filter(isDone).length;
}

function startButtons() {
  for (let count = 1; count <= 9; count++) element('count').append(new Option(count, count));
  for (const each of document.querySelectorAll('[data-wait]')) {
    each.onclick = () => change(withAction(element('script').value, 'wait ' + each.dataset.wait));
  }
  const client = () => `${element('client').value} ${element('key').value}`;
  const withLock = () => `${element('client').value} ${element('lock').value}`;
  const actions = {
    run: () => run(),
    back: () => change(withoutLastPart(element('script').value)),
    heal: () => act('heal'),
    partition,
    save,
    put: () => act(`put ${client()} ${nextValue(element('script').value)} ${version()}`),
    get: () => act('get ' + client()),
    acquire: () => act('acquire ' + withLock()),
    release: () => act('release ' + withLock()),
    join: () => act(`join ${element('client').value} ${element('group').value}`),
    leave: () => act(`leave ${element('client').value} ${element('group').value}`),
    disconnect: () => act('disconnect ' + element('client').value),
    recover: () => act('recover ' + element('client').value),
    lose: () => lose(''),
    'lose-reply': () => lose('reply to '),
    script: showLine,
  };
  for (const [id, action] of Object.entries(actions)) element(id).onclick = action;
  element('count').onchange = () =>
    change(withServers(element('script').value, element('count').value));
  element('scripts').onchange = () => {
    const chosen = menuEntries().find(({ value }) => value === element('scripts').value);
    keepEditor();
    startWith(chosen?.text ?? '');
    run();
  };
  element('script').oninput = keepEditor;
  element('name').oninput = keepEditor;
  addEventListener('pagehide', keepEditor);
  element('script').onkeydown = (event) => {
    if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
      event.preventDefault();
      run();
    }
  };
}

/** Runs the script again whenever the solution has changed, or a lost connection is back. */
async function followSolution() {
  let known = shown.version;
  while (true) {
    const version = await ask('solution?' + known);
    if (version === null) {
      known = 0;
      await new Promise((resolve) => setTimeout(resolve, RECONNECT_MILLIS));
    } else if (version !== known) {
      known = version;
      await fillLesson();
      await run();
    }
  }
}

async function start() {
  // This comes before the first await, so that nothing typed while the page loads is replaced.
  const session = restoreSession();
  if (session && element('script').value === '') {
    startWith(session.text);
    element('name').value = session.name;
  }
  startButtons();
  addStoredDrafts((await ask('drafts')) ?? []);
  await fillLesson();
  if (element('script').value === '') {
    startWith(lesson.first || (has('groups') ? 'groups 2\nwait 1\n' : 'wait 1\n'));
  }
  await run();
  followSolution();
}

start();
