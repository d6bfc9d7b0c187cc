// The top of the page: what ran, how it ended, and the first thing that went wrong.

const BADGES = { PASSED: 'passed', FAILED: 'failed', INTERRUPTED: 'warning', SKIPPED: 'warning' };

function fillHeader() {
  const { run, verdict, notes, cluster } = mainRun;
  if (!playground.server) {
    document.title = oneLine(`${verdict.result}: ${run.test}`);
    element('test').textContent = oneLine(run.test);
  }
  element('result').textContent = verdict.result.toLowerCase();
  element('result').className = 'badge ' + BADGES[verdict.result];
  element('question').textContent = element('question').title = oneLine(
    cluster.script?.question ?? '',
  );
  element('seed').textContent =
    `seed ${run.seed}, ${run.isSimulated ? 'simulated' : 'in real time'}`;
  element('seed').hidden = element('question').textContent !== '' || Boolean(playground.server);
  element('replay').textContent = run.replay;
  element('again').hidden = run.replay === '';
  element('notes').textContent = notes.map(oneLine).join('\n');
  element('lines').textContent = verdict.lines.join('\n');
  element('found').textContent = verdict.found
    .flatMap(({ sentence, details }) => [sentence, ...details.map((detail) => '    ' + detail)])
    .join('\n');
  for (const id of ['found-head', 'found']) element(id).hidden = verdict.found.length === 0;
  element('show-report').hidden = verdict.lines.length + verdict.found.length + notes.length === 0;
  element('lanes').setAttribute(
    'aria-label',
    'Timeline. Press n for the next error, or ? for keyboard shortcuts.',
  );
  fillVerdict();
  fillScript(run.asScript);
}

/** States the problem once. The symptom is added only if it says something else. */
function fillVerdict() {
  const { verdict, cluster, notes } = mainRun;
  const { problem } = cluster;
  const isClean = verdict.result === 'PASSED' && !problem;
  const symptom = (verdict.lines[0] ?? '').trim();
  const headline =
    problem?.headline ?? (isClean ? verdict.found[0]?.sentence : undefined) ?? verdict.sentence;
  const isRepeated = problem?.isFailure || headline.includes(symptom) || symptom.includes(headline);
  element('verdict').hidden = isClean && verdict.found.length + notes.length === 0;
  element('verdict').className = verdict.result === 'FAILED' ? 'failed' : 'warning';
  element('go-to-problem').hidden = !problem;
  element('go-to-problem').textContent = problem
    ? `${problem.label} at ${at(problem.atMicros, 1000)}`
    : '';
  element('sentence').textContent = oneLine(headline);
  element('evidence').textContent = (problem?.evidence ?? '').split('\n').map(oneLine).join('\n');
  element('symptom').hidden = isRepeated;
  element('symptom').textContent =
    (problem ? 'Afterward, the test reports: ' : '') + oneLine(symptom);
}

function fillScript(script) {
  element('show-script').hidden = !script;
  if (!script) return;
  element('run-script').textContent = script.run;
  element('play-script').textContent = script.play;
  element('script-text').textContent = script.text;
}

/** Copies the replay command. If the browser refuses, selects it so that the user can. */
async function copyReplay() {
  try {
    await navigator.clipboard.writeText(mainRun.run.replay);
    element('copy').textContent = 'Copied';
  } catch {
    getSelection().selectAllChildren(element('replay'));
    element('copy').textContent = 'Selected; press Ctrl+C to copy';
  }
}
