// The time cursor, which both views share.

import { selected } from './controls.js';
import { clamp } from './dom.js';
import { redraw } from './frames.js';
import { TYPES, moment } from './items.js';
import { closeMenu, playground } from './menu.js';
import { mainRun, statesInWords } from './moment.js';
import { colors, line, pen, writeLabel } from './paint.js';
import { playback, stopPlaying } from './playback.js';
import { data, firstAtLeast, pane } from './run.js';
import { announce, currentView } from './shell.js';
import { at } from './text.js';
import { AXIS, bringIntoView, isInPlot, show, view, xOf } from './view.js';

/** @type {Moment} */
export let cursor = { micros: 0, event: Infinity };

/** Puts the cursor where a new run opens, without recording that in the address. */
export function resetCursor(moment) {
  cursor = moment;
}

export function setCursor(micros, event = Infinity, step = undefined) {
  cursor = { micros: clamp(micros, 0, mainRun.endMicros), event, step };
  closeMenu();
  if (!playback) saveAddress();
  redraw();
}

/** Pans the timeline if the cursor has left it. */
export function followCursor() {
  if (view.scale === undefined) return;
  if (cursor.micros < view.fromMicros || cursor.micros > view.toMicros) {
    bringIntoView(moment(cursor.micros));
  }
}

/** Moves to the next or previous event, of the selected server or of all. */
export function stepCursor(by, ofOne) {
  const lane = ofOne && selected ? TYPES[selected.type].lane(selected) : null;
  const number = lane?.kind === 'server' ? lane.number : -1;
  if (!pane.eventMicros.has(number)) pane.eventMicros.set(number, eventMicrosOf(number));
  const micros = pane.eventMicros.get(number);
  const place =
    by > 0
      ? firstAtLeast(micros.length, (i) => micros[i], cursor.micros + 1)
      : firstAtLeast(micros.length, (i) => micros[i], cursor.micros) - 1;
  if (place < 0 || place >= micros.length) return;
  stopPlaying();
  setCursor(micros[place]);
  followCursor();
  announce(statesInWords());
}

/** The sorted times of events at a server; -1 for all servers. */
function eventMicrosOf(number) {
  const isIt = (server) => number < 0 || server === number;
  const micros = [];
  for (const { number: server, states } of data.cluster.servers) {
    if (isIt(server)) for (const { atMicros } of states) micros.push(atMicros);
  }
  for (const { atMicros, server } of data.marks) if (isIt(server)) micros.push(atMicros);
  const { from, to, parties, sentMicros, deliveredMicros } = data.messages;
  for (let i = 0; i < from.length; i++) {
    if (isIt(parties[from[i]].number)) micros.push(sentMicros[i]);
    if (isIt(parties[to[i]].number) && deliveredMicros[i] >= 0) micros.push(deliveredMicros[i]);
  }
  return [...new Set(micros)].sort((a, b) => a - b);
}

export function drawCursor() {
  const x = xOf(cursor.micros);
  if (isInPlot(x)) {
    pen.setLineDash([6, 2]);
    line(colors.hit, x, AXIS, x, view.bottom);
    pen.setLineDash([]);
    const left = Math.min(x, view.width - 78);
    writeLabel(at(cursor.micros, 1), left, AXIS / 2, 90, colors.paper, colors.hit);
  }
}

// ---- The address holds the view, the cursor and the range: #view=timeline&t=2.8348&from=2.4&to=3

let addressTimer;

/** Waits for a pause, because browsers limit how often a page may change its address. */
export function saveAddress() {
  if (playground.server) return; // its next run may be a different one
  clearTimeout(addressTimer);
  addressTimer = setTimeout(() => {
    const seconds = (micros) => (micros / 1e6).toFixed(6);
    const address = new URLSearchParams({ view: currentView, t: seconds(cursor.micros) });
    if (Number.isFinite(cursor.event)) address.set('event', String(cursor.event));
    if (view.scale !== undefined) {
      address.set('from', seconds(view.fromMicros));
      address.set('to', seconds(view.toMicros));
    }
    try {
      history.replaceState(null, '', '#' + address);
    } catch {
      // Some browsers do not allow this for files.
    }
  }, 100);
}

export const addressValue = (name) => new URLSearchParams(location.hash.slice(1)).get(name);

export function readAddress() {
  const number = (name) => Number.parseFloat(addressValue(name));
  const micros = (name) => Math.round(number(name) * 1e6);
  if (currentView === 'timeline' && micros('to') > micros('from'))
    show(micros('from'), micros('to'));
  if (Number.isFinite(micros('t'))) {
    setCursor(micros('t'), Number.isFinite(number('event')) ? number('event') : Infinity);
  }
}
