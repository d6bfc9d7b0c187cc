// The panel beside the source: a value's path, a field's changes, the callers and where to start.

import { html } from '../../lib/dom.js';
import { lastOf } from '../../lib/lists.js';
import { beginning, oneLine } from '../../lib/text.js';
import {
  ABSENT,
  accessOf,
  callOfStep,
  isSameExecution,
  keptChanges,
  lastChangeOf,
  OMITTED,
  pathOfValue,
  trace,
} from '../../data/code.js';
import { placeOfStart } from '../../state/opening.js';
import { absenceSection, lockSection, waitSection } from './absences.js';
import {
  fileAndLine,
  hostOfStep,
  isAcrossRestart,
  listSection,
  quotedStep,
  remarkItem,
} from './links.js';

const MAX_CALLERS = 6;

/** Clicking the field at either end of its list shows more. */
const MAX_LISTED_CHANGES = 12;
const MAX_LATER_CHANGES = 3;

/** @type {Partial<Record<CodeTrace.Reason, string>>} */
const REASONS = {
  EXCEPTION: 'An exception or a failed check came from here',
  FAILED_CALL: 'The call that the failure names',
  WAITING_CALL: 'The call that the failure names is waiting here',
  RETRY: 'Where the stuck call last chose to keep going',
  WRONG_EVENT: 'The step that the report calls wrong',
  NAMED_EVENT: 'The step that the report describes',
  LAST_CALL: 'The test failed right after this call',
  UNWOKEN: 'Nothing woke this thread',
  SUSPECT: 'A suspect line in the report',
  LONG_WAIT: 'This thread has waited for over a second',
  LAST_STEP: 'The last recorded step',
};

/** @type {Partial<Record<CodeTrace.Origin, string>>} */
const LINKS = {
  PART: 'It was read from',
  LAST_CHANGE: 'The last call that may have changed it',
  LOOKALIKE:
    'A guess: it passed through precompiled code or the test, which got an equal value here',
};

/** @type {Partial<Record<CodeTrace.Origin, string>>} */
const ENDINGS = {
  COMPUTED: 'It was computed on that line.',
  OUTSIDE:
    'That line got it from code that is not recorded: the test, a library or precompiled code.',
  UNWRITTEN: 'No recorded line wrote it. It is an initial value, or unrecorded code has set it.',
  FORGOTTEN: 'The record ends here, because only the end of a long run is recorded.',
};

const NOT_KEPT = 'The trail ends here, because this page keeps only some of the steps.';

/** @param {CodeTrace.Value} value */
const valueInWords = ({ name, text }) =>
  beginning(['', '…', text].includes(name) ? text : `${name} = ${text}`, 90);

/** @param {CodePlace} place */
export const evidenceParts = (place) => [
  place.value !== undefined && pathSection(place, place.value),
  place.field !== undefined && fieldSections(place.step, place.field),
  place.absent !== undefined && absenceSection(place.step, place.absent),
  lockSection(place),
  waitSection(place),
  startSection(place.step),
  callerSection(place),
];

/** @param {number} [current] */
export function startSection(current = undefined) {
  return listSection(
    'code-starts',
    'Places to start',
    trace.starts.map(({ reason, step, remark }, i) => [
      reason === 'STAGE' &&
        remark !== '' &&
        remark.split('\n').map((line) => html('li', { class: 'stage' }, oneLine(line))),
      quotedStep(
        placeOfStart(i),
        current !== undefined && isSameExecution(step, current),
        REASONS[reason],
      ),
    ]),
  );
}

