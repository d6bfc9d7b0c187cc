// The pane with a server's fields after the current line. It marks what changed during that line.

import { classes, html } from '../../lib/dom.js';
import { beginning, oneLine } from '../../lib/text.js';
import { changeMadeBy, trace } from '../../data/code.js';
import { hasChanged, partsAt, rootsAt, momentsOf, summaryAt } from '../../data/objects.js';
import { hostOfStep, placeLink, whereAndWhen } from './links.js';

/** @typedef {ReturnType<typeof momentsOf> & {roots: number[]}} LineView */

const MAX_TEXT_LENGTH = 160;

/** A change that is nested more deeply is marked, but not opened. */
const MAX_OPEN_DEPTH = 3;

/** @type {Record<string, string>} */
const FUTURES = { RUNNING: 'not completed', FAILED: 'failed', CANCELLED: 'canceled' };

/** By a row's path, whether the user has opened or closed it. This lasts from step to step. */
const choices = new Map();

/** @param {HTMLElement | SVGElement} button */
export function toggleRow(button) {
  choices.set(button.dataset.path, button.getAttribute('aria-expanded') !== 'true');
}

/** @param {CodePlace} place */
export function statePane({ step, expanded }) {
  const span = momentsOf(step);
  const roots = rootsAt(step, span.after);
  const isRecorded = trace.steps[step].micros >= trace.startMicros;
  const view = { ...span, roots };
  const asked = trace.values[expanded ?? -1];
  const when = span.isOpen ? 'when the record ends' : 'after this line';
  return [
    html('h3', {}, `Fields of ${hostOfStep(step)} ${when}`),
    isRecorded && (roots.length > 0 || asked)
      ? html(
          'ul',
          {},
          asked && objectRow(asked.name, asked.state, [`value ${expanded}`], view, true),
          roots.map((root, i) => {
            const { type } = trace.states[root];
            return objectRow(type, root, [type], view, i === 0);
          }),
        )
      : html('p', { class: 'remark' }, 'They were not recorded at this step.'),
  ];
}

/**
 * A short description, which for a large object is all that fits.
 *
 * @param {CodeTrace.Part} part
 * @param {number} moment
 * @returns {string}
 */
function describe(part, moment, depth = 2) {
  if (part.state < 0) return part.text;
  const { type, shape } = trace.states[part.state];
  const summary = summaryAt(part.state, moment);
  if (shape === 'ATOMIC' || shape === 'FUTURE') {
    const text = summary && depth > 0 ? describe(summary, moment, depth - 1) : type;
    return shape === 'FUTURE' ? `future: ${FUTURES[text] ?? text}` : text;
  }
  const parts = elementsOf(part.state, moment);
  const texts = (depth > 0 ? parts.slice(0, 8) : []).map((it) => {
    const text = describe(it, moment, depth - 1);
    return shape === 'LIST' || shape === 'SET' ? text : `${it.key}=${text}`;
  });
  const all = texts.join(', ');
  const isShort = all.length <= 60 && texts.length === (summary ? +summary.text : parts.length);
  if (shape === 'OBJECT') return isShort && all !== '' ? `${type}[${all}]` : type;
  if (isShort) return shape === 'MAP' ? `{${all}}` : `[${all}]`;
  return summary ? `${summary.text} ${summary.text === '1' ? 'entry' : 'entries'}` : type;
}

/**
 * @param {number} object
 * @param {number} moment
 */
function elementsOf(object, moment) {
  const parts = partsAt(object, moment).filter(({ key }) => key !== '');
  return trace.states[object].shape === 'LIST'
    ? parts.sort((a, b) => Number(a.key) - Number(b.key))
    : parts;
}

/**
 * True of the list of peers, for example.
 *
 * @param {CodeTrace.Part} part
 * @param {number} moment
 */
const hasNothingToShow = ({ state }, moment) =>
  trace.states[state]?.shape === 'LIST' &&
  summaryAt(state, moment)?.text !== '0' &&
  elementsOf(state, moment).length === 0;

