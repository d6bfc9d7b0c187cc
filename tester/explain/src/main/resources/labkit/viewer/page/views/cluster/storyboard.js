// The storyboard: a thumbnail of the end of each scene, and all of them as one SVG file. Thumbnails
// use plain attributes rather than CSS, which slide programs ignore.

import { element, html, patch, reveal, setAria, shape, short } from '../../lib/dom.js';
import { required } from '../../lib/required.js';
import { beginning, indexRange, oneLine } from '../../lib/text.js';
import { cellColor, logCells, logColumns, termsText } from '../../data/log-columns.js';
import { clientsAt, commandAt, groupsAt, shardsAt, termColor } from '../../data/moment.js';
import { hasLogs, mainRun } from '../../data/run.js';
import { hasService, requestsIn } from '../../data/service.js';
import { momentOfStep, scenes, steps } from '../../data/steps.js';
import { runName } from '../../state/mode.js';
import { currentStep } from '../../state/navigation.js';
import { callText } from '../../state/progress.js';
import { colors } from '../colors.js';
import { outcomeText } from './log-grid.js';
import { placedAt } from './ring-routes.js';

/** @typedef {typeof THUMBNAIL & {isDetailed?: boolean}} FrameSize */
/** @typedef {{name: string, role?: string, text?: string, cells: FrameCell[]}} FrameRow */
/** @typedef {{span: number, text: string, color?: string, isFilled?: boolean, detail?: string, outcome?: string}} FrameCell */

const THUMBNAIL = { nameWidth: 34, cellWidth: 27, rowHeight: 17, fontSize: 11, columns: 6 };
const SLIDE = {
  nameWidth: 50,
  cellWidth: 62,
  rowHeight: 40,
  fontSize: 15,
  columns: 7,
  isDetailed: true,
};

/** Has room for what each request returned. */
const SERVICE_SLIDE = { ...SLIDE, cellWidth: 104, rowHeight: 54 };

let isStoryboardStale = true;

export function invalidateStoryboard() {
  isStoryboardStale = true;
}

/** The scenes worth showing. A first scene that only configures the cluster is not. */
export const storyScenes = () =>
  scenes.filter(
    ({ caption, last }, i) =>
      i > 0 || caption !== '' || steps[last].atMicros > 500 || scenes.length === 1,
  );

/** @param {Scene} scene */
const sceneCaption = ({ caption, last }) => oneLine(caption || steps[last].text);

export function drawStoryboard() {
  const list = element('scenes');
  if (isStoryboardStale) {
    isStoryboardStale = false;
    const frames = storyScenes().map((scene) => {
      const { parts, width, height } = scenePicture(scene, THUMBNAIL);
      const viewBox = `0 0 ${Math.max(width, 90)} ${Math.max(height, 4 * THUMBNAIL.rowHeight)}`;
      return html(
        'button',
        { 'data-step': scene.last, title: sceneCaption(scene) },
        html('span', {}, sceneCaption(scene)),
        shape(
          'svg',
          { viewBox, preserveAspectRatio: 'xMinYMin meet', 'aria-hidden': 'true' },
          parts,
        ),
      );
    });
    patch(list, frames);
  }
  const current = steps[currentStep()].scene?.last;
  for (const frame of list.querySelectorAll('button')) {
    const isCurrent = Number(frame.dataset.step) === current;
    // The question would be pointless with every outcome in view.
    frame.classList.toggle('veiled', steps[currentStep()].isQuestion === true);
    setAria(frame, 'current', isCurrent);
    if (isCurrent) reveal(frame, list);
  }
}

/**
 * The rows that sum up a moment: shards by group in Lab 5, else the logs, else the clients.
 *
 * @param {Moment} moment
 * @param {FrameSize} size
 * @returns {FrameRow[]}
 */
function sceneRows(moment, size) {
  const groups = groupsAt(moment);
  const shards = shardsAt(moment);
  if (shards.length > 0) {
    const rows = groups.filter(({ number }) => number > 0).map((group) => shardRow(group, shards));
    return size.isDetailed || rows.length > 3 ? rows : rows.flatMap(foldedRow);
  }
  const servers = groups.flatMap((group) => group.servers).filter(({ hasLog }) => hasLog);
  if (servers.length === 0) {
    return clientsAt(moment).flatMap(({ name, call }) =>
      call ? { name, cells: [], text: beginning(callText(call), 40) } : [],
    );
  }
  const columns = logColumns(servers, size.columns);
  const rows = servers.map((server) => ({
    name: server.name,
    role: server.role,
    cells: logCells(server, columns).map((cell) => logFrameCell(server, cell)),
  }));
  const indexes = columns.map(({ first, last }) => ({ span: 1, text: indexRange(first, last) }));
  return size.isDetailed ? [{ name: '', cells: indexes }, ...rows] : rows;
}

