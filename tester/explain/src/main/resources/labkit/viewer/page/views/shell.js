// What the views share: switching between them, redrawing, the color scheme and the keys.

import {
  canScroll,
  closestData,
  downloadSvg,
  element,
  isNavigationKey,
  setAria,
  uiScale,
} from '../lib/dom.js';
import { lastOf } from '../lib/lists.js';
import { trace } from '../data/code.js';
import { clientsAt, groupsAt, problemAt } from '../data/moment.js';
import { hasLogs, isHistory, isScript, mainRun } from '../data/run.js';
import { areIndexesShifted } from '../data/service.js';
import { steps } from '../data/steps.js';
import { jumpTo, stopPlaying } from '../state/cursor.js';
import { visitCode } from '../state/execution.js';
import { redraw, startFrames } from '../state/frames.js';
import { playground, runName, selectedServers } from '../state/mode.js';
import {
  goToNextFlight,
  goToProblem,
  goToStep,
  sceneBy,
  scrubTo,
  stepBy,
  stepCursor,
} from '../state/navigation.js';
import { placeOfStart } from '../state/opening.js';
import { enter } from '../state/pane.js';
import { selectedPane } from '../state/panes.js';
import { changePlace, currentView, cursor, followed, selected } from '../state/place.js';
import { togglePlaying } from '../state/playback.js';
import { clearSelection, involvedClients, openStory } from '../state/story.js';
import { hasIgnoredAddress, updateAddress } from '../state/trail.js';
import { readColors } from './colors.js';
import { goToClickedChange } from './fields.js';
import { copyReplay } from './header.js';
import { drawCaption, drawSteps, drawTransport } from './steps.js';
import { drawStory } from './story.js';
import { drawCalls, drawMessageList, listedCalls, toggleMore } from './cluster/activity.js';
import { drawLogs, toggleExpandedLogs } from './cluster/log-grid.js';
import { drawProof, isProofShown } from './cluster/proof.js';
import { drawRing } from './cluster/ring.js';
import {
  drawStoryboard,
  invalidateStoryboard,
  storyScenes,
  storyboardSvg,
} from './cluster/storyboard.js';
import { CODE_KEYS, drawCode } from './code/code.js';
import { TIMELINE_KEYS } from './timeline/controls.js';
import { drawDetails } from './timeline/details.js';
import { invalidateOverview } from './timeline/overview.js';
import { drawTimeline, fitCanvas } from './timeline/timeline.js';

/**
 * Whether the user wants the storyboard; null until they say.
 *
 * @type {boolean | null}
 */
let wantsStoryboard = null;

/** Five rows that are tall enough to show a command below its term. */
const MIN_LOGS_HEIGHT = 214;

/** For benchmarks. Times count from the page's request, except lastDrawMillis, a duration. */
export const timings = { firstFrameMillis: 0, lastDrawMillis: 0 };

function drawPage() {
  if (!mainRun) return;
  document.body.dataset.view = currentView;
  for (const name of ['cluster', 'timeline', 'code']) {
    setAria(element('show-' + name), 'pressed', name === currentView);
  }
  element('ignored-address').hidden = !hasIgnoredAddress();
  if (currentView === 'code') drawCode();
  else drawClusterOrTimeline();
  updateAddress();
}

function drawClusterOrTimeline() {
  const beginMillis = performance.now();
  const groups = groupsAt(cursor);
  const isCluster = currentView === 'cluster';
  const involved = problemAt(cursor) || followed !== null ? involvedClients() : null;
  const clients = isCluster
    ? clientsAt(cursor).filter((it) => involved?.has(it.number) ?? true)
    : [];
  const calls = isCluster ? listedCalls(clients) : [];
  playground.changed?.();
  drawTransport();
  drawCaption();
  showPanels(calls);
  if (!isCluster) drawDetails();
  if (isCluster && !element('proof').hidden) drawProof();
  if (hasLogs()) drawLogs(groups, logsHeight());
  if (element('steps').offsetParent) drawSteps();
  if (isCluster) {
    drawCalls(calls);
    drawMessageList();
    if (!element('storyboard').hidden) drawStoryboard();
    if (followed !== null) drawStory();
    drawRing(groups, clients);
  } else {
    fitCanvas();
    drawTimeline();
  }
  timings.lastDrawMillis = Math.max(0.01, performance.now() - beginMillis);
}