/** @param {CodeTrace.Value} value */
const changeInWords = ({ name, text }) =>
  beginning(
    name +
      ((name.endsWith(')') && /^(lambda|[[{])/.test(text)) || name.endsWith('()')
        ? ''
        : ' ← ' + text),
    110,
  );

/**
 * An object's contents come from its last change, wherever the object itself came from.
 *
 * @param {number} value
 * @param {number} current
 */
function lastChangeItems(value, current) {
  const change = lastChangeOf(value);
  if (change === ABSENT) return [];
  const { step, access } = trace.values[change] ?? {};
  const place = { step, value, field: access ? change : undefined };
  return [
    remarkItem(
      'Its contents were last changed ' +
        (change >= 0 ? 'by:' : 'by a step that is not in this page.'),
    ),
    change >= 0 &&
      quotedStep(place, isSameExecution(step, current), changeInWords(trace.values[change])),
    remarkItem('The object itself came from:'),
  ];
}

/**
 * @param {CodePlace} place
 * @param {number} value
 */
function pathSection({ step: current, isEntry: isAtEntry }, value) {
  const path = pathOfValue(value);
  const items = lastChangeItems(value, current);
  const isChanged = items.length > 0;
  path.forEach((index, i) => {
    const link = trace.values[index];
    const later = trace.values[path[i - 1]];
    const isEntry = link.role === 'ARGUMENT';
    if (later) {
      const isDirect = later.from === index;
      const origin = isDirect ? later.origin : later.route;
      if (!isDirect) items.push(remarkItem('Some copies are not in this page.'));
      if (origin in LINKS) {
        items.push(remarkItem(`${LINKS[origin]}${origin === 'PART' ? ' ' + link.name : ''}:`));
      } else if (isSameExecution(link.step, later.step) && isEntry === (later.role === 'ARGUMENT'))
        return;
      if (isAcrossRestart(link.step, later.step)) {
        items.push(remarkItem(`Before ${hostOfStep(link.step)} restarted:`));
      }
    }
    const isCurrent = isSameExecution(link.step, current) && isEntry === Boolean(isAtEntry);
    const heading = (isEntry ? 'parameter ' : '') + valueInWords(link);
    items.push(quotedStep({ step: link.step, value, isEntry }, isCurrent, heading));
  });
  const { origin } = trace.values[lastOf(path)];
  // After any other link, the last line is about a container rather than this value.
  const isSameValue = path.every((it) => !['PART', 'LAST_CHANGE'].includes(trace.values[it].route));
  const ending =
    origin === 'COMPUTED' && isChanged ? 'It was created on that line.' : ENDINGS[origin];
  if (origin !== 'COMPUTED' || isSameValue) items.push(remarkItem(ending ?? NOT_KEPT));
  return listSection('code-path', `Where ${valueInWords(trace.values[value])} came from`, items);
}

/**
 * @param {number} current a step
 * @param {number} field a value
 */
function fieldSections(current, field) {
  const asked = trace.values[field];
  /**
   * @param {number} step
   * @param {string} [heading]
   */
  const item = (step, heading) =>
    quotedStep({ step, field }, isSameExecution(step, current), heading);
  const changes = keptChanges(field).map((it) => trace.values[it]);
  const earlier = changes.filter((it) => accessOf(it).changes <= accessOf(asked).changes);
  const later = changes.slice(0, changes.length - earlier.length).reverse();
  const title = `${trace.fields[accessOf(asked).field]} on ${hostOfStep(asked.step)}`;
  /** @type {Child[]} */
  const before = changeItems(earlier, asked, -1, item);
  const older =
    (earlier.slice(0, MAX_LISTED_CHANGES).at(-1)?.access?.changes ?? accessOf(asked).changes + 1) -
    1;
  before.push(
    remarkItem(
      older > 0
        ? `Earlier changes that are not listed: ${older}`
        : 'No earlier change was recorded.',
    ),
  );
  return [
    listSection('code-changes', `Changes to ${title}, newest first`, before),
    listSection(
      'code-guards',
      'Since then, these conditions decided whether to change it',
      accessOf(asked).guards.map((it) => item(it)),
    ),
    listSection(
      'code-later',
      'The next changes that this page has',
      changeItems(later.slice(0, MAX_LATER_CHANGES), asked, 1, item),
    ),
  ];
}

/**
 * Lists changes away from the asked value, in one direction, and counts those that are missing.
 *
 * @param {CodeTrace.Value[]} changes
 * @param {CodeTrace.Value} asked
 * @param {number} by
 * @param {(step: number, heading?: string) => Child} item
 */
function changeItems(changes, asked, by, item) {
  return changes.slice(0, MAX_LISTED_CHANGES).map((change, i) => {
    const previous = changes[i - 1] ?? asked;
    const expected = accessOf(previous).changes + (i === 0 && by < 0 ? 0 : by);
    const missing = Math.abs(accessOf(change).changes - expected);
    /** @param {CodeTrace.Value} other */
    const hasRestarted = (other) =>
      isAcrossRestart(Math.min(change.step, other.step), Math.max(change.step, other.step));
    const isOtherObject =
      accessOf(change).owner > 0 &&
      accessOf(asked).owner > 0 &&
      accessOf(change).owner !== accessOf(asked).owner &&
      change.name.endsWith(']') === asked.name.endsWith(']') &&
      !hasRestarted(asked);

    return [
      missing > 0 && remarkItem(`Changes in between that are not in this page: ${missing}`),
      hasRestarted(previous) && remarkItem(`${by < 0 ? 'Before' : 'After'} a restart:`),
      item(change.step, changeInWords(change) + (isOtherObject ? ' (in another object)' : '')),
    ];
  });
}

/** @param {CodePlace} place */
function callerSection({ step }) {
  const items = [];
  let callee = step;
  for (
    ;
    callOfStep(callee).caller >= 0 && items.length < MAX_CALLERS;
    callee = callOfStep(callee).caller
  ) {
    const { caller, thread } = callOfStep(callee);
    const isOtherThread = callOfStep(caller).thread !== thread;
    // A lambda is often on the same line as its caller.
    if (items.length > 0 && fileAndLine(caller) === fileAndLine(callee)) items.pop();
    items.push(
      quotedStep({ step: caller }, false, isOtherThread ? 'Sent or started by' : undefined),
    );
  }
  /** @type {Record<number, string>} */
  const endings = {
    [OMITTED]: NOT_KEPT,
    [ABSENT]: 'The test, a new thread or other unrecorded code.',
  };
  items.push(
    remarkItem(endings[callOfStep(callee).caller] ?? 'Click the last one to see its callers.'),
  );
  return listSection('code-callers', 'Called from', items);
}