/**
 * @param {Server} server
 * @param {Cell} cell
 * @returns {FrameCell}
 */
function logFrameCell(server, cell) {
  const { kind, span, first, last } = cell;
  if (kind === 'none') return { span, text: '' };
  if (kind === 'snapshot')
    return { span, color: 'term-0', isFilled: true, text: '≤' + last, detail: 'snapshot' };
  const { terms, isCommitted } = cell;
  const detail = first === last ? commandAt(server, first, terms[0]) : `×${last - first + 1}`;
  // A committed Put may have been refused.
  const request = first === last && requestsIn(server, first, terms[0])[0];
  const outcome = request ? outcomeText(request, isCommitted, Infinity) : '';
  const text = termsText(terms);
  return { span, color: cellColor(cell), isFilled: isCommitted, text, detail, outcome };
}

/**
 * @param {Group} group
 * @param {Shard[]} shards
 */
function shardRow({ number, servers }, shards) {
  const cells = shards.map(({ number: shard, serving, frozen }) =>
    [...serving, ...frozen].includes(number)
      ? {
          span: 0.6,
          color: termColor(number),
          isFilled: serving.includes(number),
          text: `${shard}`,
        }
      : { span: 0.6, text: '' },
  );
  return {
    name: 'G' + number,
    role: servers.every(({ role }) => role === 'DOWN') ? 'DOWN' : '',
    cells,
  };
}

/**
 * Folds a row in two, which suits the shape of a thumbnail.
 *
 * @param {FrameRow} row
 */
function foldedRow(row) {
  const cells = row.cells.map((cell) => ({ color: 'grid', ...cell, span: 0.8 }));
  const half = Math.ceil(cells.length / 2);
  return [
    { ...row, cells: cells.slice(0, half) },
    { name: '', cells: cells.slice(half) },
  ];
}

/**
 * @param {number} x
 * @param {number} y
 * @param {number} size
 * @param {string} color
 * @param {string} content
 * @param {Attributes} [more]
 */
const svgText = (x, y, size, color, content, more = {}) =>
  shape(
    'text',
    { x, y: y + size * 0.35, 'font-size': size, fill: colors[color], ...more },
    content,
  );

/**
 * Draws the end of a scene. A leader has a star, and a crashed server has a cross.
 *
 * @param {Scene} scene
 * @param {FrameSize} size
 */
function scenePicture(scene, size) {
  const { nameWidth, cellWidth, rowHeight, fontSize } = size;
  const rows = sceneRows(momentOfStep(steps[scene.last]), size);
  let width = nameWidth;
  const parts = rows.flatMap(({ name, role, cells, text }, row) => {
    const y = (row + 0.5) * rowHeight;
    const sign = { LEADER: '★', DOWN: '✕' }[role ?? ''] ?? '';
    let x = nameWidth + (name.length > 2 ? fontSize : 0);
    const drawn = cells.map((cell) => {
      x += cell.span * cellWidth;
      return frameCell(cell, x - cell.span * cellWidth, y, size);
    });
    width = Math.max(width, x + (text?.length ?? 0) * fontSize * 0.58);
    return [
      svgText(0, y, fontSize, role === 'DOWN' ? 'faint' : 'ink', name + sign, {
        'font-weight': 600,
      }),
      text !== undefined && svgText(nameWidth, y, fontSize, 'ink', text),
      ...drawn.flat(),
    ];
  });
  return { parts, width, height: rows.length * rowHeight };
}

/**
 * @param {FrameCell} cell
 * @param {number} x
 * @param {number} y
 * @param {FrameSize} size
 */
