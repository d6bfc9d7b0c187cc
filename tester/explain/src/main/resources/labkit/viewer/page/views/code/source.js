// The source file, with the lines that ran in one call and their values.

import { classes, html } from '../../lib/dom.js';
import { lastOf } from '../../lib/lists.js';
import { required } from '../../lib/required.js';
import { beginning, oneLine } from '../../lib/text.js';
import {
  ABSENT,
  argumentsOf,
  callOfStep,
  calleesOf,
  fileOfStep,
  isLastOfUnfinishedCall,
  isSameExecution,
  lastChangeOf,
  lockWaitAt,
  methodOfStep,
  shownValues,
  siteOfStep,
  sourceLine,
  trace,
} from '../../data/code.js';
import { linesAround } from '../../data/lines.js';
import { linesOfFile, statementEnd, statementStart } from '../../data/statements.js';
import { withStep } from '../../state/execution.js';
import { hostOfStep, lineOfPlace, methodTitle, placeLink } from './links.js';

/** @type {Partial<Record<CodeTrace.Role, string>>} */
const SIGNS = { ARGUMENT: '=', READ: '=', WRITE: '←', RESULT: 'returns' };

/** A longer value is cut, except on the current line. */
const MAX_CHIP_LENGTH = 70;

/** @type {WeakMap<CodeTrace.SourceFile, string[][][]>} */
const tokensByFile = new WeakMap();

/**
 * By line, pairs of a kind of token and its text. Prism only splits; it never produces HTML.
 *
 * @param {CodeTrace.SourceFile} file
 */
function tokensOf(file) {
  if (!tokensByFile.has(file)) {
    /** @type {string[][][]} */
    const lines = [[]];
    /**
     * @param {Token} token
     * @param {string} [kind]
     */
    const add = (token, kind = '') => {
      if (typeof token !== 'string') {
        for (const part of [token.content].flat()) add(part, token.alias ?? token.type);
        return;
      }
      token.split('\n').forEach((text, i) => {
        if (i > 0) lines.push([]);
        lastOf(lines).push([kind, oneLine(text.replaceAll('\t', '    '))]);
      });
    };
    add({ content: Prism.tokenize(linesOfFile(file).join('\n'), Prism.languages.java) });
    tokensByFile.set(file, lines);
  }
  return required(tokensByFile.get(file));
}

/** @param {string[][]} tokens */
const highlighted = (tokens) =>
  tokens.map(([kind, text]) =>
    /^(keyword|comment|string|char|number|boolean)$/.test(kind)
      ? html('span', { class: 'java-' + kind }, text)
      : text,
  );

/** @param {CodePlace} place */
export function sourceRows(place) {
  const lines = linesAround(place.step);
  const current = lineOfPlace(place);
  const seen = seenArguments(place);
  const [first, last] = [Math.min(...lines.keys()), Math.max(...lines.keys())];
  const file = tokensOf(fileOfStep(place.step));
  if (file.length < last) return html('p', {}, 'The source of this class was not saved with it.');
  return file.map((_, i) => {
    const line = i + 1;
    if (statementStart(fileOfStep(place.step), line) < line) return null;
    const state = lines.get(line);
    const text = file
      .slice(i, statementEnd(fileOfStep(place.step), line))
      .map((tokens, offset) => [
        html('i', {}, line + offset),
        html('code', {}, highlighted(tokens)),
      ]);
    const kind = classes(
      'line',
      line >= first && line <= last && 'inside',
      state && (state.steps.length > 0 || state.jump !== undefined ? 'ran' : 'skipped'),
      line === current && 'current',
    );
    return html(
      'div',
      { class: kind, 'data-line': line },
      state ? lineWithLinks(place, line, state, text, seen) : html('span', { class: 'text' }, text),
    );
  });
}

/**
 * The same for a variable's write and for each read of that write.
 *
 * @param {number} value
 */
function identityOf(value) {
  const { role, name, text, from } = trace.values[value];
  return `${role === 'READ' ? from : value} ${name} ${text}`;
}

/** @param {CodePlace} place */
const seenArguments = (place) => new Set(argumentsOf(place.step).map(identityOf));

/**
 * A final field, such as `me`, says the same on every line.
 *
 * @param {CodeTrace.Value} value
 */
function isConstant({ access, name, from, change }) {
  const source = trace.values[from];
  return (
    !access &&
    change < 0 &&
    source?.role === 'WRITE' &&
    source.name === name &&
    source.access !== undefined
  );
}

/**
 * Away from the current line, leaves out constants and what the lines above have shown.
 *
 * @param {number[]} values
 * @param {Set<string>} seen
 * @param {boolean} isCurrent
 */
function newsAmong(values, seen, isCurrent) {
  const news = values.filter((it) => {
    const value = trace.values[it];
    const isRepeated =
      seen.has(identityOf(it)) && !/\b(if|while|switch)\b/.test(sourceLine(value.step));
    return isCurrent || value.role !== 'READ' || !(isRepeated || isConstant(value));
  });
  for (const value of values) seen.add(identityOf(value));
  return news;
}

/**
 * @param {CodePlace} place
 * @param {number} line
 * @param {LineState} state
 * @param {Child} text
 * @param {Set<string>} seen
 */
function lineWithLinks(place, line, state, text, seen) {
  if (state.jump !== undefined)
    return placeLink(withStep(place, state.jump), { class: 'text', tabindex: '-1' }, text);
  if (state.steps.length === 0) return skippedLine(place, line, state, text);
  const step = lastOf(state.steps);
  const isCurrent = line === siteOfStep(place.step).line;
  const target = withStep(place, step);
  return [
    placeLink(target, { class: 'text', tabindex: '-1' }, text),
    html(
      'span',
      { class: 'values' },
      newsAmong(shownValues(state.steps), seen, isCurrent).map((it) => valueChip(it, place)),
      calleesOf(state.steps).map((callee) => calleeChip(callee, step)),
      state.loops.map((loop, i) => iterationLinks(loop, loopName(i, state.loops.length))),
      isLastOfUnfinishedCall(step) && html('small', { class: 'end' }, endOfCall(step)),
    ),
  ];
}

