// Why a history is not linearizable: the few operations in the checker's proof, as bars.

import { classes, element, html, patch, shape } from '../../lib/dom.js';
import { at, oneLine } from '../../lib/text.js';
import { RESULTS, operationTitle } from '../../data/names.js';
import { hasProof, mainRun } from '../../data/run.js';
import { cursor, followed } from '../../state/place.js';
import { isAtProblem } from '../../state/progress.js';

export function isProofShown() {
  if (!hasProof()) return false;
  const { focus, service, servers, endMicros } = mainRun;
  return (
    servers.length === 0 ||
    focus.operations.includes(followed ?? -1) ||
    (service.guilty >= 0 && isAtProblem()) ||
    cursor.micros >= endMicros
  );
}

/** Only the order of calls and returns matters to the proof, so they are evenly spaced. */
export function drawProof() {
  const { focus, service, operations, servers } = mainRun;
  /** @param {number} i */
  const ends = (i) => [operations[i].fromEvent, operations[i].toEvent];
  const order = focus.operations
    .flatMap(ends)
    .filter((event) => event >= 0)
    .sort((a, b) => a - b);
  /** @param {number} event */
  const percent = (event) =>
    event < 0 ? 100 : (100 * (order.indexOf(event) + 1)) / (order.length + 1);
  /** @param {number} micros */
  const time = (micros) => at(micros, 1000);
  const rows = focus.operations.map((i) => {
    const { fromMicros, toMicros, result } = operations[i];
    const [left, right] = ends(i).map(percent);
    /**
     * @param {number} x
     * @param {number} dx
     * @param {string} anchor
     * @param {string} content
     */
    const text = (x, dx, anchor, content) =>
      shape('text', { x: x + '%', dx, y: '50%', 'text-anchor': anchor }, content);
    const parts = [
      html('span', {}, i === service.guilty && '✗ ', operationTitle(i)),
      shape(
        'svg',
        {},
        order.map((event) => {
          const x = percent(event) + '%';
          return shape('line', { x1: x, x2: x, y1: 0, y2: '100%' });
        }),
        text(left, -5, 'end', time(fromMicros)),
        shape('rect', {
          class: RESULTS[result],
          x: left + '%',
          width: right - left + '%',
          y: '10%',
          height: '80%',
          rx: 3,
        }),
        toMicros !== undefined && text(right, 5, 'start', time(toMicros)),
      ),
    ];
    return html(
      'li',
      { class: classes(i === service.guilty && 'wrong') },
      servers.length > 0 ? html('button', { 'data-operation': i }, parts) : html('div', {}, parts),
    );
  });
  patch(element('proof-bars'), rows);
  const [claim, ...reasons] = service.proof.map((line) => html('p', {}, oneLine(line)));
  patch(element('proof-claim'), claim);
  patch(element('proof-steps'), reasons);
}