/** @param {Call[]} calls */
function showPanels(calls) {
  // On a laptop screen, a failure or a story needs the storyboard's room.
  const hasRoom = (element('verdict').hidden && followed === null) || innerHeight / uiScale() > 820;
  const hasScenes = isScript() && storyScenes().length > 0;
  const isShown = hasScenes && (wantsStoryboard ?? (hasRoom && storyScenes().length > 1));
  element('storyboard').hidden = !isShown;
  element('toggle-storyboard').hidden = !hasScenes;
  setAria(element('toggle-storyboard'), 'pressed', isShown);
  element('logs').hidden = !hasLogs();
  element('unreadable').hidden = mainRun.cluster.areLogsReadable;
  element('shifted').hidden = !areIndexesShifted;
  element('clients').hidden = calls.length === 0;
  element('story').hidden = followed === null;
  element('proof').hidden = !isProofShown();
  element('activity').hidden = isProofShown() && (hasLogs() || isHistory());
  document.body.classList.toggle('following', followed !== null);
}

/** The height for the log tables. It leaves room for the proof, some clients or some messages. */
function logsHeight() {
  const scale = uiScale();
  const around = element('logs').offsetHeight - element('log-grid').offsetHeight;
  const height = element('panels').clientHeight - around;
  if (currentView === 'timeline') return height;
  if (isProofShown()) {
    // The proof's claim and bars come first. Its further steps may scroll.
    const top = element('proof').getBoundingClientRect().top - element('proof').scrollTop;
    const needed = element('proof-bars').getBoundingClientRect().bottom - top + 40 * scale;
    return height - Math.min(needed, height / 2);
  }
  // The number of rows must not depend on the cursor, or the grid would jump from step to step.
  const { clients, focus } = mainRun;
  const clientRows = Math.min(5, clients.length + focus.operations.length);
  if (isPresenting() && clientRows === 0) return height;
  // A failure needs more rows, for its evidence.
  const wanted = mainRun.cluster.problem && followed === null ? 11 : Math.min(5, clientRows + 3);
  const rows = isPresenting() ? clientRows : wanted;
  const readable = Math.min(MIN_LOGS_HEIGHT * scale, height - 150 * scale);
  return Math.max(isPresenting() ? 0 : readable, height - (48 + 20.5 * rows) * scale);
}

/** @param {string} name */
function switchView(name) {
  if (!mainRun) return;
  if (name === 'code') stopPlaying();
  changePlace({ view: name });
}

const goToCode = () => visitCode(placeOfStart(0));

function togglePresenting() {
  const isOn = document.documentElement.classList.toggle('presenting');
  setAria(element('present'), 'pressed', isOn);
  element('present').blur(); // or Space would press it again, instead of playing
  // Presentation mode also works in a window, if the browser refuses the full screen.
  if (isOn) document.documentElement.requestFullscreen?.().catch(() => {});
  else if (document.fullscreenElement) document.exitFullscreen();
  redraw();
}

const isPresenting = () => document.documentElement.classList.contains('presenting');

function toggleStoryboard() {
  wantsStoryboard = element('storyboard').hidden === true;
  redraw();
}

/** @param {string} scheme */
function setScheme(scheme) {
  document.documentElement.dataset.scheme = scheme;
  readColors();
  invalidateOverview();
  invalidateStoryboard();
  redraw();
}

const showHelp = () => element(currentView === 'code' ? 'code-help' : 'help').showModal();

// ---- Keys and buttons

/** @type {Keys} */
const SHARED_KEYS = {
  ' ': () => currentView !== 'code' && togglePlaying(),
  c: () => trace && switchView('code'),
  ']': () => stepCursor(1, false),
  '[': () => stepCursor(-1, false),
  t: () => switchView(currentView === 'cluster' ? 'timeline' : 'cluster'),
  f: togglePresenting,
  v: () => (currentView === 'code' && !mainRun.cluster.problem ? goToCode() : goToProblem()),
  '?': showHelp,
};

/** @type {Keys} */
const CLUSTER_KEYS = {
  ArrowRight: () => stepBy(1),
  ArrowLeft: () => stepBy(-1),
  // Presentation remotes send these two.
  PageDown: () => stepBy(1),
  PageUp: () => stepBy(-1),
  ArrowDown: () => sceneBy(1),
  ArrowUp: () => sceneBy(-1),
  Home: () => goToStep(0),
  End: () => goToStep(steps.length),
  m: goToNextFlight,
  s: toggleStoryboard,
  Escape: () => {
    if (selectedServers.size > 0) selectedServers.clear();
    else if (selected) clearSelection();
    else if (isPresenting()) togglePresenting();
    redraw();
  },
};

