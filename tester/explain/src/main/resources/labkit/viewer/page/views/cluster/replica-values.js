// The log grid's last column: the value that each replica's applied entries imply for one key.

import { classes, element, html } from '../../lib/dom.js';
import { firstAtLeast } from '../../lib/lists.js';
import { abbreviated, beginning, oneLine, withoutEmpty } from '../../lib/text.js';
import { mainRun } from '../../data/run.js';
import { hasService, lastWriteAt, writtenKeys } from '../../data/service.js';
import { shown } from '../../state/filters.js';
import { redraw } from '../../state/frames.js';
import { cursor, followedOperation } from '../../state/place.js';
import { isAtProblem } from '../../state/progress.js';
import { followedFinding } from '../../state/story.js';

/**
 * The key that the user has picked; null until they pick one.
 *
 * @type {string | null}
 */
let pickedKey = null;

const MAX_LISTED_KEYS = 200;

export function fillKeyPicker() {
  const keys = withoutEmpty(writtenKeys()).sort();
  if (pickedKey !== null && !keys.includes(pickedKey)) pickedKey = null;
  const picker = element('value-key');
  picker.replaceChildren(
    new Option('auto', ''),
    ...keys.slice(0, MAX_LISTED_KEYS).map((key) => new Option(oneLine(key), key)),
  );
  picker.value = pickedKey ?? '';
  picker.onchange = () => {
    pickedKey = picker.value || null;
    redraw();
  };
  element('value-keys').hidden = keys.length < 2;
}

/** The key whose values are shown; undefined if the run has no service that the kit can replay. */
export function valueKey() {
  const { operations, groups } = mainRun;
  if (!hasService() || groups.length > 0) return undefined;
  const end = firstAtLeast(operations.length, (i) => operations[i].fromMicros, cursor.micros + 1);
  return (
    pickedKey ?? followedOperation()?.key ?? (shown.key || operations[Math.max(0, end - 1)].key)
  );
}

/** @param {string} key */
export const valueHeader = (key) =>
  html(
    'th',
    {
      scope: 'col',
      class: 'value',
      title: 'Inferred by replaying the entries that it has applied',
    },
    `${key === '' ? 'count' : `"${beginning(key, 8)}"`} (inferred)`,
  );

/**
 * A replica's value as [summary, detail].
 *
 * @param {Server} server
 * @param {string} key
 */
function valueTexts(server, key) {
  if (server.role === 'DOWN') return ['–', ''];
  const write = lastWriteAt(server, key);
  if (write === undefined) return ['unknown', ''];
  if (key === '') return [String(write?.newVersion ?? 0), ''];
  return write ? ['version ' + write.newVersion, oneLine(write.value ?? '')] : ['no such key', ''];
}

/**
 * @param {Server} server
 * @param {string} key
 */
export function valueCell(server, key) {
  const [summary, detail] = valueTexts(server, key);
  const finding = followedFinding(cursor.micros);
  const { key: itsKey, toMicros } = followedOperation() ?? {};
  // The mark belongs to the moment of the reply, after which the value moves on.
  const isThen = isAtProblem() || cursor.micros === toMicros;
  const isWrong = finding?.server === server.number && key !== '' && itsKey === key && isThen;
  return html(
    'td',
    { class: classes('value', isWrong && 'wrong'), title: `${summary} ${detail}` },
    html('span', {}, summary),
    ' ',
    html('small', {}, isWrong ? '✗ ' + finding.reply : abbreviated(detail, 13)),
  );
}
