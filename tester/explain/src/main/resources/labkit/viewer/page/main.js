// Starts the page: reads the run, and draws the first frame.

import { element } from './lib/dom.js';
import { indexCode, trace } from './data/code.js';
import { measureFlights } from './data/flights.js';
import { canReach, groupsAt, indexNestedCalls } from './data/moment.js';
import {
  hasLogs,
  hasProof,
  isHistory,
  isScript,
  mainRun,
  readData,
  setMainRun,
} from './data/run.js';
import { indexService } from './data/service.js';
import { finalStep, indexSteps, momentOfStep, steps } from './data/steps.js';
import { cursor, followCursor, resetCursor, statesInWords, stopPlaying } from './state/cursor.js';
import { shown, startFilters } from './state/filters.js';
import { drawNow, redraw } from './state/frames.js';
import { extendWith, selectedServers, toggleServer } from './state/mode.js';
import { goToStep, stepPosition } from './state/navigation.js';
import { drawn, lanes, pane } from './state/pane.js';
import { panes, startPanes } from './state/panes.js';
import { codePlace, resetPlace } from './state/place.js';
import { selected } from './state/selection.js';
import { follow, followed } from './state/story.js';
import { followAddress, startTrail } from './state/trail.js';
import { showStart, view, zoom } from './state/viewport.js';
import { fillHeader } from './views/header.js';
import { closeMenu, startMenus } from './views/menu.js';
import { setView, startShell, timings } from './views/shell.js';
import { rewindStepList } from './views/steps.js';
import { startStories } from './views/story.js';
import { fillKeyPicker } from './views/cluster/replica-values.js';
import { invalidateStoryboard, storyboardSvg } from './views/cluster/storyboard.js';
import { fillCode, linksAt, startCode } from './views/code/code.js';
import { pageWithCode } from './views/code/sharing.js';
import { fillDifference } from './views/timeline/beside.js';
import { choose } from './views/timeline/details.js';
import { invalidateOverview } from './views/timeline/overview.js';
import { canvasPen, usePen } from './views/timeline/paint.js';
import { startPointer } from './views/timeline/pointer.js';
import { svg } from './views/timeline/svg.js';
import { fillTools, startTools } from './views/timeline/tools.js';

/** Shows a run, at its first problem if it has one. Message filters stay as the user set them. */
function load(run) {
  stopPlaying();
  if (mainRun) choose(null);
  replaceRun(run);
  follow(run.service.guilty >= 0 && run.servers.length > 0 ? run.service.guilty : null);
  resetCursor(openingMoment());
}

/** Shows a longer version of the current run, and keeps playing it from the same moment. */
function loadLonger(run) {
  const [{ micros }, story] = [cursor, followed];
  choose(null);
  replaceRun(run);
  follow(story);
  resetCursor({ micros, event: Infinity });
  followCursor();
}

function replaceRun(run) {
  const { heartbeats, replies, lost } = shown;
  const filters = mainRun ? { heartbeats, replies, lost } : {};
  closeMenu();
  setMainRun(run);
  for (const old of document.querySelectorAll('#tools .chip, #keys option')) old.remove();
  shown.hiddenServers.clear();
  startPanes(run);
  fillDifference(run.beside);
  indexService();
  startFilters();
  Object.assign(shown, filters);
  fillTools();
  fillKeyPicker();
  indexCode();
  resetPlace();
  fillCode();
  fillHeader();
  indexSteps();
  rewindStepList();
  indexNestedCalls();
  measureFlights();
  invalidateOverview();
  invalidateStoryboard();
  document.body.classList.toggle('script', isScript());
  document.body.classList.toggle('history', isHistory());
  document.body.classList.remove('empty');
  if (view.scale !== undefined) showStart();
  redraw();
}

function openingMoment() {
  const { cluster, focus, endMicros, verdict, operations, service } = mainRun;
  if (cluster.problem) return momentOfStep(cluster.problem);
  const returnedMicros = operations[service.guilty]?.toMicros;
  if (returnedMicros !== undefined) return { micros: returnedMicros, event: Infinity };
  if (!isScript()) return { micros: Math.min(focus.toMicros, endMicros), event: Infinity };
  const step = verdict.result === 'PASSED' && steps[0].isQuestion ? 0 : finalStep();
  return { ...momentOfStep(steps[step]), step };
}

async function start() {
  if (typeof DecompressionStream === 'undefined') {
    throw new Error('This browser lacks DecompressionStream. Open the file in a newer one.');
  }
  // The playground starts without a run.
  const run = element('data').textContent === '' ? null : await readData();
  usePen(canvasPen(element('lanes')));
  element('problem').hidden = true;
  element('app').hidden = false;
  startShell();
  startMenus();
  startCode();
  startTrail(setView);
  startStories();
  startTools();
  startPointer();
  if (!run) return;
  load(run);
  // Without logs, a script or a story, as in MapReduce, the timeline has more to say.
  const hasPicture = hasLogs() || isScript() || hasProof() || followed !== null;
  // An exception is a line of code.
  const hasThrown = trace?.starts[0].reason === 'EXCEPTION';
  followAddress(hasThrown ? 'code' : hasPicture ? 'cluster' : 'timeline');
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
export const viewer = {
  timings,
  load,
  loadLonger,
  extend: extendWith,
  redraw,
  get cursor() {
    return { ...cursor, position: stepPosition(), isAtEnd: stepPosition() >= finalStep() };
  },
  get steps() {
    return steps;
  },
  goToStep,
  get code() {
    return { trace, place: codePlace, linksAt, pageWithCode };
  },
  get followed() {
    return followed;
  },
  follow,
  canReach,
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

window.page = viewer;