/** @param {KeyboardEvent} event */
function onKey(event) {
  const { key } = event;
  const target = /** @type {Element} */ (event.target);
  const isTyping = target.matches('input:not([type="checkbox"], [type="range"]), textarea, pre');
  const isShortcut = event.ctrlKey || event.metaKey || event.altKey;
  // A letter is a shortcut even in a drop-down list, where it would make another choice.
  const isNative =
    (key === ' ' && target.matches('button, select, summary, [type="checkbox"]')) ||
    (isNavigationKey(key) && navigatesItself(target));
  if (!mainRun || isTyping || isShortcut || isNative || document.querySelector('dialog[open]'))
    return;
  const steppingKeys = currentView === 'cluster' || target.closest('#transport, #steps');
  const action =
    (currentView === 'code' ? CODE_KEYS[key] : undefined) ??
    SHARED_KEYS[key] ??
    (steppingKeys ? CLUSTER_KEYS[key] : undefined) ??
    (currentView === 'timeline' ? TIMELINE_KEYS[key] : undefined);
  if (!action) return;
  event.preventDefault();
  if (selected || currentView !== 'timeline') enter(selectedPane());
  action();
}

/**
 * The source has the focus by default, and its keys move the current line, which it follows.
 *
 * @param {Element} focused
 */
const navigatesItself = (focused) =>
  focused.matches('select') ||
  (!focused.matches('body, #code-source, #steps') && canScroll(focused));

/** After a choice with the mouse, the arrow keys are meant for the run and not for the list. */
function releaseListsAfterClicks() {
  let isPointing = false;
  addEventListener('pointerdown', () => (isPointing = true), true);
  addEventListener('keydown', () => (isPointing = false), true);
  addEventListener('change', ({ target }) => {
    if (isPointing && target instanceof HTMLSelectElement) target.blur();
  });
}

export function startShell() {
  startFrames(drawPage);
  /** @param {() => void} action */
  const withRun = (action) => () => mainRun && action();
  const buttons = {
    'show-cluster': () => switchView('cluster'),
    'show-timeline': () => switchView('timeline'),
    'show-code': () => switchView('code'),
    'previous-step': withRun(() => stepBy(-1)),
    'next-step': withRun(() => stepBy(1)),
    play: withRun(togglePlaying),
    present: togglePresenting,
    scheme: () => setScheme(document.documentElement.dataset.scheme === 'dark' ? 'light' : 'dark'),
    'keys-help': showHelp,
    'go-to-code': goToCode,
    'go-to-problem': goToProblem,
    'show-proof': goToProof,
    'show-report': () => element('report').showModal(),
    'show-script': () => element('as-script').showModal(),
    copy: copyReplay,
    'details-fields': goToClickedChange,
    'expand-logs': toggleExpandedLogs,
    'more-calls': toggleMore,
    'more-messages': toggleMore,
    'toggle-storyboard': toggleStoryboard,
    'export-storyboard': () => downloadSvg(storyboardSvg(), runName() + '-storyboard'),
  };
  for (const [id, action] of Object.entries(buttons)) element(id).onclick = action;
  for (const id of ['steps', 'scenes']) {
    element(id).onclick = ({ target }) => {
      const { step } = closestData(target, '[data-step]');
      if (step !== undefined) goToStep(Number(step));
    };
  }
  element('scrubber').oninput = withRun(() => scrubTo(element('scrubber').valueAsNumber));
  document.addEventListener('keydown', onKey);
  releaseListsAfterClicks();
  document.addEventListener('fullscreenchange', () => {
    if (!document.fullscreenElement && isPresenting()) togglePresenting();
  });
  const dark = matchMedia('(prefers-color-scheme: dark)');
  const followSystem = () => setScheme(dark.matches ? 'dark' : 'light');
  dark.onchange = followSystem;
  followSystem();
  new ResizeObserver(redraw).observe(element('stage'));
}

function goToProof() {
  const operation = lastOfProof();
  const { fromMicros, toMicros = fromMicros } = mainRun.operations[operation];
  switchView('cluster');
  jumpTo(toMicros);
  openStory(operation);
}

/** The operation whose reply made the history illegal, or else the proof's last one. */
function lastOfProof() {
  const { focus, service } = mainRun;
  return focus.operations.includes(service.guilty) ? service.guilty : lastOf(focus.operations);
}
