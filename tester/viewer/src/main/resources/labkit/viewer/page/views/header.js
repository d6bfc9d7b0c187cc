// The top of the page: what ran, how it ended, and the first thing that went wrong.

import { classes, element, patch } from '../lib/dom.js';
import { at, oneLine } from '../lib/text.js';
import { hasProof, isHistory, isScript, mainRun } from '../data/run.js';
import { findingOf } from '../data/service.js';
import { playground } from '../state/mode.js';
import { placeLink } from './code/links.js';

const BADGES = { PASSED: 'passed', FAILED: 'failed', INTERRUPTED: 'warning', SKIPPED: 'warning' };

export function fillHeader() {
  const { run, verdict, notes, cluster } = mainRun;
  if (!playground.server) {
    document.title = oneLine(`${verdict.result}: ${run.test}`);
    element('test').textContent = oneLine(run.test);
  }
  const isEmpty = verdict.result === 'PASSED' && hasDoneNothing();
  element('result').textContent = isEmpty ? 'nothing run yet' : verdict.result.toLowerCase();
  element('result').className = classes('badge', !isEmpty && BADGES[verdict.result]);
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
  element('notes').textContent = notes.map(oneLine).join('\n');
  patch(
    element('lines'),
    verdict.lines.map((line, i) => [i > 0 && '\n', reportLine(line, verdict.lines[i + 1])]),
  );
  element('found').textContent = verdict.found.join('\n');
  for (const id of ['found-head', 'found']) element(id).hidden = verdict.found.length === 0;
  element('show-report').hidden = verdict.lines.length + verdict.found.length + notes.length === 0;
  fillVerdict();
  fillScript(run.asScript);
}

/** A suspect line, which is followed by its fact, is a link to the Code view. */
function reportLine({ role, indent, text, source }, next) {
  const line = ' '.repeat(indent) + text + (source ? ` | ${source}` : '');
  const suspect =
    role === 'SUSPECT' && mainRun.code?.starts.find(({ remark }) => remark === next?.text);
  return suspect ? placeLink({ step: suspect.step }, {}, line) : line;
}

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
  element('sentence').textContent = oneLine(headline);
  element('evidence').textContent = (problem?.evidence ?? []).map(oneLine).join('\n');
  // The proof gives the same evidence, with the operations that it rests on.
  element('evidence').hidden = Boolean(problem?.isFailure && isStoryOfProof());
  element('symptom').hidden = isRepeated;
  element('symptom').textContent =
    (problem || finding ? 'The test reports: ' : '') + oneLine(symptom);
}

const isStoryOfProof = () =>
  mainRun.focus.operations.includes(mainRun.service.guilty) &&
  mainRun.cluster.problem.servers.length === 0;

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
    getSelection().selectAllChildren(element('replay'));
    element('copy').textContent = 'Selected; press Ctrl+C to copy';
  }
}