/** @param {number} step */
function endOfCall(step) {
  const wait = lockWaitAt(step);
  if (wait) return `waiting for a lock that ${wait.holder} holds`;
  if (trace.waiting.includes(step)) return 'still waiting here';
  return 'this call got no further';
}

/**
 * @param {CodePlace} place
 * @param {number} line
 * @param {LineState} state
 * @param {Child} text
 */
function skippedLine(place, line, state, text) {
  const { condition, anotherIteration, isWhole } = state;
  const target = { step: condition ?? place.step, skipped: line, within: place.step };
  return [
    placeLink(target, { class: 'text', title: 'Why did this line not run?' }, text),
    html(
      'small',
      {},
      isWhole ? (condition === undefined ? 'not reached' : 'skipped') : 'no record',
    ),
    anotherIteration !== undefined &&
      placeLink({ step: anotherIteration }, { class: 'callee' }, 'ran in another iteration'),
  ];
}

/**
 * A `while (true)` has no code of its own, so it shares the line of a loop that comes first in it.
 *
 * @param {number} i
 * @param {number} count
 */
const loopName = (i, count) => count > 1 && (i < count - 1 ? 'outer loop: ' : 'this loop: ');

/**
 * @param {Scope} scope
 * @param {string | false} name
 */
function iterationLinks({ number, count, previous, next }, name) {
  /**
   * @param {number | undefined} step
   * @param {string} label
   * @param {string} title
   */
  const link = (step, label, title) =>
    step !== undefined &&
    placeLink({ step }, { class: 'callee', title, 'aria-label': title }, label);
  let words = `iteration ${number} of ${count}`;
  if (number === undefined) words = 'one iteration';
  else if (number === 0) words = `done after ${count} iteration${count === 1 ? '' : 's'}`;
  return html(
    'small',
    { class: 'loop' },
    name,
    link(previous, '◂', 'Previous iteration'),
    words,
    link(next, '▸', 'Next iteration'),
  );
}

/**
 * Why a line is not on the path through a step's call; undefined if it is.
 *
 * @param {number} line
 * @param {number} step
 */
export function whyNotRun(line, step) {
  const state = linesAround(step).get(line);
  if (state?.steps.length !== 0) return undefined;
  const { condition, isWhole, isInLoop } = state;
  const scope = isInLoop ? 'iteration' : 'call';
  if (condition !== undefined) {
    const reason = `the condition on line ${siteOfStep(condition).line} led elsewhere`;
    return isWhole
      ? `Line ${line} did not run in this ${scope}, because ${reason}.`
      : `Here, ${reason} than line ${line}. This page has only part of this ${scope}.`;
  }
  return isWhole
    ? `No condition kept line ${line} from running. Either only an exception leads there, or this ${scope} did not get that far.`
    : `This page has only part of this ${scope}, so it cannot tell whether line ${line} ran.`;
}

/** @param {CodePlace} place */
export const argumentChips = (place) => argumentsOf(place.step).map((it) => valueChip(it, place));

/**
 * A field's name leads to its changes, and any value to the step that produced it.
 *
 * @param {number} value
 * @param {CodePlace} place
 */
function valueChip(value, place) {
  const { step, role, name, text, origin, producer, state, access } = trace.values[value];
  const source = trace.values[producer];
  const change = trace.values[lastChangeOf(value)];
  const isComputedHere =
    lastChangeOf(value) === ABSENT &&
    (source?.origin ?? origin) === 'COMPUTED' &&
    isSameExecution(source?.step ?? step, step);
  const target = change && !(source?.step > change.step) ? change : (source ?? trace.values[value]);
  const isWrong = trace.starts.some(({ wrong }) => wrong === value);
  const isInFull = role === 'ARGUMENT' || isSameExecution(step, place.step);
  const shownText = beginning(text, isInFull ? Infinity : MAX_CHIP_LENGTH);
  const isMarked = [place.value, place.field, trace.values[place.value ?? -1]?.producer].includes(
    value,
  );
  return html(
    'span',
    {
      class: classes('datum', role.toLowerCase(), isMarked && 'marked', isWrong && 'wrong'),
      'data-name': name,
    },
    access
      ? placeLink(
          { step, field: value },
          { class: 'name', title: 'List its changes' },
          oneLine(name),
        )
      : oneLine(name),
    ` ${SIGNS[role]} `,
    isComputedHere
      ? html('b', { title: 'Computed on this line' }, shownText)
      : placeLink(
          { step: target.step, value, isEntry: target.role === 'ARGUMENT' },
          { class: 'content', title: 'Where did this value come from?' },
          shownText,
        ),
    state >= 0 &&
      placeLink(
        { step, expanded: value },
        { class: 'expand', title: 'Show its elements', 'aria-label': 'Show its elements' },
        '⊞',
      ),
  );
}

/**
 * @param {number} callee
 * @param {number} caller
 */
function calleeChip(callee, caller) {
  const isRemote = callOfStep(callee).server !== callOfStep(caller).server;
  const name = methodTitle(methodOfStep(callee)) + (isRemote ? ' on ' + hostOfStep(callee) : '');
  return placeLink(
    { step: callee },
    { class: 'callee', title: 'Step into this call' },
    '↳ ' + name,
  );
}