function frameCell({ span, color, isFilled, text, detail = '', outcome = '' }, x, y, size) {
  const { cellWidth, rowHeight, fontSize, isDetailed } = size;
  const gap = isDetailed ? 5 : 2.5;
  const [width, height] = [span * cellWidth - gap, rowHeight - gap];
  const ink = isFilled ? 'on-term' : (color ?? 'faint');
  const centered = { 'text-anchor': 'middle' };
  const hasDetail = isDetailed && detail !== '';
  const hasOutcome = isDetailed && outcome !== '';
  const middle = hasOutcome ? y - 6 : y;
  const textSize = Math.min(fontSize, (width * 1.45) / Math.max(1, text.length));
  return [
    color !== undefined &&
      shape('rect', {
        x,
        y: y - height / 2,
        width,
        height,
        rx: gap,
        fill: isFilled ? colors[color] : 'none',
        stroke: colors[color],
        'stroke-width': isDetailed ? 1.5 : 1,
        'stroke-dasharray': !isFilled && '3 2',
      }),
    text !== '' &&
      svgText(x + width / 2, hasDetail ? middle - 6 : y, textSize, ink, text, {
        ...centered,
        'font-weight': 700,
      }),
    hasDetail &&
      svgText(
        x + width / 2,
        middle + 9,
        10,
        ink,
        beginning(detail, Math.floor(width / 6.5)),
        centered,
      ),
    hasOutcome &&
      svgText(x + width / 2, middle + 21, 10, ink, oneLine(outcome), {
        ...centered,
        'font-weight': 700,
      }),
  ];
}

// ---- Export

/**
 * Breaks a text into lines of about this many characters.
 *
 * @param {string} text
 * @param {number} length
 */
const wrapped = (text, length) =>
  text.match(new RegExp(`\\S.{0,${length - 1}}(?=\\s|$)|\\S{${length}}`, 'gu')) ?? [];

export function storyboardSvg() {
  const [margin, lineHeight, perRow] = [24, 19, storyScenes().length === 4 ? 2 : 3];
  const pictures = storyScenes().map((scene) => ({
    scene,
    ...scenePicture(scene, hasService() ? SERVICE_SLIDE : SLIDE),
  }));
  const panelWidth = Math.max(300, ...pictures.map(({ width }) => width)) + margin;
  const width = Math.min(perRow, pictures.length) * panelWidth + margin;
  /** @type {Child[]} */
  const parts = [];
  /**
   * @param {string} text
   * @param {number} x
   * @param {number} top
   * @param {number} room
   * @param {number} size
   * @param {Attributes} [more]
   */
  const paragraph = (text, x, top, room, size, more) => {
    const lines = wrapped(oneLine(text), Math.floor(room / (size * 0.57)));
    lines.forEach((line, i) =>
      parts.push(svgText(x, top + (i + 0.5) * lineHeight, size, 'ink', line, more)),
    );
    return lines.length * lineHeight;
  };
  const { question, answer } = required(mainRun.cluster.script);
  /**
   * @param {string} text
   * @param {number} top
   * @param {number} size
   * @param {Attributes} [more]
   */
  const fullWidth = (text, top, size, more) =>
    paragraph(text, margin, top, width - 2 * margin, size, more);
  const title = question || runName();
  let y = margin + fullWidth(title, margin, 16, { 'font-weight': 600 });
  for (let first = 0; first < pictures.length; first += perRow) {
    const row = pictures.slice(first, first + perRow);
    /** @param {number} i */
    const left = (i) => margin + i * panelWidth;
    y += margin;
    y += Math.max(
      ...row.map(({ scene }, i) =>
        paragraph(sceneCaption(scene), left(i), y, panelWidth - margin, 13),
      ),
    );
    row.forEach((picture, i) =>
      parts.push(shape('g', { transform: placedAt({ x: left(i), y }) }, picture.parts)),
    );
    y += Math.max(...row.map(({ height }) => height));
  }
  const legend =
    mainRun.shards.length > 0
      ? 'Number: shard. Filled: served. Dashed: frozen. ✕ group is down.'
      : 'Number: term. Filled: known to be committed. ★ leader. ✕ crashed.';
  if (hasLogs()) y += margin + fullWidth(legend, y + margin, 12, { fill: colors.faint });
  if (mainRun.verdict.result === 'PASSED') y += 8 + fullWidth(answer, y + 8, 14);
  const height = y + margin;
  const picture = shape(
    'svg',
    {
      width,
      height,
      viewBox: `0 0 ${short(width)} ${short(height)}`,
      'font-family': 'system-ui, Helvetica, Arial, sans-serif',
    },
    shape('title', {}, oneLine(title)),
    shape('rect', { width, height, fill: colors.paper }),
    parts,
  );
  return new XMLSerializer().serializeToString(picture);
}
