// Starts the page: reads the run, and draws the first frame.

import { element } from './lib/dom.js';
import { required } from './lib/required.js';
import { indexCode, trace } from './data/code.js';
import { measureFlights } from './data/flights.js';
import { canReach, groupsAt, indexNestedCalls } from './data/moment.js';
import { isHistory, isScript, mainRun, readData, setMainRun } from './data/run.js';
import { indexService } from './data/service.js';
import { finalStep, indexSteps, steps } from './data/steps.js';
import { addressOf } from './state/address.js';
import { setCursor, statesInWords, stopPlaying } from './state/cursor.js';
import { shownExecution } from './state/execution.js';
import { shown, startFilters } from './state/filters.js';
import { drawNow, redraw } from './state/frames.js';
import { item } from './state/items.js';
import { extendWith, selectedServers, toggleServer } from './state/mode.js';
import { goToStep, stepPosition } from './state/navigation.js';
import { openingPlace } from './state/opening.js';
import { drawn, lanes, pane } from './state/pane.js';
import { panes, startPanes } from './state/panes.js';
import {
  changePlace,
  currentPlace,
  currentView,
  cursor,
  followed,
  selected,
  setPlace,
} from './state/place.js';
import { followAddress, isAddressCurrent, startTrail } from './state/trail.js';
import { view, zoom } from './state/viewport.js';
import { fillHeader, showOutdated } from './views/header.js';
import { closeMenu, startMenus } from './views/menu.js';
import { startShell, timings } from './views/shell.js';
import { rewindStepList } from './views/steps.js';
import { startStories } from './views/story.js';
import { fillKeyPicker } from './views/cluster/replica-values.js';
import { invalidateStoryboard, storyboardSvg } from './views/cluster/storyboard.js';
import { fillCode, startCode } from './views/code/code.js';
import { pageWithCode } from './views/code/sharing.js';
import { fillDifference } from './views/timeline/beside.js';
import { invalidateOverview } from './views/timeline/overview.js';
import { canvasPen, usePen } from './views/timeline/paint.js';
import { startPointer } from './views/timeline/pointer.js';
import { svg } from './views/timeline/svg.js';
import { fillTools, startTools } from './views/timeline/tools.js';

/**
 * Shows another run in the same view. Message filters stay as the user set them.
 *
 * @param {PageData} run
 */
function load(run) {
  stopPlaying();
  replaceRun(run);
}

/**
 * Shows a longer version of the current run, and keeps playing it from the same moment.
 *
 * @param {PageData} run
 */
function loadLonger(run) {
  const [{ micros }, story] = [cursor, followed];
  replaceRun(run);
  follow(story);
  setCursor(micros);
}

/** @param {number | null} operation */
const follow = (operation) =>
  changePlace({ selected: operation === null ? null : item('operation', operation) });

/** @param {PageData} run */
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
  setPlace(openingPlace(currentView));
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
  startTrail();
  startStories();
  startTools();
  startPointer();
  if (!run) return;
  load(run);
  followAddress();
  drawNow();
  await new Promise(requestAnimationFrame);
  timings.firstFrameMillis = performance.now();
}

/** @param {unknown} problem */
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
  followAddress,
  isAddressCurrent,
  showOutdated,
  extend: extendWith,
  redraw,
  get place() {
    return currentPlace;
  },
  get address() {
    return addressOf(currentPlace);
  },
  get cursor() {
    return { ...cursor, position: stepPosition(), isAtEnd: stepPosition() >= finalStep() };
  },
  get steps() {
    return steps;
  },
  goToStep,
  get code() {
    return { trace, place: trace && shownExecution(), pageWithCode };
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
  /**
   * The centre of an item on the canvas; null if it is not drawn.
   *
   * @param {ItemType} type
   * @param {number} index
   */
  placeOf: (type, index) => {
    const all = [...drawn.boxes, ...drawn.segments.map((way) => ({ type: 'message', ...way }))];
    const box = all.find((each) => each.type === type && each.index === index);
    return box ? { x: (box.x1 + box.x2) / 2, y: (box.y1 + box.y2) / 2 + pane.top } : null;
  },
  /**
   * The height and bottom of a lane.
   *
   * @param {string} name
   */
  lane: (name) => {
    const { height, y } = required(lanes.find((lane) => lane.name === name));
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
