// The time cursor, and a panel at the right with the state of each server at that time.

const SIDE = 236; // pixels
const NARROW = 900; // a window of this width has no room for the panel

let cursorMicros = 0;

const sideWidth = (width) => (width > NARROW && data.servers.length > 0 ? SIDE : 0);

function setCursor(micros) {
  cursorMicros = Math.max(0, Math.min(data.endMicros, micros));
  saveAddress();
  element('said').textContent = statesInWords();
  redraw();
}

/** Moves to the next or previous event, of the selected server or of all. */
function stepCursor(by, ofOne) {
  const lane = ofOne && selected ? TYPES[selected.type].lane(selected) : null;
  const number = lane?.kind === 'server' ? lane.number : -1;
  if (!pane.eventMicros.has(number)) pane.eventMicros.set(number, eventMicrosOf(number));
  const micros = pane.eventMicros.get(number);
  const place =
    by > 0
      ? firstAtLeast(micros.length, (i) => micros[i], cursorMicros + 1)
      : firstAtLeast(micros.length, (i) => micros[i], cursorMicros) - 1;
  if (place < 0 || place >= micros.length) return;
  setCursor(micros[place]);
  if (cursorMicros < view.fromMicros || cursorMicros > view.toMicros) {
    bringIntoView(moment(cursorMicros));
  }
}

/** The sorted times of events at a server; -1 for all servers. */
function eventMicrosOf(number) {
  const isIt = (server) => number < 0 || server === number;
  const micros = [];
  for (const { number: server, roles, commit, applied, known } of data.servers) {
    if (!isIt(server)) continue;
    for (const list of [roles, commit, applied, known])
      for (const { atMicros } of list) micros.push(atMicros);
  }
  for (const { atMicros, server } of data.marks) if (isIt(server)) micros.push(atMicros);
  const { from, to, parties, sentMicros, deliveredMicros } = data.messages;
  for (let i = 0; i < from.length; i++) {
    if (isIt(parties[from[i]].number)) micros.push(sentMicros[i]);
    if (isIt(parties[to[i]].number) && deliveredMicros[i] >= 0) micros.push(deliveredMicros[i]);
  }
  return [...new Set(micros)].sort((a, b) => a - b);
}

/** The state of a server at the cursor, mostly in words. Unknown values are empty. */
function stateOf(lane) {
  const role = begunAt(lane.phases, cursorMicros);
  const { commit = '', applied = '' } = begunAt(lane.progress, cursorMicros) ?? {};
  const { vote = '', log = '', match = '', snapshot } = begunAt(lane.known, cursorMicros) ?? {};
  const covered = snapshot ? 'snapshot through ' + snapshot : '';
  return {
    commit,
    applied,
    log,
    match,
    covered,
    role: role ? roleText(role) + (vote === '' ? '' : ', voted ' + vote) : '',
    logText: withoutEmpty([covered, log === '' ? '' : 'log ' + log]).join(', '),
    matchText: match === '' ? '' : 'match ' + match,
  };
}

function statesInWords() {
  const lines = lanesOf('server').map((lane) => {
    const { role, commit, applied, logText, matchText } = stateOf(lane);
    const indices = commit === '' ? '' : `committed ${commit}, applied ${applied}`;
    const parts = role === '' ? [] : [role, logText, indices, matchText];
    return `${lane.name}: ${withoutEmpty(parts).join(', ')}`;
  });
  return ['At ' + at(cursorMicros, 1), ...lines].join('\n');
}

// ---- Drawing

function drawCursor() {
  const x = xOf(cursorMicros);
  if (isInPlot(x)) {
    pen.setLineDash([6, 2]);
    line(colours.hit, x, AXIS, x, view.bottom);
    pen.setLineDash([]);
    const left = Math.min(x, view.width - 78);
    writeLabel(at(cursorMicros, 1), left, AXIS / 2, 90, colours.paper, colours.hit);
  }
  if (sideWidth(view.full) > 0) drawSide();
}

