// Schedules drawing, so that any module can ask for it without knowing what gets drawn.

let drawFrameNow = () => {};
let isRedrawDue = false;

/** @param {() => void} draw */
export function startFrames(draw) {
  drawFrameNow = draw;
}

/** Draws once before the next frame, however often it is called. */
export function redraw() {
  if (isRedrawDue) return;
  isRedrawDue = true;
  requestAnimationFrame(drawIfDue);
}

export function drawIfDue() {
  if (isRedrawDue) drawNow();
}

export function drawNow() {
  isRedrawDue = false;
  drawFrameNow();
}
