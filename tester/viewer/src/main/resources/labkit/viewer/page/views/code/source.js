// The source file, with the lines that ran in one call and their values.

import { classes, html } from '../../lib/dom.js';
import { beginning, oneLine } from '../../lib/text.js';
import {
  argumentsOf,
  calleesOf,
  callOfStep,
  endOfPreviousIteration,
  fileOfStep,
  isLastOfUnfinishedCall,
  isSameExecution,
  linesAround,
  methodOfStep,
  shownValues,
  siteOfStep,
  trace,
} from '../../data/code.js';
import { linesOfFile, statementEnd, statementStart } from '../../data/statements.js';
import { hostOfStep, methodTitle, placeLink } from './links.js';

const SIGNS = { ARGUMENT: '=', READ: '=', WRITE: '←', RESULT: 'returns' };

/** A longer value is cut, except on the current line. */
const MAX_CHIP_LENGTH = 70;

const tokensByFile = new WeakMap();

/** By line, pairs of a kind of token and its text. Prism only splits; it never produces HTML. */
function tokensOf(file) {
  if (!tokensByFile.has(file)) {
    const lines = [[]];
    const add = (token, kind) => {
      if (typeof token !== 'string') {
        for (const part of [token.content].flat()) add(part, token.alias ?? token.type);
        return;
      }
      token.split('\n').forEach((text, i) => {
        if (i > 0) lines.push([]);
        lines.at(-1).push([kind, oneLine(text.replaceAll('\t', '    '))]);
      });
    };
    add({ content: Prism.tokenize(linesOfFile(file).join('\n'), Prism.languages.java) });
    tokensByFile.set(file, lines);
  }
  return tokensByFile.get(file);
}

const highlighted = (tokens) =>
  tokens.map(([kind, text]) =>
    /^(keyword|comment|string|char|number|boolean)$/.test(kind)
      ? html('span', { class: 'java-' + kind }, text)
      : text,
  );

/** @param {Place} place */
export function sourceRows(place) {
  const lines = linesAround(place.step);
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
      state && (state.count > 0 ? 'ran' : 'skipped'),
      line === siteOfStep(place.step).line && 'current',
    );
    return html(
      'div',
      { class: kind, 'data-line': line },
      state ? lineWithLinks(place, line, state, text) : html('span', { class: 'text' }, text),
    );
  });
}

/** The links among the rows, without the cost of the rest of the file. */
export const linksInSource = (place) =>
  [...linesAround(place.step)].map(([line, state]) => lineWithLinks(place, line, state, []));

function lineWithLinks(place, line, state, text) {
  if (state.count === 0) {
    const target = { step: state.condition ?? place.step, note: whyNotRun(line, state) };
    return [
      placeLink(target, { class: 'text', title: 'Why did this line not run?' }, text),
      html(
        'small',
        {},
        state.isWhole ? (state.condition === undefined ? 'not reached' : 'skipped') : 'no record',
      ),
    ];
  }
  const step = state.steps.at(-1);
  return [
    placeLink({ ...place, step, note: undefined }, { class: 'text', tabindex: '-1' }, text),
    html(
      'span',
      { class: 'values' },
      state.count > 1 && html('small', {}, `ran ${state.count}${state.isWhole ? '' : '+'} times`),
      shownValues(state.steps).map((value) => valueChip(value, place)),
      calleesOf(state.steps).map((callee) => calleeChip(callee, step)),
      isLastOfUnfinishedCall(step) && html('small', {}, 'this call got no further'),
      line === siteOfStep(place.step).line && iterationLink(step),
    ),
  ];
}

function iterationLink(step) {
  const before = endOfPreviousIteration(step);
  return (
    before !== undefined && placeLink({ step: before }, { class: 'callee' }, '↺ previous iteration')
  );
}

function whyNotRun(line, { condition, isWhole, isInLoop }) {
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

export const argumentChips = (place) => argumentsOf(place.step).map((it) => valueChip(it, place));

/** A field's name leads to its changes, and any value to the step that produced it. */
function valueChip(value, place) {
  const { step, role, name, text, origin, producer, access } = trace.values[value];
  const source = trace.values[producer];
  const isComputedHere =
    (source?.origin ?? origin) === 'COMPUTED' && isSameExecution(source?.step ?? step, step);
  const isInFull = role === 'ARGUMENT' || isSameExecution(step, place.step);
  const shownText = beginning(text, isInFull ? Infinity : MAX_CHIP_LENGTH);
  const isMarked = [place.value, place.field, trace.values[place.value]?.producer].includes(value);
  return html(
    'span',
    { class: classes('datum', role.toLowerCase(), isMarked && 'marked'), 'data-name': name },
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
          { step: source?.step ?? step, value },
          { class: 'content', title: 'Where did this value come from?' },
          shownText,
        ),
  );
}

function calleeChip(callee, caller) {
  const isRemote = callOfStep(callee).server !== callOfStep(caller).server;
  const name = methodTitle(methodOfStep(callee)) + (isRemote ? ' on ' + hostOfStep(callee) : '');
  return placeLink(
    { step: callee },
    { class: 'callee', title: 'Step into this call' },
    '↳ ' + name,
  );
}
