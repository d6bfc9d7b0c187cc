// The buttons that lead from one place in the code to another, and the words that name a step.

import { html } from '../../lib/dom.js';
import { at, oneLine } from '../../lib/text.js';
import {
  callOfStep,
  fileOfStep,
  methodOfStep,
  siteOfStep,
  sourceLine,
  trace,
} from '../../data/code.js';
import { mainRun } from '../../data/run.js';
import { visit } from '../../state/place.js';

/** @param {Place} place */
export const placeLink = (place, attributes, ...children) =>
  html('button', { ...attributes, 'data-place': JSON.stringify(place) }, ...children);

export const methodTitle = ({ name, isLambda }) => (isLambda ? 'a lambda in ' : '') + name;

export const fileAndLine = (step) =>
  `${fileOfStep(step).name.replace(/.*\//, '')}:${siteOfStep(step).line}`;

export const hostOfStep = (step) =>
  callOfStep(step).server < 0 ? 'a client or the test' : 'S' + callOfStep(step).server;

export const whereAndWhen = (step) => `${hostOfStep(step)} at ${at(trace.steps[step].micros)}`;

export const isAcrossRestart = (first, second) =>
  callOfStep(first).server === callOfStep(second).server &&
  callOfStep(first).incarnation < callOfStep(second).incarnation;

/** A list item that quotes a step's line. */
export function quotedStep(place, isCurrent, heading = undefined) {
  const { step } = place;
  return html(
    'li',
    {},
    placeLink(
      place,
      { 'aria-current': isCurrent && 'true' },
      heading && html('b', {}, oneLine(heading)),
      html('code', {}, oneLine(sourceLine(step))),
      html(
        'small',
        {},
        `${methodOfStep(step).name}, line ${siteOfStep(step).line} · ${whereAndWhen(step)}`,
      ),
    ),
  );
}

/** The actions that lead from a message in the other views to its code. */
export function codeActions(message) {
  if (!trace?.isSameRun) return [];
  const { id, sentMicros, deliveredMicros } = mainRun.messages;
  const rpc = trace.rpcs.find((it) => it.id === id[message]);
  const action = (label, step, micros) => {
    if (step >= 0) return { label, run: () => visit({ step }) };
    const title =
      micros > trace.endMicros
        ? `The record of your code ends at ${at(trace.endMicros)}.`
        : 'This page does not have that call. It is too far from the failure, or not your code.';
    return { label, title, isDisabled: true };
  };
  const actions = [action("Sender's code", rpc?.sender, sentMicros[message])];
  if (deliveredMicros[message] >= 0) {
    actions.push(action("Handler's code", rpc?.handler, deliveredMicros[message]));
  }
  return actions;
}
