// Shows how the failed run differs from a passing one that is almost the same.

import { element } from '../../lib/dom.js';
import { required } from '../../lib/required.js';
import { oneLine } from '../../lib/text.js';
import { drawn, lanes, pane } from '../../state/pane.js';
import { panes } from '../../state/panes.js';
import { isBeside } from '../../state/place.js';
import { GUTTER, isInPlot, view, xOf } from '../../state/viewport.js';
import { colors } from '../colors.js';
import { AXIS } from './layout.js';
import { BOLD, line, pen, widthOf, writeLabel } from './paint.js';

/** @param {PageData.Comparison | undefined} beside */
export function fillDifference(beside) {
  for (const id of ['beside', 'difference']) element(id).hidden = !beside;
  if (!beside) return;
  const { here, there } = beside.difference;
  element('difference').textContent = oneLine(
    `A nearly identical run ${beside.label}. First difference: in this run, ${here}; in that run, ${there}`,
  );
}

/** Marks the first difference of the two runs. */
export function drawDifference() {
  if (!isBeside) return;
  const beside = required(panes[0].data.beside);
  const { atMicros, here, there } = beside.difference;
  const isFailed = pane === panes[0];
  const x = xOf(atMicros);
  if (isInPlot(x)) {
    pen.lineWidth = 2;
    line(colors.passed, x, AXIS, x, view.bottom);
    pen.lineWidth = 1;
    const text = '≠ ' + (isFailed ? here : there);
    const width = Math.min(widthOf(text, BOLD) + 8, view.width - GUTTER - 4);
    const left = Math.max(GUTTER, Math.min(x, view.width - width));
    const y = lanes[0].y + lanes[0].height + 8;
    writeLabel(text, left, y, width, colors.paper, colors.passed, BOLD);
    drawn.labels.push(text);
  }
  const name = isFailed ? 'fails' : oneLine(beside.label);
  writeLabel(name, GUTTER + 4, AXIS / 2, 400, colors.paper, colors.ink, BOLD);
}
