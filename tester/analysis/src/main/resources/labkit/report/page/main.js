// Starts the page: reads the run, and draws the first frame.

/** For benchmarks. Times count from the page's request, except lastDrawMillis, a duration. */
const timings = { parsedMillis: 0, firstFrameMillis: 0, lastDrawMillis: 0 };

/** Shows a run, at its first problem if it has one. Message filters stay as the user set them. */
function load(run) {
  const { heartbeats, replies, lost } = shown;
  const filters = mainRun ? { heartbeats, replies, lost } : {};
  stopPlaying();
  closeMenu();
  if (mainRun) choose(null);
  mainRun = run;
  for (const old of document.querySelectorAll('#tools .chip, #keys option')) old.remove();
  shown.hiddenServers.clear();
  startPanes(run);
  startFilters();
  Object.assign(shown, filters);
  fillTools();
  fillHeader();
  indexSteps();
  indexPauses();
  indexNestedCalls();
  measureFlights();
  picture = undefined;
  isStoryboardStale = true;
  document.body.classList.toggle('script', isScript());
  document.body.classList.remove('empty');
  cursor = openingMoment();
  if (view.scale !== undefined) showStart();
  redraw();
}

function openingMoment() {
  const { cluster, focus, endMicros } = mainRun;
  if (cluster.problem) return momentOfStep(cluster.problem);
  if (isScript()) return { ...momentOfStep(steps.at(-1)), step: finalStep() };
  return { micros: Math.min(focus.toMicros, endMicros), event: Infinity };
}

async function start() {
  if (typeof DecompressionStream === 'undefined') {
    throw new Error('This browser lacks DecompressionStream. Open the file in a newer one.');
  }
  // The playground starts without a run.
  const run = element('data').textContent === '' ? null : await readData();
  timings.parsedMillis = performance.now();
  pen = canvasPen(element('lanes'));
  strip = element('overview');
  element('problem').hidden = true;
  element('app').hidden = false;
  startShell();
  startMenus();
  startTools();
  startPointer();
  if (!run) return;
  load(run);
  // Without logs or a script, as in MapReduce, the timeline has more to say.
  const wanted = addressValue('view') ?? (hasLogs() || isScript() ? 'cluster' : 'timeline');
  setView(wanted === 'timeline' ? wanted : 'cluster');
  readAddress();
  drawNow();
  await new Promise(requestAnimationFrame);
  timings.firstFrameMillis = performance.now();
}

function sayProblem(problem) {
  element('problem').hidden = false;
  element('problem').textContent =
    `The run cannot be displayed.\n${problem}\nIts text log contains the same events.`;
}

/** For the playground, tests and benchmarks. */
window.page = {
  timings,
  load,
  extend: (hooks) => (playground = hooks),
  redraw,
  get cursor() {
    return { ...cursor, position: stepPosition(), isAtEnd: stepPosition() >= finalStep() };
  },
  get steps() {
    return steps;
  },
  goToStep,
  finalStep,
  selectedServers,
  toggleServer,
  groups: () => groupsAt(cursor),
  states: statesInWords,
  storyboardSvg,
  get view() {
    return { fromMicros: view.fromMicros, toMicros: view.toMicros };
  },
  get errors() {
    return pane.errors.length;
  },
  get drawn() {
    return drawn;
  },
  get selected() {
    return selected;
  },
  /** The centre of an item on the canvas; null if it is not drawn. */
  placeOf: (type, index) => {
    const all = [...drawn.boxes, ...drawn.segments.map((way) => ({ type: 'message', ...way }))];
    const box = all.find((each) => each.type === type && each.index === index);
    return box ? { x: (box.x1 + box.x2) / 2, y: (box.y1 + box.y2) / 2 + pane.top } : null;
  },
  /** The height and bottom of a lane. */
  lane: (name) => {
    const { height, y } = lanes.find((lane) => lane.name === name);
    return { height, bottom: y + height };
  },
  zoom,
  svg,
  /** What was drawn for each run. */
  get panes() {
    return panes.map((each) => each.drawn);
  },
  ready: start().catch((problem) => {
    sayProblem(problem);
    throw problem;
  }),
};
