// The timeline's tools: filters, search and zoom.

import { element, html } from '../../lib/dom.js';
import { required } from '../../lib/required.js';
import { beginning, withoutEmpty } from '../../lib/text.js';
import { MARKS, RESULTS } from '../../data/names.js';
import { groupOf } from '../../data/run.js';
import { isGroupOpen, markCounts, showServer, shown } from '../../state/filters.js';
import { redraw } from '../../state/frames.js';
import { data, lanesOf, pane } from '../../state/pane.js';
import { isBeside } from '../../state/place.js';
import { clearSelection } from '../../state/story.js';
import { showStart, showWhole, zoom } from '../../state/viewport.js';
import { goToError, goToHit, seek, showBeside } from './controls.js';
import { showGroup } from './groups.js';
import { kindColor } from './messages.js';
import { saveSvg } from './svg.js';

export function fillTools() {
  fillKinds();
  fillMarks();
  fillServers();
  fillClients();
  fillResults();
  fillKeys();
  element('errors').hidden = pane.errors.length === 0;
}

function fillKinds() {
  const { kinds, empty, from } = data.messages;
  const add = chip.bind(null, 'kinds');
  kinds.forEach((kind, i) =>
    add(kind.name, true, (on) => (shown.kinds[i] = on), symbol('line', kindColor(kind))),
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
    const { sign, name, color } = MARKS[kind];
    /** @param {boolean} isOn */
    const change = (isOn) => (shown.marks[kind] = isOn);
    const label = chip('marks', name, shown.marks[kind], change, symbol('', color, sign));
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
      required(label.querySelector('input')).dataset.group = String(group);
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

function fillClients() {
  element('others').hidden = shown.allClients;
  if (shown.allClients) return;
  const others = pane.callers.size - pane.involvedClients.size;
  chip('others', `${others} uninvolved clients`, false, (on) => (shown.allClients = on));
}

/**
 * Adds a check box with a name and an optional symbol to the element with this id.
 *
 * @param {string} id
 * @param {string} name
 * @param {boolean} isOn
 * @param {(isOn: boolean) => void} change
 * @param {HTMLElement} [picture]
 */
function chip(id, name, isOn, change, picture) {
  const box = html('input', { type: 'checkbox', checked: isOn && '' });
  box.onchange = () => {
    change(box.checked);
    redraw();
  };
  return element(id).appendChild(
    html('label', { class: 'chip' }, box, picture, beginning(name, 40)),
  );
}

/**
 * @param {string} classes
 * @param {string} color
 */
function symbol(classes, color, sign = '') {
  const made = html('i', { class: classes }, sign);
  made.style.color = `var(--${color})`;
  return made;
}

// Fills the legend of the operations' colors.
function fillResults() {
  for (const name of Object.values(RESULTS)) {
    const picture = symbol('box ' + name, 'ink');
    picture.style.backgroundColor = `var(--${name})`;
    element('results').append(html('span', { class: 'chip' }, picture, name));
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
    for (const box of element('others').querySelectorAll('input')) if (!box.checked) box.click();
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

export function startTools() {
  const buttons = {
    in: () => zoom(0.6),
    out: () => zoom(1 / 0.6),
    home: showStart,
    whole: showWhole,
    'next-error': () => goToError(1),
    'previous-error': () => goToError(-1),
    'next-hit': () => goToHit(1),
    'previous-hit': () => goToHit(-1),
    close: clearSelection,
    beside: () => showBeside(!isBeside),
    svg: saveSvg,
  };
  for (const [id, action] of Object.entries(buttons)) element(id).onclick = action;
  document.addEventListener('pointerdown', ({ target }) => {
    if (target instanceof Node && !element('filters').contains(target))
      element('filters').open = false;
  });
  const find = element('find');
  /** @type {number | undefined} */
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
