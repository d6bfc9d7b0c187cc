// The Code view: draws one call, and moves between steps.

import {
  announce,
  closest,
  closestData,
  element,
  html,
  patch,
  reveal,
  setAria,
} from '../../lib/dom.js';
import { required } from '../../lib/required.js';
import { at, oneLine } from '../../lib/text.js';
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
import { isSubmitOf } from '../../data/item-steps.js';
import { linesAround } from '../../data/lines.js';
import { mainRun } from '../../data/run.js';
import {
  NEAR_MICROS,
  firstStepFrom,
  hasSubject,
  moveWithin,
  shownExecution,
  visitCode,
} from '../../state/execution.js';
import { currentPlace, cursor, selected } from '../../state/place.js';
import { placeOfAbsence } from './absences.js';
import { evidenceParts, startSection } from './evidence.js';
import { statePane, toggleRow } from './fields.js';
import { fileAndLine, isAcrossRestart, methodTitle, placeLink, whereAndWhen } from './links.js';
import { fillSharing, saveWithCode } from './sharing.js';
import { argumentChips, sourceRows, whyNotRun } from './source.js';

/**
 * The place and the execution of the last frame.
 *
 * @type {Place | undefined}
 */
let drawnPlace;
/** @type {CodePlace | undefined} */
let drawnCode;

/** Why a link has led to this execution. An address has only the key. */
const NOTES = new Map([
  ['gap', 'The steps in between are not in this page.'],
  ['nearest-call', 'This is the nearest such call that this page has.'],
  ['no-call', 'This page has no call of that method.'],
  ['no-execution', 'This page has no execution of that line.'],
  ['other-time', 'This page has no execution of this line at that time, so it shows another one.'],
  [
    'last-run',
    'The text does not say which execution it means, so this is the last one that this page has.',
  ],
]);

/** @param {CodePlace} code */
function notesOn({ step, note = '', skipped = -1, within }) {
  const suspect = trace.starts.find((it) => it.reason === 'SUSPECT' && it.step === step);
  const reason = within === undefined ? NOTES.get(note) : whyNotRun(skipped, within);
  const named = mainRun.operations.find((it) => it.alias && isSubmitOf(step, it));
  return [
    timeNote(step),
    named && `In the other views, this call is ${oneLine(named.what)}.`,
    reason ?? (suspect && `The report says: ${suspect.remark}`),
  ].filter(Boolean);
}

/**
 * Says so if a step did not run at the page's moment.
 *
 * @param {number} step
 */
function timeNote(step) {
  if (!trace.isSameRun) {
    return 'This is a rerun in which waiting threads were woken early, so its times and values differ from the other views.';
  }
  const now = at(cursor.micros);
  if (at(trace.steps[step].micros) === now) return '';
  const elapsed = cursor.micros - trace.steps[step].micros;
  if (trace.waiting.includes(step) && elapsed > 0)
    return `At ${now}, this thread is still waiting here.`;
  const shortly = Math.abs(elapsed) <= NEAR_MICROS ? 'shortly ' : '';
  return `This line ran ${shortly}${elapsed > 0 ? 'before' : 'after'} ${now}.`;
}

/**
 * The time on the clock, in the record's own terms.
 *
 * @param {number} step
 */
const clockAt = (step) => (trace.isSameRun ? cursor.micros : trace.steps[step].micros);

/** @param {number} step */
const callerOf = (step) => (callOfStep(step).caller >= 0 ? callOfStep(step).caller : undefined);

/**
 * By button, the step that it leads to. Either end of a call leads to its caller.
 *
 * @type {Record<string, (step: number) => number | undefined>}
 */
const MOVES = {
  'code-back': (step) => adjacentLine(step, -1) ?? callerOf(step),
  'code-forward': (step) => adjacentLine(step, 1) ?? callerOf(step),
  'code-into': (step) => calleesOf(linesAround(step).get(siteOfStep(step).line)?.steps ?? [])[0],
  'code-out': callerOf,
  'code-earlier': (step) => otherExecution(step, -1, clockAt(step)),
  'code-again': (step) => otherExecution(step, 1, clockAt(step)),
};

/** @param {string} button */
function moveBy(button) {
  const step = shownExecution()?.step;
  if (step === undefined) return;
  const target = MOVES[button](step);
  if (target === undefined) return;
  if (callOfStep(target) !== callOfStep(step)) visitCode({ step: target });
  else if (omittedBetween(step, target) === 0) moveWithin(target);
  else moveWithin(target, 'gap');
}

/** @type {Keys} */
export const CODE_KEYS = {
  ArrowUp: () => moveBy('code-back'),
  ArrowDown: () => moveBy('code-forward'),
  ArrowRight: () => moveBy('code-into'),
  ArrowLeft: () => moveBy('code-out'),
  '[': () => moveBy('code-earlier'),
  ']': () => moveBy('code-again'),
};

/**
 * Prefers the current server, then the time between its restarts, and then the past.
 *
 * @param {...((step: number) => boolean)} tests
 */