function drawSide() {
  const left = view.width + 8;
  fillBox(colours.paper, view.width, 0, view.full, view.height);
  line(colours.edge, view.width + 0.5, 0, view.width + 0.5, view.bottom);
  write('At ' + at(cursorMicros, 1), left, AXIS / 2, SIDE - 12, colours.hit, BOLD);
  const all = visibleLanes('server');
  const range = indexRange(all);
  for (const lane of all) drawState(lane, left, range);
  for (const lane of [...visibleLanes('shard'), ...visibleLanes('group')]) {
    const phase = begunAt(lane.phases, cursorMicros);
    if (phase && (lane.kind === 'shard' || existsIn(lane, cursorMicros, cursorMicros))) {
      write(phaseTitle(lane, phase), left, lane.y + 8, SIDE - 12, colours.ink);
    }
  }
}

/** The range of indices in all logs at the cursor, limited to what can be seen. */
function indexRange(all) {
  const runs = all.flatMap((lane) => logRuns(stateOf(lane).log));
  const last = Math.max(1, ...runs.map((run) => run.to));
  return { first: Math.max(Math.min(last, ...runs.map((run) => run.from)), last - 150), last };
}

/** Parses a log into runs of equal terms: {from, to, term}. */
function logRuns(log) {
  return [...log.matchAll(/(?:(\d+)-)?(\d+) t(\d+|\?)/g)].map(([, from, to, term]) => ({
    from: Number(from ?? to),
    to: Number(to),
    term,
  }));
}

/** The indices in as many words as fit. */
function indicesText({ commit, applied }, covered, room) {
  if (commit === '') return covered;
  const end = covered === '' ? '' : ', ' + covered;
  const texts = [
    `committed ${commit}, applied ${applied}${end}`,
    `c ${commit}, a ${applied}${end}`,
  ];
  return firstFitting(texts, room) ?? texts[1];
}

function drawState(lane, left, range) {
  const state = stateOf(lane);
  const { role, log, match, covered, logText, matchText } = state;
  if (role === '') return;
  const room = SIDE - 16;
  const rows = Math.max(1, Math.floor(lane.height / 14));
  const last = withoutEmpty([matchText, logText]);
  // If there is no room for the text of the log, the snapshot is shown with the other indices.
  const indices = indicesText(state, rows >= 3 + last.length ? '' : covered, room);
  const parts = [
    (y) => write(role, left, y, room, colours.ink, BOLD),
    (y) => write(indices, left, y, room, colours.ink),
    (y) => drawLog(log, left, y, room, range),
    ...last.map((text) => (y) => write(text, left, y, room, colours.faint)),
  ];
  const inOneLine = withoutEmpty([role, indices]).join(', ');
  if (rows === 1) parts[0] = (y) => write(inOneLine, left, y, room, colours.ink);
  parts.slice(0, rows).forEach((part, row) => part(lane.y + 8 + row * 13));
  drawn.states.push(withoutEmpty([role, indices, log, match]).join('; '));
}

/** Draws a log in the colours of its terms. An index has the same x position for all servers. */
function drawLog(log, left, y, room, { first, last }) {
  const width = room / (last - first + 1);
  for (const { from, to, term } of logRuns(log)) {
    if (to < first) continue;
    const x1 = left + (Math.max(from, first) - first) * width;
    const x2 = left + (to - first + 1) * width;
    fillBox(term === '?' ? colours.edge : colours['term-' + (term % 5)], x1, y - 5, x2 - 1, y + 6);
    const indices = from === to ? to : `${from}-${to}`;
    const text = firstFitting([`${indices} t${term}`, `t${term}`], x2 - x1 - 3);
    if (text !== undefined) write(text, x1 + 2, y + 1, x2 - x1, colours['on-result']);
  }
}

// ---- The address has the cursor and the range: #t=2.8348&from=2.4&to=3

function saveAddress() {
  const seconds = (micros) => (micros / 1e6).toFixed(6);
  const { fromMicros, toMicros } = view;
  const place = `#t=${seconds(cursorMicros)}&from=${seconds(fromMicros)}&to=${seconds(toMicros)}`;
  try {
    history.replaceState(null, '', place);
  } catch {
    // Some browsers do not allow this for files.
  }
}

function readAddress() {
  const told = new URLSearchParams(location.hash.slice(1));
  const micros = (name) => (told.has(name) ? Number(told.get(name)) * 1e6 : NaN);
  if (Number.isFinite(micros('from')) && micros('to') > micros('from')) {
    show(micros('from'), micros('to'));
  }
  if (Number.isFinite(micros('t'))) setCursor(micros('t'));
}
