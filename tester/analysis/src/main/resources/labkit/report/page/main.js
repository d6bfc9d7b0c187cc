// The start of the page: reads the data, fills the page and draws the first frame.

/**
 * For tests. Times count from the request of the page, except lastDrawMillis, which is a duration.
 */
const timings = { parsedMillis: 0, firstFrameMillis: 0, lastDrawMillis: 0 };

let isRedrawDue = false;

/** Draws once before the next frame, however often it is called. */
function redraw() {
  if (isRedrawDue) return;
  isRedrawDue = true;
  requestAnimationFrame(drawIfDue);
}

function drawIfDue() {
  if (!isRedrawDue) return;
  isRedrawDue = false;
  const beginMillis = performance.now();
  draw();
  timings.lastDrawMillis = performance.now() - beginMillis;
}

function draw() {
  const active = isBeside ? pane : panes[0];
  for (const each of placePanes(view.whole)) {
    enter(each);
    view.height = pane.height;
    pen.openPane(pane.top, view.full, pane.height);
    drawRun();
    pen.closePane();
  }
  enter(panes[0]);
  drawOverview();
  sayThinned();
  enter(active);
  view.height = pane.height;
}

/** Notes nothing yet of what is drawn. */
function startDrawn() {
  drawn = pane.drawn = {
    boxes: [], // the places of items, the topmost last
    segments: [], // those of messages
    operations: 0,
    marks: 0,
    marksLeftOut: 0,
    messages: 0,
    lost: 0,
    every: 1,
    bars: 0,
    focusedMessages: 0,
    labels: [],
    said: [],
    texts: [],
    taken: [],
    states: [],
    phases: [],
  };
}

/** Draws the run of the current pane. */
function drawRun() {
  startDrawn();
  joinLanes();
  layOut();
  pen.textBaseline = 'middle';
  drawGround();
  drawBands();
  drawAxis();
  drawLimits();
  const servers = visibleLanes('server');
  drawGuides();
  const inView = messagesInView();
  const focus = inView.filter((i) => pane.focusedMessages.has(i));
  const labels = [...planMarkLabels(), ...planMessageLabels(focus)];
  // Arrows are drawn before the bars of servers, which stay readable; crosses are drawn after them.
  const { arrows, crosses } = drawMessages(inView);
  visibleLanes('shard').forEach(drawShard);
  visibleLanes('group').forEach(drawGroup);
  servers.forEach(drawRoles);
  servers.forEach(drawProgress);
  drawCrosses(crosses);
  [lanes[0], ...servers].forEach(drawMarks);
  drawChecks();
  visibleLanes('client').forEach(drawOperations);
  drawFocusedMessages(focus);
  drawFocused();
  drawWaiting();
  labels.forEach(drawLabel);
  drawn.texts.push(...drawn.taken);
  if (arrows.length <= MOST_TEXTS) writeMessages(arrows);
  drawSelected();
  drawGutter();
  drawCursor();
  drawDifference();
  if (range) fillBox(hatching('hit', 10), range.x1, 0, range.x2, view.bottom);
}

function drawSelected() {
  if (!selected || selectedIn !== pane) return;
  if (selected.type === 'message') {
    drawSelectedMessage(selected.index);
    return;
  }
  const { x1, y1, x2, y2 } =
    drawn.boxes.find((box) => isSame(box, selected)) ?? placeInLane(selected);
  strokeBox(colours.hit, x1 - 2, y1 - 2, x2 - x1 + 4, y2 - y1 + 4, 3);
}

/** The place of an item that is hidden or too small to be drawn. */
function placeInLane(one) {
  const { y, height } = TYPES[one.type].lane(one);
  const { fromMicros, toMicros } = spanOf(one);
  return { x1: xOf(fromMicros), x2: xOf(toMicros), y1: y + 2, y2: y + height - 2 };
}

function sayThinned() {
  const { every, lost, marks, marksLeftOut, bars } = drawn;
  const said = [];
  if (bars > 0) said.push(`${bars.toLocaleString('en')} messages are shown as gray bars`);
  if (every > 1) {
    said.push(
      `1 in ${every} arrows is drawn` +
        (lost > 0 ? `, plus crosses for all ${lost} lost messages` : ''),
    );
  }
  if (marksLeftOut > 0) said.push(`${marks} of ${marks + marksLeftOut} marks are drawn`);
  element('thinned').textContent =
    said.length > 0
      ? said.join('; ') + '; zoom in to see the rest' + (bars > 0 ? ', or check “all arrows”' : '')
      : '';
}

function setScheme(scheme) {
  document.documentElement.dataset.scheme = scheme;
  readColours();
  picture = undefined;
  redraw();
}

let ratio; // devicePixelRatio when the canvas was fitted

function fitCanvas() {
  const canvas = element('lanes');
  const { width, height } = canvas.getBoundingClientRect();
  if (width === view.full && height === view.whole && ratio === devicePixelRatio) return;
  ratio = devicePixelRatio;
  canvas.width = Math.round(width * devicePixelRatio);
  canvas.height = Math.round(height * devicePixelRatio);
  picture = undefined;
  resize(width, height);
}

async function start() {
  if (typeof DecompressionStream === 'undefined') {
    throw new Error('This browser lacks DecompressionStream. Open the timeline in a newer one.');
  }
  takeRun(await readData());
  timings.parsedMillis = performance.now();
  pen = canvasPen(element('lanes'));
  strip = element('overview');
  element('problem').hidden = true;
  for (const part of document.querySelectorAll('header, #tools, main')) part.hidden = false;
  startTools();
  startPointer();
  document.addEventListener('keydown', onKey);
  const dark = matchMedia('(prefers-color-scheme: dark)');
  dark.onchange = () => setScheme(dark.matches ? 'dark' : 'light');
  setScheme(dark.matches ? 'dark' : 'light');
  fitCanvas();
  // Resizing clears the canvas, so it is redrawn before the next frame is shown.
  new ResizeObserver(() => {
    fitCanvas();
    drawIfDue();
  }).observe(element('lanes'));
  readAddress();
  await firstFrame();
  timings.firstFrameMillis = performance.now();
}

const firstFrame = () =>
  new Promise((resolve) => {
    const wait = () => (timings.lastDrawMillis > 0 ? resolve() : requestAnimationFrame(wait));
    requestAnimationFrame(wait);
  });

function sayProblem(problem) {
  element('problem').hidden = false;
  element('problem').textContent =
    `The timeline cannot be displayed.\n${problem}\nThe run's text log contains the same events.`;
}

/** For tests, and for a page that has this one as a frame. */
window.page = {
  timings,
  load,
  showPart,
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
  get cursorMicros() {
    return cursorMicros;
  },
  states: statesInWords,
  side: () => sideWidth(view.full),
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
