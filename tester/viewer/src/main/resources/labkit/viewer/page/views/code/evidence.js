// The panel beside the source: a value's path, a field's changes, the callers and where to start.

import { html } from '../../lib/dom.js';
import { beginning } from '../../lib/text.js';
import {
  ABSENT,
  callOfStep,
  isSameExecution,
  keptChanges,
  OMITTED,
  pathOfValue,
  trace,
} from '../../data/code.js';
import { fileAndLine, hostOfStep, isAcrossRestart, quotedStep } from './links.js';

const MAX_CALLERS = 6;

/** Clicking the field at either end of its list shows more. */
const MAX_LISTED_CHANGES = 12;
const MAX_LATER_CHANGES = 3;

const REASONS = {
  EXCEPTION: 'An exception or a failed check came from here',
  FAILED_CALL: 'The call that the failure names',
  WRONG_EVENT: 'Behind the first wrong event',
  STUCK_THREAD: 'A thread that may be stuck',
  SUSPECT: 'Suspect line (a guess)',
  LAST_MESSAGE: 'The last message from this line',
  WAITING_THREAD: 'A waiting thread',
  LAST_STEP: 'The last recorded step',
};

const LINKS = {
  PART: 'It was read from',
  LAST_CHANGE: 'The last call that may have changed it',
  LOOKALIKE:
    'A guess: it passed through precompiled code or the test, which got an equal value here',
};

const ENDINGS = {
  COMPUTED: 'It was computed on that line.',
  OUTSIDE:
    'That line got it from code that is not recorded: the test, a library or precompiled code.',
  UNWRITTEN: 'No recorded line wrote it. It is an initial value, or unrecorded code has set it.',
  FORGOTTEN: 'The record ends here, because only the end of a long run is recorded.',
};

const NOT_KEPT = 'The trail ends here, because this page keeps only the steps near the failure.';

const listSection = (id, title, items) =>
  items.length > 0 && html('section', { id }, html('h3', {}, title), html('ol', {}, items));

const remarkItem = (text) => html('li', { class: 'remark' }, text);

const valueInWords = ({ name, text }) => beginning(name === '' ? text : `${name} = ${text}`, 90);

/** @param {Place} place */
export const evidenceParts = (place) => [
  place.value !== undefined && pathSection(place),
  place.field !== undefined && fieldSections(place),
  callerSection(place),
  listSection(
    'code-starts',
    'Places to start',
    trace.starts.map(({ reason, step, remark }) =>
      quotedStep(
        { step, note: remark ? 'The report says: ' + remark : undefined },
        isSameExecution(step, place.step),
        REASONS[reason],
      ),
    ),
  ),
];

/** @param {Place} place */
function pathSection({ step: current, value }) {
  const path = pathOfValue(value);
  const items = [];
  path.forEach((index, i) => {
    const link = trace.values[index];
    const later = trace.values[path[i - 1]];
    if (later) {
      const isDirect = later.from === index;
      const origin = isDirect ? later.origin : later.route;
      if (!isDirect) items.push(remarkItem('Some copies are not in this page.'));
      if (origin in LINKS) {
        items.push(remarkItem(`${LINKS[origin]}${origin === 'PART' ? ' ' + link.name : ''}:`));
      } else if (isSameExecution(link.step, later.step)) return;
      if (isAcrossRestart(link.step, later.step)) {
        items.push(remarkItem(`Before ${hostOfStep(link.step)} restarted:`));
      }
    }
    items.push(quotedStep({ step: link.step, value }, isSameExecution(link.step, current)));
  });
  const { origin } = trace.values[path.at(-1)];
  // After any other link, the last line is about a container rather than this value.
  const isSameValue = path.every((it) => !['PART', 'LAST_CHANGE'].includes(trace.values[it].route));
  if (origin !== 'COMPUTED' || isSameValue) items.push(remarkItem(ENDINGS[origin] ?? NOT_KEPT));
  return listSection('code-path', `Where ${valueInWords(trace.values[value])} came from`, items);
}

/** @param {Place} place */
function fieldSections({ step: current, field }) {
  const asked = trace.values[field];
  const item = (step, heading) =>
    quotedStep({ step, field }, isSameExecution(step, current), heading);
  const changes = keptChanges(field).map((it) => trace.values[it]);
  const earlier = changes.filter((it) => it.access.changes <= asked.access.changes);
  const later = changes.slice(0, changes.length - earlier.length).reverse();
  const title = `${trace.fields[asked.access.field]} on ${hostOfStep(asked.step)}`;
  const before = changeItems(earlier, asked, -1, item);
  const older =
    (earlier.slice(0, MAX_LISTED_CHANGES).at(-1)?.access.changes ?? asked.access.changes + 1) - 1;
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
      asked.access.guards.map((it) => item(it)),
    ),
    listSection(
      'code-later',
      'The next changes that this page has',
      changeItems(later.slice(0, MAX_LATER_CHANGES), asked, 1, item),
    ),
  ];
}

/** Lists changes away from the asked value, in one direction, and counts those that are missing. */
function changeItems(changes, asked, by, item) {
  return changes.slice(0, MAX_LISTED_CHANGES).map((change, i) => {
    const previous = changes[i - 1] ?? asked;
    const expected = previous.access.changes + (i === 0 && by < 0 ? 0 : by);
    const missing = Math.abs(change.access.changes - expected);
    const hasRestarted = (other) =>
      isAcrossRestart(Math.min(change.step, other.step), Math.max(change.step, other.step));
    const isOtherObject =
      change.access.owner > 0 &&
      asked.access.owner > 0 &&
      change.access.owner !== asked.access.owner &&
      change.name.endsWith(']') === asked.name.endsWith(']') &&
      !hasRestarted(asked);
    const what = change.name + (change.name.endsWith('()') ? '' : ' ← ' + change.text);
    return [
      missing > 0 && remarkItem(`Changes in between that are not in this page: ${missing}`),
      hasRestarted(previous) && remarkItem(`${by < 0 ? 'Before' : 'After'} a restart:`),
      item(change.step, beginning(what, 110) + (isOtherObject ? ' (in another object)' : '')),
    ];
  });
}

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
  const endings = {
    [OMITTED]: NOT_KEPT,
    [ABSENT]: 'The test, a new thread or other unrecorded code.',
  };
  items.push(
    remarkItem(endings[callOfStep(callee).caller] ?? 'Click the last one to see its callers.'),
  );
  return listSection('code-callers', 'Called from', items);
}
