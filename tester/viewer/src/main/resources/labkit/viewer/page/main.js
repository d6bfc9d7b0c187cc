// Starts the page: reads the run, and draws the first frame.

import { panes, startPanes } from './beside.js';
import { choose, selected, startPointer } from './controls.js';
import { addressValue, cursor, followCursor, readAddress, resetCursor } from './cursor.js';
import { element } from './dom.js';
import { shown, startFilters } from './filters.js';
import { measureFlights } from './flights.js';
import { drawNow, redraw } from './frames.js';
import { fillHeader } from './header.js';
import { closeMenu, extendWith, startMenus, toggleServer } from './menu.js';
import {
  canReach,
  groupsAt,
  hasLogs,
  indexNestedCalls,
  indexPauses,
  mainRun,
  setMainRun,
  statesInWords,
} from './moment.js';
import { invalidateOverview } from './overview.js';
import { canvasPen, usePen } from './paint.js';
import { stopPlaying } from './playback.js';
import { hasProof } from './proof.js';
import { fillKeyPicker } from './replica-values.js';
import { selectedServers } from './ring.js';
import { drawn, lanes, pane, readData } from './run.js';
import { indexService } from './service.js';
import { isHistory, setView, startShell, timings } from './shell.js';
import {
  finalStep,
  goToStep,
  indexSteps,
  isScript,
  momentOfStep,
  stepPosition,
  steps,
} from './steps.js';
import { follow, followed, startStories } from './story.js';
import { invalidateStoryboard, storyboardSvg } from './storyboard.js';
import { svg } from './svg.js';
import { fillTools, startTools } from './tools.js';
import { showStart, view, zoom } from './view.js';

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
  indexService();
  startFilters();
  Object.assign(shown, filters);
  fillTools();
  fillKeyPicker();
  fillHeader();
  indexSteps();
  indexPauses();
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
  timings.parsedMillis = performance.now();
  usePen(canvasPen(element('lanes')));
  element('problem').hidden = true;
  element('app').hidden = false;
  startShell();
  startMenus();
  startStories();
  startTools();
  startPointer();
  if (!run) return;
  load(run);
  // Without logs, a script or a story, as in MapReduce, the timeline has more to say.
  const hasPicture = hasLogs() || isScript() || hasProof() || followed !== null;
  const wanted = addressValue('view') ?? (hasPicture ? 'cluster' : 'timeline');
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
