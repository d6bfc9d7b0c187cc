// The buttons that lead from one place in the code to another, and the words that name a step.

import { html } from '../../lib/dom.js';
import { at, oneLine } from '../../lib/text.js';
import {
  ABSENT,
  callOfStep,
  declarationLine,
  fileOfStep,
  methodOfStep,
  siteOfStep,
  sourceLine,
  trace,
} from '../../data/code.js';
import { rpcOf } from '../../data/item-steps.js';
import { mainRun } from '../../data/run.js';
import { statementText } from '../../data/statements.js';
import { visitCode } from '../../state/execution.js';

/**
 * @param {CodePlace} place
 * @param {Attributes} attributes
 * @param {...Child} children
 */
export const placeLink = (place, attributes, ...children) =>
  html('button', { ...attributes, 'data-place': JSON.stringify(place) }, ...children);

/** @param {CodeTrace.Method} method */
export const methodTitle = ({ name, isLambda }) => (isLambda ? 'a lambda in ' : '') + name;

/** @param {number} step */
export const fileAndLine = (step) =>
  `${fileOfStep(step).name.replace(/.*\//, '')}:${siteOfStep(step).line}`;

/** @param {number} server */
export const hostName = (server) => (server < 0 ? 'a client' : 'S' + server);

/** @param {number} step */
export function hostOfStep(step) {
  const { server, client } = callOfStep(step);
  return server < 0 && client >= 0 ? 'C' + client : hostName(server);
}

/** @param {number} step */
export const whereAndWhen = (step) => `${hostOfStep(step)} at ${at(trace.steps[step].micros)}`;

/**
 * @param {number} first
 * @param {number} second
 */
export const isAcrossRestart = (first, second) =>
  callOfStep(first).server === callOfStep(second).server &&
  callOfStep(first).incarnation < callOfStep(second).incarnation;

/**
 * @param {string} id
 * @param {string} title
 * @param {Child[]} items
 */
export const listSection = (id, title, items) =>
  items.length > 0 && html('section', { id }, html('h3', {}, title), html('ol', {}, items));

/** @param {string} text */
export const remarkItem = (text) => html('li', { class: 'remark' }, text);

/**
 * The line to highlight. A parameter belongs to no statement.
 *
 * @param {CodePlace} place
 */
export const lineOfPlace = ({ step, isEntry = false }) =>
  isEntry ? declarationLine(step) : siteOfStep(step).line;

/**
 * @param {CodePlace} place
 * @param {boolean} isCurrent
 * @param {string | undefined} heading
 * @param {string} code
 * @param {string} source
 */
function quotation(place, isCurrent, heading, code, source) {
  const parts = [
    heading && html('b', {}, oneLine(heading)),
    html('code', {}, oneLine(code)),
    html('small', {}, source),
  ];
  return html(
    'li',
    {},
    place.step >= 0
      ? placeLink(place, { 'aria-current': isCurrent && 'true' }, parts)
      : html('div', { title: 'That step is not in this page.' }, parts),
  );
}

/**
 * A list item that quotes a step's line.
 *
 * @param {CodePlace} place
 * @param {boolean} isCurrent
 * @param {string | undefined} [heading]
 */
export function quotedStep(place, isCurrent, heading = undefined) {
  const { step } = place;
  const line = lineOfPlace(place);
  const source = `${methodOfStep(step).name}, line ${line} · ${whereAndWhen(step)}`;
  return quotation(place, isCurrent, heading, sourceLine(step, line), source);
}

/**
 * The same for a line that may not have run. It leads to a step, if there is one.
 *
 * @param {number} site
 * @param {number} step
 * @param {string | undefined} heading
 * @param {Partial<CodePlace>} [place]
 */
export function quotedSite(site, step, heading, place = {}, isCurrent = false) {
  const { method, line } = trace.sites[site];
  const { name, file } = trace.methods[method];
  const code = statementText(trace.files[file], line);
  return quotation({ ...place, step }, isCurrent, heading, code, `${name}, line ${line}`);
}

/**
 * The actions that lead from a message in the other views to its code.
 *
 * @param {number} message
 * @returns {Action[]}
 */
export function codeActions(message) {
  if (!trace?.isSameRun) return [];
  const { sentMicros, deliveredMicros } = mainRun.messages;
  const rpc = rpcOf(message);
  /**
   * @param {string} label
   * @param {number} step
   * @param {number} micros
   */
  const action = (label, step, micros) => {
    if (step >= 0) return { label, run: () => visitCode({ step }) };
    const title =
      micros > trace.endMicros
        ? `The record of your code ends at ${at(trace.endMicros)}.`
        : "This page does not have that call. It keeps only some of the run's steps, and only of your code.";
    return { label, title, isDisabled: true };
  };
  const actions = [action("Sender's code", rpc?.sender ?? ABSENT, sentMicros[message])];
  if (deliveredMicros[message] >= 0) {
    actions.push(action("Handler's code", rpc?.handler ?? ABSENT, deliveredMicros[message]));
  }
  return actions;
}
