// The head of the page, and its tools: filters, search, zoom.

// ---- The head of the page

function fillHead() {
  const { run, verdict, notes } = data;
  document.title = oneLine(`${verdict.result}: ${run.test}`);
  element('result').textContent = verdict.result;
  element('result').className = verdict.result;
  element('sentence').textContent = oneLine(verdict.sentence);
  element('test').textContent = oneLine(run.test);
  element('seed').textContent =
    'seed ' + run.seed + (run.isSimulated ? ', simulated' : ', in real time');
  element('replay').textContent = run.replay;
  element('again').hidden = run.replay === '';
  element('notes').textContent = notes.map(oneLine).join('\n');
  element('noted').hidden = notes.length === 0;
  element('show-notes').onclick = showNotes;
  element('lines').textContent = verdict.lines.join('\n');
  element('found').textContent = verdict.found
    .flatMap(({ sentence, details }) => [sentence, ...details.map((detail) => '    ' + detail)])
    .join('\n');
  for (const id of ['found-head', 'found']) element(id).hidden = verdict.found.length === 0;
  element('explanation').hidden = verdict.lines.length + verdict.found.length === 0;
  element('explanation').open = verdict.result === 'FAILED';
  element('lanes').setAttribute(
    'aria-label',
    `Timeline. ${verdict.result}: ${verdict.sentence} Press n for the next error, or ? for keyboard shortcuts.`,
  );
  element('copy').onclick = copy;
  fillScript(run.asScript);
}

function fillScript(script) {
  element('show-script').hidden = !script;
  if (!script) return;
  element('run-script').textContent = script.run;
  element('play-script').textContent = script.play;
  element('script-text').textContent = script.text;
  element('show-script').onclick = () => element('as-script').showModal();
}

function showNotes() {
  const isShown = element('notes').hidden;
  element('notes').hidden = !isShown;
  element('show-notes').setAttribute('aria-expanded', String(isShown));
  fitCanvas();
}

/** Copies the command. If the browser refuses, selects it to be copied by hand. */
async function copy() {
  try {
    await navigator.clipboard.writeText(data.run.replay);
    element('copy').textContent = 'Copied';
  } catch {
    getSelection().selectAllChildren(element('replay'));
    element('copy').textContent = 'Selected; press Ctrl+C to copy';
  }
}

// ---- The tools

function fillTools() {
  fillKinds();
  fillMarks();
  fillServers();
  fillResults();
  fillKeys();
  element('errors').hidden = pane.errors.length === 0;
}

function fillKinds() {
  const { kinds, empty, from } = data.messages;
  const add = (...what) => chip('kinds', ...what);
  kinds.forEach((kind, i) =>
    add(kind.name, true, (on) => (shown.kinds[i] = on), symbol('line', kindColour(kind))),
  );
  if (empty.includes(1)) {
    add('heartbeats', shown.heartbeats, (on) => (shown.heartbeats = on), symbol('line', 'faint'));
  }
  add('replies', true, (on) => (shown.replies = on), symbol('line dashed', 'faint'));
  add('lost', true, (on) => (shown.lost = on), symbol('', 'cut', '✕'));
  add('all arrows', false, (on) => (shown.allArrows = on)).title =
    'Draw every message as an arrow, even when there are too many to read';
  element('kinds').hidden = from.length === 0;
}

function fillMarks() {
  const counts = Object.entries(markCounts()).filter(([kind]) => kind !== 'ERROR');
  for (const [kind, count] of counts) {
    const { sign, name, colour } = MARKS[kind];
    const change = (on) => (shown.marks[kind] = on);
    const label = chip('marks', name, shown.marks[kind], change, symbol('', colour, sign));
    label.title = `${count} in this run`;
  }
  element('marks').hidden = counts.length === 0;
}

function fillServers() {
  const groups = new Set(data.servers.map(({ number }) => groupOf(number)));
  if (groups.size > 1) {
    for (const { number: group } of lanesOf('group')) {
      const label = chip('servers', `group ${group}`, isGroupOpen(group), (on) =>
        showGroup(group, on),
      );
      label.querySelector('input').dataset.group = group;
    }
    if (data.shards.length > 0 && shown.key !== '') {
      chip('servers', 'all shards', false, (on) => (shown.allShards = on));
    }
  } else {
    for (const { number } of data.servers) {
      chip('servers', 'S' + number, true, (on) => showServer(number, on));
    }
  }
  element('servers').hidden = data.servers.length < 2;
}

/** Adds a check box with a name and an optional symbol to the element with this id. */
function chip(id, name, isOn, change, picture) {
  const label = document.createElement('label');
  label.className = 'chip';
  const box = document.createElement('input');
  box.type = 'checkbox';
  box.checked = isOn;
  box.onchange = () => {
    change(box.checked);
    redraw();
  };
  label.append(box, ...(picture ? [picture] : []), beginning(name, 40));
  element(id).append(label);
  return label;
}

function symbol(classes, colour, sign = '') {
  const made = withText('i', sign);
  made.className = classes;
  made.style.color = `var(--${colour})`;
  return made;
}

function showServer(number, isOn) {
  if (isOn) shown.hiddenServers.delete(number);
  else shown.hiddenServers.add(number);
}

// Fills the legend of the operations' colours.
function fillResults() {
  for (const name of Object.values(RESULTS)) {
    const label = document.createElement('span');
    label.className = 'chip';
    const picture = symbol('box ' + name, 'ink');
    picture.style.backgroundColor = `var(--${name})`;
    label.append(picture, name);
    element('results').append(label);
  }
  element('results').hidden = data.operations.length === 0;
}

function fillKeys() {
  const keys = withoutEmpty([...new Set(data.operations.map(({ key }) => key))]);
  element('keyed').hidden = keys.length < 2;
  for (const key of keys.sort().slice(0, 500)) element('keys').append(new Option('', key));
  element('key').value = shown.key;
  element('key').oninput = showKey;
  element('all-keys').onclick = () => {
    element('key').value = '';
    showKey();
  };
  showKey();
}

function showKey() {
  shown.key = element('key').value;
  element('all-keys').hidden = shown.key === '';
  element('keyed').classList.toggle('on', shown.key !== '');
  redraw();
}

function startTools() {
  const buttons = {
    in: () => zoom(0.6),
    out: () => zoom(1 / 0.6),
    home: showStart,
    whole: showWhole,
    'next-error': () => goToError(1),
    'previous-error': () => goToError(-1),
    'next-hit': () => goToHit(1),
    'previous-hit': () => goToHit(-1),
    'keys-help': () => element('help').showModal(),
    close: () => choose(null),
    beside: () => showBeside(!isBeside),
    svg: saveSvg,
    scheme: () => setScheme(document.documentElement.dataset.scheme === 'dark' ? 'light' : 'dark'),
  };
  for (const [id, action] of Object.entries(buttons)) element(id).onclick = action;
  const find = element('find');
  let waiting;
  find.oninput = () => {
    clearTimeout(waiting);
    waiting = setTimeout(seek, 150);
  };
  find.onkeydown = (event) => {
    if (event.key === 'Escape') element('lanes').focus();
    if (event.key !== 'Enter') return;
    clearTimeout(waiting);
    seek();
    goToHit(event.shiftKey ? -1 : 1);
  };
}
