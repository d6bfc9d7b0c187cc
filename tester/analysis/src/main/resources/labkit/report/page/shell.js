// What the two views share: switching between them, redrawing, the color scheme and the keys.

/** 'cluster' or 'timeline'. */
let currentView = 'cluster';

/** Whether the user wants the storyboard; null until they say. */
let wantsStoryboard = null;

/** Five rows that are tall enough to show a command below its term. */
const MIN_LOGS_HEIGHT = 214;

let isRedrawDue = false;

/** Draws once before the next frame, however often it is called. */
function redraw() {
  if (isRedrawDue) return;
  isRedrawDue = true;
  requestAnimationFrame(drawIfDue);
}

function drawIfDue() {
  if (isRedrawDue) drawNow();
}

function drawNow() {
  isRedrawDue = false;
  if (!mainRun) return;
  const beginMillis = performance.now();
  const groups = groupsAt(cursor);
  const isCluster = currentView === 'cluster';
  const clients = isCluster ? clientsAt(cursor) : [];
  const calls = isCluster ? listedCalls(clients) : [];
  playground.changed?.();
  drawTransport();
  drawCaption();
  showPanels(calls);
  if (hasLogs()) drawLogs(groups, logsHeight());
  if (element('steps').offsetParent) drawSteps();
  if (isCluster) {
    drawCalls(calls);
    drawMessageList();
    if (!element('storyboard').hidden) drawStoryboard();
    drawRing(groups, clients);
  } else {
    fitCanvas();
    drawTimeline();
  }
  timings.lastDrawMillis = Math.max(0.01, performance.now() - beginMillis);
}

function showPanels(calls) {
  // On a laptop screen, a failure needs the storyboard's room.
  const hasRoom = element('verdict').hidden || innerHeight / uiScale() > 820;
  const hasStory = isScript() && storyScenes().length > 0;
  const isShown = hasStory && (wantsStoryboard ?? (hasRoom && storyScenes().length > 1));
  element('storyboard').hidden = !isShown;
  element('toggle-storyboard').hidden = !hasStory;
  element('toggle-storyboard').setAttribute('aria-pressed', isShown);
  element('logs').hidden = !hasLogs();
  element('unreadable').hidden = mainRun.cluster.areLogsReadable;
  element('clients').hidden = calls.length === 0;
}

/** The height for the log tables. It leaves room for some clients, or else for some messages. */
function logsHeight() {
  const scale = uiScale();
  const around = element('logs').offsetHeight - element('log-grid').offsetHeight;
  const height = element('panels').clientHeight - around;
  if (currentView === 'timeline') return height;
  // The number of rows must not depend on the cursor, or the grid would jump from step to step.
  const { clients, focus } = mainRun;
  const clientRows = Math.min(5, clients.length + focus.operations.length);
  if (isPresenting() && clientRows === 0) return height;
  // A failure needs more rows, for its evidence.
  const wanted = mainRun.cluster.problem ? 11 : Math.min(5, clientRows + 3);
  const rows = isPresenting() ? clientRows : wanted;
  const readable = Math.min(MIN_LOGS_HEIGHT * scale, height - 150 * scale);
  return Math.max(isPresenting() ? 0 : readable, height - (48 + 20.5 * rows) * scale);
}

function setView(name) {
  currentView = name;
  document.body.dataset.view = name;
  for (const each of ['cluster', 'timeline']) {
    element('show-' + each).setAttribute('aria-pressed', each === name);
  }
  closeMenu();
  if (!mainRun) return;
  if (name === 'timeline') {
    fitCanvas();
    followCursor();
  }
  redraw();
}

function switchView(name) {
  setView(name);
  saveAddress();
}

function togglePresenting() {
  const isOn = document.documentElement.classList.toggle('presenting');
  element('present').setAttribute('aria-pressed', isOn);
  // Presentation mode also works in a window, if the browser refuses the full screen.
  if (isOn) document.documentElement.requestFullscreen?.().catch(() => {});
  else if (document.fullscreenElement) document.exitFullscreen();
  redraw();
}

