// A server's recorded fields at the cursor. Each value leads to the change that produced it.

import { closestData, html } from '../lib/dom.js';
import { at, oneLine } from '../lib/text.js';
import { fieldsAt, hasFields } from '../data/fields.js';
import { mainRun } from '../data/run.js';
import { jumpTo } from '../state/cursor.js';
import { cursor } from '../state/place.js';
import { withLinksAt } from './code/mentions.js';

/**
 * Empty unless the run was recorded with FIELD=.
 *
 * @param {number} server
 */
export function fieldParts(server) {
  if (!hasFields()) return [];
  const types = fieldsAt(server, cursor);
  /** @param {string} text */
  const remark = (text) => html('p', { class: 'faint' }, oneLine(text));
  return [
    html('h3', {}, `Your fields at ${at(cursor.micros, 1)}`),
    remark(
      types.length > 0
        ? 'Click a value to go to its last change.'
        : `No field of S${server} is recorded at this time.`,
    ),
    ...types.flatMap(({ type, objects, omitted }) => [
      ...objects.flatMap(({ title, rows }) => [
        html('h4', {}, title),
        html(
          'dl',
          {},
          rows.map((row) => fieldRow(row, server)),
        ),
      ]),
      omitted > 0 && remark(`${omitted} more of class ${type} changed earlier; see the log.`),
    ]),
    ...mainRun.recorded.notes.map((note) => remark(`Note: ${note}.`)),
  ];
}

/**
 * @param {Change} change
 * @param {string} look
 * @param {string} label
 */
const changeButton = ({ atMicros, event }, look, label) =>
  html(
    'button',
    { class: look, 'data-change-micros': atMicros, 'data-change-event': String(event) },
    label,
  );

/**
 * @param {{name: string, value: FieldData.Value, previous?: FieldData.Value}} row
 * @param {number} server
 */
function fieldRow({ name, value, previous }, server) {
  return [
    html('dt', {}, name),
    html('dd', {}, changeButton(value, 'field-value', oneLine(value.text))),
    value.event === cursor.event &&
      html(
        'dd',
        { class: 'change' },
        html('p', {}, oneLine(value.change) || 'The field starts with this value.'),
        html('p', {}, withLinksAt(oneLine(value.origin), { server, atMicros: value.atMicros })),
        previous && changeButton(previous, 'earlier', '◂ Previous change'),
      ),
  ];
}

/**
 * Moves the cursor if the user has clicked a value, and returns whether they have.
 *
 * @param {Event} event
 */
export function goToClickedChange({ target }) {
  const { changeMicros, changeEvent } = closestData(target, '[data-change-event]');
  if (changeEvent === undefined) return false;
  jumpTo(Number(changeMicros), Number(changeEvent));
  return true;
}
