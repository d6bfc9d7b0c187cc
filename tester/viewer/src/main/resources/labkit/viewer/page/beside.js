// Shows two runs, one below the other: the failed one, and a passing one that is almost the same.
// Each has a pane of the canvas, which is entered before it is drawn or queried.

import { choose, selected, selectedIn } from './controls.js';
import { setCursor } from './cursor.js';
import { element, setAria } from './dom.js';
import { redraw } from './frames.js';
import { BOLD, colors, line, pen, widthOf, writeLabel } from './paint.js';
import { data, drawn, enter, lanes, newPane, pane } from './run.js';
import { oneLine } from './text.js';
import { AXIS, GUTTER, isInPlot, show, view, xOf } from './view.js';

export let panes = [];
export let isBeside = false;

/** Makes the panes of a run and of the one beside it, and enters the first. */
export function startPanes(run) {
  const { beside } = run;
  panes = (beside ? [run, beside.run] : [run]).map(newPane);
  isBeside = false;
  enter(panes[0]);
  for (const id of ['beside', 'difference']) element(id).hidden = !beside;
  if (!beside) return;
  element('difference').textContent = oneLine(
    `A nearly identical run ${beside.label}. First difference: in this run, ${beside.here}; in that run, ${beside.there}`,
  );
}

export function showBeside(isWanted) {
  isBeside = isWanted && panes.length > 1;
  setAria(element('beside'), 'pressed', isBeside);
  enter(panes[0]);
  if (!isBeside && selected && selectedIn !== pane) choose(null);
  if (isBeside) {
    const { atMicros } = data.beside;
    const halfMicros = Math.max(60_000, (view.toMicros - view.fromMicros) / 2);
    setCursor(atMicros);
    show(atMicros - halfMicros / 2, atMicros + halfMicros * 1.5);
  }
  redraw();
}

/** Divides the canvas. Returns the panes that are shown. */
export function placePanes(whole) {
  panes[0].height = isBeside ? Math.round(whole * 0.55) : whole;
  if (!isBeside) return [panes[0]];
  Object.assign(panes[1], { top: panes[0].height, height: Math.floor(whole * 0.45) });
  return panes;
}

/** Enters the pane at a y position of the canvas. Returns the position within the pane. */
export function enterAt(y) {
  enter(panes[isBeside && y >= panes[1].top ? 1 : 0]);
  return y - pane.top;
}

/** Marks the first difference of the two runs. */
export function drawDifference() {
  if (!isBeside) return;
  const { beside } = panes[0].data;
  const isFailed = pane === panes[0];
  const x = xOf(beside.atMicros);
  if (isInPlot(x)) {
    pen.lineWidth = 2;
    line(colors.passed, x, AXIS, x, view.bottom);
    pen.lineWidth = 1;
    const text = '≠ ' + (isFailed ? beside.here : beside.there);
    const width = Math.min(widthOf(text, BOLD) + 8, view.width - GUTTER - 4);
    const left = Math.max(GUTTER, Math.min(x, view.width - width));
    const y = lanes[0].y + lanes[0].height + 8;
    writeLabel(text, left, y, width, colors.paper, colors.passed, BOLD);
    drawn.labels.push(text);
  }
  const name = isFailed ? 'fails' : oneLine(beside.label);
  writeLabel(name, GUTTER + 4, AXIS / 2, 400, colors.paper, colors.ink, BOLD);
}
