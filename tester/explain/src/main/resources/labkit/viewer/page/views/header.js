// The top of the page: what ran, how it ended, and the first thing that went wrong.

import { classes, element, patch } from '../lib/dom.js';
import { at, oneLine } from '../lib/text.js';
import { withScriptNames } from '../data/names.js';
import { hasProof, isHistory, isScript, mainRun } from '../data/run.js';
import { findingOf } from '../data/service.js';
import { playground } from '../state/mode.js';
import { withLinks } from './code/mentions.js';

/** @type {Record<string, string>} */
const BADGES = { PASSED: 'passed', FAILED: 'failed' };

export function fillHeader() {
  const { run, verdict, notes, cluster } = mainRun;
  if (!playground.server) {
    document.title = oneLine(`${verdict.result}: ${run.test}`);
    element('test').textContent = oneLine(run.test);
  }
  showOutdated('');
  element('question').textContent = element('question').title = oneLine(
    cluster.script?.question ?? '',
  );
  element('seed').textContent =
    `seed ${run.seed}, ${run.isSimulated ? 'simulated' : 'in real time'}`;
  element('seed').hidden =
    element('question').textContent !== '' || Boolean(playground.server) || isHistory();
  element('show-proof').hidden = !hasProof() || isHistory();
  element('replay').textContent = run.replay;
  element('again').hidden = run.replay === '';
  patch(
    element('notes'),
    notes.map((note, i) => [i > 0 && '\n', withLinks(oneLine(note))]),
  );
  patch(
    element('lines'),
    verdict.lines.map((line, i) => [i > 0 && '\n', reportLine(line, verdict.lines[i + 1])]),
  );
  patch(
    element('found'),
    verdict.found.map((line, i) => [i > 0 && '\n', withLinks(line)]),
  );
  for (const id of ['found-head', 'found']) element(id).hidden = verdict.found.length === 0;
  element('show-report').hidden = verdict.lines.length + verdict.found.length + notes.length === 0;
  fillVerdict();
  fillScript(run.asScript);
}

/**
 * Shows the run's verdict, or else withdraws it: in the playground, the script or the solution may
 * have changed since.
 *
 * @param {string} label what to say instead; empty if the verdict holds
 */
export function showOutdated(label) {
  document.body.classList.toggle('outdated', label !== '');
  const result = mainRun?.verdict.result ?? '';
  const other = label || (result === 'PASSED' && hasDoneNothing() ? 'nothing run yet' : '');
  element('result').textContent = other || result.toLowerCase();
  element('result').className = classes('badge', !other && (BADGES[result] ?? 'warning'));
}

/**
 * A suspect line is followed by its fact, which says which of its executions is meant.
 *
 * @param {Report.Line} line
 * @param {Report.Line | undefined} next
 */
function reportLine({ role, indent, text, source = undefined }, next) {
  const fact = role === 'SUSPECT' ? next?.text : undefined;
  return [' '.repeat(indent), ...withLinks(withScriptNames(text), fact), source && ` | ${source}`];
}

/**
 * Rounds the report's times to the page's three decimals.
 *
 * @param {string} text
 */
const bannerText = (text) =>
  withLinks(withScriptNames(oneLine(text)).replace(/\b(\d+\.\d{6}) s\b/g, (_, it) => at(it * 1e6)));

const hasDoneNothing = () =>
  (isScript() || Boolean(playground.server)) &&
  mainRun.cluster.steps.every(({ line, isSetting }) => line === 0 || isSetting);

/** States the problem once. The symptom is added only if it says something else. */
function fillVerdict() {
  const { verdict, cluster, notes } = mainRun;
  const { problem } = cluster;
  const isClean = verdict.result === 'PASSED' && !problem;
  const symptom = verdict.lines.find(({ role }) => role === 'MESSAGE')?.text.trim() ?? '';
  const finding = findingOf(mainRun.service.guilty);
  const headline =
    problem?.headline ??
    finding?.sentences[0] ??
    (isClean ? verdict.found[0] : undefined) ??
    verdict.sentence;
  const isRepeated = problem?.isFailure || headline.includes(symptom) || symptom.includes(headline);
  element('verdict').hidden = isClean && verdict.found.length + notes.length === 0;
  element('verdict').className = verdict.result === 'FAILED' ? 'failed' : 'warning';
  element('go-to-problem').hidden = !problem;
  element('go-to-problem').textContent = problem
    ? `${problem.label} at ${at(problem.atMicros, 1000)}`
    : '';
  patch(element('sentence'), bannerText(headline));
  patch(
    element('evidence'),
    (problem?.evidence ?? []).map((line, i) => [i > 0 && '\n', bannerText(line)]),
  );
  // The proof gives the same evidence, with the operations that it rests on.
  element('evidence').hidden = Boolean(problem?.isFailure && isStoryOfProof());
  element('symptom').hidden = isRepeated;
  patch(element('symptom'), (problem || finding) && 'The test reports: ', bannerText(symptom));
  const remarks = verdict.lines.filter((it) =>
    isWorthAdding(it, [headline, ...(problem?.evidence ?? [])]),
  );
  patch(
    element('observed'),
    remarks.map(({ text }, i) => [i > 0 && '\n', bannerText(text.trim())]),
  );
}

/**
 * Such as what the kit observed in a hang, and an exception that a future has captured.
 *
 * @param {Report.Line} line
 * @param {string[]} shown
 */
function isWorthAdding({ role, text }, shown) {
  const namesCode = (role === 'NOTE' || role === 'REMARK') && /\.java:\d/.test(text);
  const isFailure = mainRun.verdict.result === 'FAILED';
  return (
    isFailure &&
    (role === 'DIAGNOSIS' || namesCode) &&
    !shown.some((it) => it.trim() !== '' && text.includes(it.trim()))
  );
}

const isStoryOfProof = () =>
  mainRun.focus.operations.includes(mainRun.service.guilty) &&
  mainRun.cluster.problem?.servers.length === 0;

/** @param {ReproScript | undefined} script */
function fillScript(script) {
  element('show-script').hidden = !script;
  if (!script) return;
  element('run-script').textContent = script.run;
  element('play-script').textContent = script.play;
  element('script-text').textContent = script.text;
}

/** Copies the replay command. If the browser refuses, selects it so that the user can. */
export async function copyReplay() {
  try {
    await navigator.clipboard.writeText(mainRun.run.replay);
    element('copy').textContent = 'Copied';
  } catch {
    getSelection()?.selectAllChildren(element('replay'));
    element('copy').textContent = 'Selected; press Ctrl+C to copy';
  }
}
