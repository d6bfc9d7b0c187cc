// The Code view: draws one call, and moves between steps.

import { announce, closestData, element, html, patch, reveal, setAria } from '../../lib/dom.js';
import { at } from '../../lib/text.js';
import {
  adjacentLine,
  calleesOf,
  callOfStep,
  methodOfStep,
  nearestStep,
  omittedBetween,
  otherExecution,
  siteOfStep,
  trace,
} from '../../data/code.js';
import { linesAround } from '../../data/lines.js';
import { codePlace, placeOfStart } from '../../state/place.js';
import { moveWithin, visit } from '../../state/trail.js';
import { placeOfAbsence } from './absences.js';
import { evidenceParts } from './evidence.js';
import { statePane, toggleRow } from './fields.js';
import { fileAndLine, isAcrossRestart, methodTitle, whereAndWhen } from './links.js';
import { fillSharing, saveWithCode } from './sharing.js';
import { argumentChips, linksInSource, sourceRows } from './source.js';

let drawnPlace;

const callerOf = (step) => (callOfStep(step).caller >= 0 ? callOfStep(step).caller : undefined);

/** By button, the step that it leads to. Either end of a call leads to its caller. */
const MOVES = {
  'code-back': (step) => adjacentLine(step, -1) ?? callerOf(step),
  'code-forward': (step) => adjacentLine(step, 1) ?? callerOf(step),
  'code-into': (step) => calleesOf(linesAround(step).get(siteOfStep(step).line)?.steps ?? [])[0],
  'code-out': callerOf,
  'code-earlier': (step) => otherExecution(step, -1),
  'code-again': (step) => otherExecution(step, 1),
};

function moveBy(button) {
  const { step } = codePlace;
  const target = MOVES[button](step);
  if (target === undefined) return;
  if (callOfStep(target) !== callOfStep(step)) visit({ step: target });
  else if (omittedBetween(step, target) === 0) moveWithin(target);
  else moveWithin(target, 'The steps in between are not in this page.');
}

export const CODE_KEYS = {
  ArrowUp: () => moveBy('code-back'),
  ArrowDown: () => moveBy('code-forward'),
  ArrowRight: () => moveBy('code-into'),
  ArrowLeft: () => moveBy('code-out'),
  '[': () => moveBy('code-earlier'),
  ']': () => moveBy('code-again'),
  v: () => visit(placeOfStart(0)),
};

/** Prefers the current server, then the time between its restarts, and then the past. */
function visitNearest(...tests) {
  const { step } = codePlace;
  const near = [-1, 1].flatMap((by) => tests.map((test) => nearestStep(step, by, test)));
  const { incarnation } = callOfStep(step);
  const target = [
    ...near.filter((it) => it >= 0 && callOfStep(it).incarnation === incarnation),
    ...near,
    ...tests.map((test) => trace.steps.findLastIndex((_, it) => test(it))),
  ].find((it) => it >= 0);
  if (target === undefined) moveWithin(step, 'This page has no call of that method.');
  else visit({ step: target, note: 'This is the nearest such call that this page has.' });
}

function visitOtherMethod(line) {
  const { file } = methodOfStep(codePlace.step);
  const site = trace.sites.find(
    (it) => it.line === line && !it.isSilent && trace.methods[it.method].file === file,
  );
  if (!site || site.method === siteOfStep(codePlace.step).method) return;
  const { server } = callOfStep(codePlace.step);
  if (site.lastRuns.every((it) => it.server !== server)) {
    visit(placeOfAbsence(trace.sites.indexOf(site), codePlace.step));
    return;
  }
  const isInMethod = (step) => siteOfStep(step).method === site.method;
  visitNearest((step) => isInMethod(step) && siteOfStep(step).line === line, isInMethod);
}

export function startCode() {
  document.addEventListener('click', ({ target }) => {
    const { place } = closestData(target, '[data-place]');
    const { line } = closestData(target, '#code-source [data-line]');
    const toggle = /** @type {Element} */ (target).closest('#code-state [data-path]');
    if (toggle) {
      toggleRow(toggle);
      patch(element('code-state'), statePane(codePlace));
    } else if (place) {
      element('report').close();
      visit(JSON.parse(place));
    } else if (line && getSelection().isCollapsed) visitOtherMethod(Number(line));
  });
  for (const id of Object.keys(MOVES)) element(id).onclick = () => moveBy(id);
  element('code-methods').onchange = () =>
    visitNearest((step) => methodOfStep(step).name === element('code-methods').value);
  element('save-with-code').onclick = saveWithCode;
}

export function fillCode() {
  for (const id of ['show-code', 'go-to-code']) element(id).hidden = !trace;
  fillSharing();
  if (!trace) return;
  const names = [...new Set(trace.steps.map((_, step) => methodOfStep(step).name))].sort();
  patch(
    element('code-methods'),
    names.map((name) => html('option', {}, name)),
  );
  element('code-extent').textContent = trace.isSameRun
    ? `The record ends at ${at(trace.endMicros)}.`
    : 'This is a rerun in which waiting threads were woken early, so its times and values differ from the other views.';
}

export function drawCode() {
  if (drawnPlace === codePlace) return;
  const { step, note, value, field, absent } = codePlace;
  const [source, evidence] = [element('code-source'), element('code-evidence')];
  const isPast = nearestStep(step, 1, (it) => isAcrossRestart(step, it)) !== undefined;
  const title = `${methodTitle(methodOfStep(step))} (${fileAndLine(step)}) on ${whereAndWhen(step)}${isPast ? ', before a restart' : ''}`;
  const keepsFocus = document.activeElement.closest(
    '#code-tools, #code-path, #code-changes, #code-later, #code-starts',
  );
  element('code-title').textContent = title;
  element('code-note').textContent = note ?? '';
  element('code-methods').value = methodOfStep(step).name;
  for (const [id, move] of Object.entries(MOVES))
    setAria(element(id), 'disabled', move(step) === undefined);
  patch(element('code-arguments'), argumentChips(codePlace));
  patch(source, sourceRows(codePlace));
  patch(evidence, evidenceParts(codePlace));
  patch(element('code-state'), statePane(codePlace));
  const isSameQuestion =
    value === drawnPlace?.value && field === drawnPlace?.field && absent === drawnPlace?.absent;
  if (!isSameQuestion) evidence.scrollTop = 0;
  const stage =
    trace.starts[0].reason === 'STAGE' && evidence.querySelector('#code-starts [aria-current]');
  if (stage && evidence.firstElementChild.id === 'code-starts') reveal(stage, evidence);
  const change = element('code-state').querySelector('.changed');
  if (codePlace.expanded !== undefined) element('code-state').scrollTop = 0;
  else if (change) reveal(change, element('code-state'));
  const row = source.querySelector('.current');
  if (row && drawnPlace && methodOfStep(drawnPlace.step) === methodOfStep(step))
    reveal(row, source);
  else row?.scrollIntoView({ block: 'center' });
  // From there, Tab leads to the line's values.
  if (!keepsFocus) (row?.querySelector('button') ?? source).focus({ preventScroll: true });
  announce(`${title}. ${note ?? ''}`);
  drawnPlace = codePlace;
}

/** Where the links at a place lead. The benchmark counts clicks with this. */
export function linksAt(place, includesStarts) {
  const parts = html('div', {}, argumentChips(place), linksInSource(place), evidenceParts(place));
  if (!includesStarts) parts.querySelector('#code-starts').remove();
  return [...parts.querySelectorAll('button:not([tabindex])')].map((it) =>
    JSON.parse(it.getAttribute('data-place')),
  );
}