/**
 * @param {number} object
 * @param {string[]} path
 * @param {LineView} view
 * @returns {Child}
 */
function rowsOf(object, path, view) {
  const { before, after, roots } = view;
  const now = elementsOf(object, after);
  const earlier = elementsOf(object, before);
  const omitted = Number(summaryAt(object, after)?.text ?? 0) - now.length;
  /** @param {CodeTrace.Part} part */
  const isGone = ({ key }) => now.every((it) => it.key !== key);
  if (trace.states[object].parts.length === 0) return remark('not in this page');
  return [
    omitted > 0 && remark(`${omitted} more are not recorded`),
    now
      .filter((it) => !roots.includes(it.state) && !hasNothingToShow(it, after))
      .map((part) => {
        const old = earlier.find(({ key }) => key === part.key);
        return partRow(part, old, [...path, part.key], view);
      }),
    // Where some are not recorded, one that has gone may only have joined those.
    omitted <= 0 &&
      earlier
        .filter(isGone)
        .map((it) => remark(`removed ${it.key}: ${describe(it, before)}`, 'changed')),
  ].flat();
}

/** @param {string} text */
const remark = (text, look = 'remark') =>
  html('li', { class: look }, beginning(text, MAX_TEXT_LENGTH));

/**
 * @param {CodeTrace.Part} part
 * @param {CodeTrace.Part | undefined} old
 * @param {string[]} path
 * @param {LineView} view
 */
function partRow(part, old, path, view) {
  const { before, after, roots } = view;
  const isChanged = part !== old || (part.state >= 0 && hasChanged(part.state, view, roots));
  const [was, is] = [old && describe(old, before), describe(part, after)];
  const value = [
    isChanged && was !== undefined && was !== is && [html('del', {}, beginning(was, 60)), ' → '],
    writerLink(lastWritten(part, after), part.key, beginning(is, MAX_TEXT_LENGTH)),
  ];
  const shape = trace.states[part.state]?.shape;
  const canOpen = shape && shape !== 'ATOMIC' && shape !== 'FUTURE' && !/^(\[]|\{})$/.test(is);
  return canOpen
    ? objectRow(part.key, part.state, path, view, false, value, isChanged)
    : html(
        'li',
        {},
        html('p', { class: classes('leaf', isChanged && 'changed') }, nameOf(part.key), value),
      );
}

/**
 * Of a field and the parts of its object, the one that was written last.
 *
 * @param {CodeTrace.Part} part
 * @param {number} moment
 */
const lastWritten = (part, moment) =>
  [part, ...(part.state < 0 ? [] : partsAt(part.state, moment))]
    .filter((it) => it === part || it.writer !== -1)
    .reduce((a, b) => (b.from > a.from ? b : a));

/** @param {string} key */
const nameOf = (key) => html('b', {}, oneLine(key));

/**
 * @param {CodeTrace.Part} part
 * @param {string} name
 * @param {string} text
 */
function writerLink({ writer }, name, text) {
  if (writer < 0) return html('span', {}, text);
  const title = `Go to its last change, on ${whereAndWhen(writer)}`;
  return placeLink({ step: writer, field: changeMadeBy(writer, name) }, { title }, text);
}

/**
 * @param {string} name
 * @param {number} object
 * @param {string[]} path
 * @param {LineView} view
 * @param {boolean} isWanted
 * @param {Child} [value]
 * @returns {Child}
 */
function objectRow(name, object, path, view, isWanted, value = [], isChanged = false) {
  const hasChanges = hasChanged(object, view, view.roots);
  const isOpen =
    choices.get(path.join('\n')) ?? (isWanted || (hasChanges && path.length < MAX_OPEN_DEPTH));
  return html(
    'li',
    {},
    html(
      'p',
      { class: classes((isChanged || (hasChanges && !isOpen)) && 'changed') },
      html(
        'button',
        { class: 'toggle', 'data-path': path.join('\n'), 'aria-expanded': String(isOpen) },
        nameOf(name),
      ),
      value,
    ),
    isOpen && html('ul', {}, rowsOf(object, path, view)),
  );
}