function visitNearest(...tests) {
  const step = shownExecution()?.step ?? Math.max(0, firstStepFrom(cursor.micros) - 1);
  const near = [-1, 1].flatMap((by) => tests.map((test) => nearestStep(step, by, test) ?? -1));
  const { incarnation } = callOfStep(step);
  const target = [
    ...near.filter((it) => it >= 0 && callOfStep(it).incarnation === incarnation),
    ...near,
    ...tests.map((test) => trace.steps.findLastIndex((_, it) => test(it))),
  ].find((it) => it >= 0);
  if (target === undefined) moveWithin(step, 'no-call');
  else visitCode({ step: target, note: 'nearest-call' });
}

/** @param {number} line */
function visitOtherMethod(line) {
  const { step: current } = required(shownExecution());
  const { file } = methodOfStep(current);
  const site = trace.sites.find(
    (it) => it.line === line && !it.isSilent && trace.methods[it.method].file === file,
  );
  if (!site || site.method === siteOfStep(current).method) return;
  const { server } = callOfStep(current);
  if (site.lastRuns.every((it) => it.server !== server)) {
    visitCode(placeOfAbsence(trace.sites.indexOf(site), current));
    return;
  }
  /** @param {number} step */
  const isInMethod = (step) => siteOfStep(step).method === site.method;
  visitNearest((step) => isInMethod(step) && siteOfStep(step).line === line, isInMethod);
}

export function startCode() {
  document.addEventListener('click', ({ target }) => {
    const { place } = closestData(target, '[data-place]');
    const { line } = closestData(target, '#code-source [data-line]');
    const toggle = closest(target, '#code-state [data-path]');
    if (toggle) {
      toggleRow(toggle);
      patch(element('code-state'), statePane(required(shownExecution())));
    } else if (place) {
      element('report').close();
      visitCode(JSON.parse(place));
    } else if (line && getSelection()?.isCollapsed) visitOtherMethod(Number(line));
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
    : '';
}

export function drawCode() {
  if (drawnPlace === currentPlace) return;
  drawnPlace = currentPlace;
  const code = shownExecution();
  element('code-clock').textContent = at(cursor.micros);
  for (const [id, move] of Object.entries(MOVES))
    setAria(element(id), 'disabled', !code || move(code.step) === undefined);
  element('code-methods').value = code ? methodOfStep(code.step).name : '';
  element('code-note').textContent = code ? notesOn(code).join(' ') : '';
  element('code-state').hidden = !code;
  if (code) drawExecution(code);
  else drawNoRecord();
  announce(`${element('code-title').textContent}. ${element('code-note').textContent}`);
  drawnCode = code;
}

/** @type {Partial<Record<ItemType, string>>} */
const SUBJECTS = { operation: 'operation', message: 'message', role: 'server', mark: 'event' };

/** Leaves the moment as it is, and offers the recorded steps on either side of it. */
function drawNoRecord() {
  const { micros } = cursor;
  const next = firstStepFrom(micros);
  const reason =
    micros > trace.endMicros
      ? `The record ends at ${at(trace.endMicros)}.`
      : 'Either none of it ran then, or it is precompiled, or this page did not keep those steps.';
  /**
   * @param {number} step
   * @param {string} label
   */
  const link = (step, label) =>
    step in trace.steps && placeLink({ step }, {}, `${label}: ${whereAndWhen(step)}`);
  const subject = hasSubject() ? ` for the selected ${SUBJECTS[required(selected).type]}` : '';
  element('code-title').textContent = `No record of your code${subject} near ${at(micros)}`;
  for (const id of ['code-arguments', 'code-state']) patch(element(id));
  patch(
    element('code-source'),
    html(
      'div',
      { id: 'no-record' },
      html('p', {}, reason),
      link(next - 1, 'Previous recorded line'),
      link(next, 'Next recorded line'),
    ),
  );
  patch(element('code-evidence'), startSection());
}

/** @param {CodePlace} code */
function drawExecution(code) {
  const { step, value, field, absent } = code;
  const [source, evidence] = [element('code-source'), element('code-evidence')];
  const isPast = nearestStep(step, 1, (it) => isAcrossRestart(step, it)) !== undefined;
  const keepsFocus = document.activeElement?.closest(
    '#code-tools, #code-path, #code-changes, #code-later, #code-starts',
  );
  element('code-title').textContent =
    `${methodTitle(methodOfStep(step))} (${fileAndLine(step)}) on ${whereAndWhen(step)}${isPast ? ', before a restart' : ''}`;
  patch(element('code-arguments'), argumentChips(code));
  patch(source, sourceRows(code));
  patch(evidence, evidenceParts(code));
  patch(element('code-state'), statePane(code));
  const isSameQuestion =
    value === drawnCode?.value && field === drawnCode?.field && absent === drawnCode?.absent;
  if (!isSameQuestion) evidence.scrollTop = 0;
  const stage =
    trace.starts[0].reason === 'STAGE' && evidence.querySelector('#code-starts [aria-current]');
  if (stage && evidence.firstElementChild?.id === 'code-starts') reveal(stage, evidence);
  const change = element('code-state').querySelector('.changed');
  if (code.expanded !== undefined) element('code-state').scrollTop = 0;
  else if (change) reveal(change, element('code-state'));
  const row = source.querySelector('.current');
  if (row && drawnCode && methodOfStep(drawnCode.step) === methodOfStep(step)) reveal(row, source);
  else row?.scrollIntoView({ block: 'center' });
  // From there, Tab leads to the line's values.
  if (!keepsFocus) (row?.querySelector('button') ?? source).focus({ preventScroll: true });
}