const isPresenting = () => document.documentElement.classList.contains('presenting');

function toggleStoryboard() {
  wantsStoryboard = element('storyboard').hidden;
  redraw();
}

function setScheme(scheme) {
  document.documentElement.dataset.scheme = scheme;
  readColors();
  picture = undefined;
  isStoryboardStale = true;
  redraw();
}

function announce(text) {
  element('said').textContent = text;
}

// ---- Keys and buttons

const SHARED_KEYS = {
  ' ': togglePlaying,
  ']': () => stepCursor(1, false),
  '[': () => stepCursor(-1, false),
  t: () => switchView(currentView === 'cluster' ? 'timeline' : 'cluster'),
  f: togglePresenting,
  v: goToProblem,
  '?': () => element('help').showModal(),
};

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
    if (selectedServers.size === 0 && isPresenting()) togglePresenting();
    selectedServers.clear();
    redraw();
  },
};

function onKey(event) {
  const { target, key } = event;
  // A menu keeps the focus after a choice, and stepping must not make another choice in it.
  const isTyping =
    target.matches('input:not([type="checkbox"], [type="range"]), textarea, pre') ||
    (target.matches('select') && !/^(ArrowLeft|ArrowRight|Page\w+|Home|End)$/.test(key));
  const isShortcut = event.ctrlKey || event.metaKey || event.altKey;
  const isNative =
    (key === ' ' && target.matches('button, summary, [type="checkbox"]')) ||
    (key.startsWith('Arrow') && target.matches('.scrolls') && isScrollable(target));
  if (!mainRun || isTyping || isShortcut || isNative || document.querySelector('dialog[open]'))
    return;
  const steppingKeys = currentView === 'cluster' || target.closest('#transport, #steps, select');
  const action =
    SHARED_KEYS[key] ??
    (steppingKeys ? CLUSTER_KEYS[key] : undefined) ??
    (currentView === 'timeline' ? TIMELINE_KEYS[key] : undefined);
  if (!action) return;
  event.preventDefault();
  if (selected) enter(selectedIn);
  action();
}

const isScrollable = (node) =>
  node.scrollHeight > node.clientHeight + 1 || node.scrollWidth > node.clientWidth + 1;

function startShell() {
  const withRun = (action) => () => mainRun && action();
  const buttons = {
    'show-cluster': () => switchView('cluster'),
    'show-timeline': () => switchView('timeline'),
    'previous-step': withRun(() => stepBy(-1)),
    'next-step': withRun(() => stepBy(1)),
    play: withRun(togglePlaying),
    present: togglePresenting,
    scheme: () => setScheme(document.documentElement.dataset.scheme === 'dark' ? 'light' : 'dark'),
    'keys-help': () => element('help').showModal(),
    'go-to-problem': goToProblem,
    'show-report': () => element('report').showModal(),
    'show-script': () => element('as-script').showModal(),
    copy: copyReplay,
    'expand-logs': toggleExpandedLogs,
    'more-calls': toggleMore,
    'more-messages': toggleMore,
    'toggle-storyboard': toggleStoryboard,
    'export-storyboard': () => downloadSvg(storyboardSvg(), mainRun.run.test + '-storyboard'),
  };
  for (const [id, action] of Object.entries(buttons)) element(id).onclick = action;
  for (const id of ['steps', 'scenes']) {
    element(id).onclick = ({ target }) => {
      const step = target.closest('[data-step]')?.dataset.step;
      if (step !== undefined) goToStep(Number(step));
    };
  }
  element('scrubber').oninput = withRun(() => scrubTo(element('scrubber').valueAsNumber));
  document.addEventListener('keydown', onKey);
  document.addEventListener('fullscreenchange', () => {
    if (!document.fullscreenElement && isPresenting()) togglePresenting();
  });
  const dark = matchMedia('(prefers-color-scheme: dark)');
  dark.onchange = () => setScheme(dark.matches ? 'dark' : 'light');
  dark.onchange();
  new ResizeObserver(redraw).observe(element('stage'));
}
