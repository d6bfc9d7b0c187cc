// The user's place, as the page's address: #view=timeline&t=2.8348&from=2.4&to=3

import { trace } from '../data/code.js';
import { mainRun } from '../data/run.js';
import { steps } from '../data/steps.js';
import { cursor, setCursor } from './cursor.js';
import { currentView } from './mode.js';
import { codePlace } from './place.js';
import { show, view } from './viewport.js';

/** The file may have been rewritten since an address was saved, and its steps with it. */
const fingerprint = () => `${mainRun.endMicros}-${trace?.steps.length}-${trace?.values.length}`;

export function currentAddress() {
  const seconds = (micros) => (micros / 1e6).toFixed(6);
  const address = new URLSearchParams({ view: currentView });
  if (currentView !== 'code') {
    address.set('t', seconds(cursor.micros));
    if (Number.isFinite(cursor.event)) address.set('event', String(cursor.event));
    if (cursor.step !== undefined) address.set('step', String(cursor.step));
  }
  if (currentView === 'timeline') {
    address.set('from', seconds(view.fromMicros));
    address.set('to', seconds(view.toMicros));
  }
  if (trace) {
    address.set('code', String(codePlace.step));
    address.set('run', fingerprint());
  }
  return '#' + address;
}

export const addressValue = (name) => new URLSearchParams(location.hash.slice(1)).get(name);

const addressNumber = (name) => Number.parseFloat(addressValue(name));

/** The step of the Code view that the address names, if it is one of this run's. */
export function addressedCodeStep() {
  const step = addressNumber('code');
  return addressValue('run') === fingerprint() && trace?.steps[step] ? step : undefined;
}

/** Moves the cursor and the timeline's range to where the address says. */
export function showAddressedTime() {
  const micros = (name) => Math.round(addressNumber(name) * 1e6);
  if (currentView === 'timeline' && micros('to') > micros('from')) {
    show(micros('from'), micros('to'));
  }
  if (!Number.isFinite(micros('t'))) return;
  const [event, step] = [addressNumber('event'), addressNumber('step')];
  setCursor(
    micros('t'),
    Number.isFinite(event) ? event : Infinity,
    steps[step]?.atMicros === micros('t') ? step : undefined,
  );
}
