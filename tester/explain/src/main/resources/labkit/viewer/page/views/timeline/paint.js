// The pen, and the drawing functions that all parts of the timeline use.

import { firstAtLeast } from '../../lib/lists.js';
import { required } from '../../lib/required.js';
import { oneLine, withoutHalf } from '../../lib/text.js';
import { colors } from '../colors.js';

export const FONT =
  '11px system-ui, -apple-system, "Segoe UI", Roboto, "Liberation Sans", sans-serif';
export const BOLD = 'bold ' + FONT;

/**
 * The drawing context of the lanes' canvas, see canvasPen; or one that writes SVG.
 *
 * @type {Pen}
 */
export let pen;

/** @param {Pen} next */
export function usePen(next) {
  pen = next;
}

/**
 * Patterns by color and gap.
 *
 * @type {Record<string, CanvasPattern>}
 */
const hatchings = {};

/**
 * The drawing context of a canvas, with the four functions that SvgPen has besides its own.
 *
 * @param {HTMLCanvasElement} canvas
 * @returns {Pen}
 */
export function canvasPen(canvas) {
  const context = required(canvas.getContext('2d'));
  /** @type {Pick<Pen, 'newPath' | 'hatching' | 'openPane' | 'closePane'>} */
  const extras = {
    newPath: () => new Path2D(),
    hatching: (name, gap) => (hatchings[colors[name] + gap] ??= makeHatching(colors[name], gap)),
    openPane(top, width, height) {
      context.save();
      context.setTransform(devicePixelRatio, 0, 0, devicePixelRatio, 0, top * devicePixelRatio);
      context.beginPath();
      context.rect(0, 0, width, height);
      context.clip();
    },
    closePane() {
      context.restore();
    },
  };
  return Object.assign(context, extras);
}

/**
 * A pattern of slanted lines.
 *
 * @param {string} name
 */
export const hatching = (name, gap = 6) => pen.hatching(name, gap);

/**
 * @param {string} color
 * @param {number} gap
 */
function makeHatching(color, gap) {
  const tile = document.createElement('canvas');
  tile.width = tile.height = gap;
  const ink = required(tile.getContext('2d'));
  ink.strokeStyle = color;
  ink.beginPath();
  for (const shift of [-gap, 0, gap]) {
    ink.moveTo(shift, gap);
    ink.lineTo(shift + gap, 0);
  }
  ink.stroke();
  return required(ink.createPattern(tile, 'repeat'));
}

/**
 * @param {Paint} style
 * @param {number} x1
 * @param {number} y1
 * @param {number} x2
 * @param {number} y2
 */
export function fillBox(style, x1, y1, x2, y2) {
  pen.fillStyle = style;
  pen.fillRect(x1, y1, x2 - x1, y2 - y1);
}

/**
 * @param {string} color
 * @param {number} x
 * @param {number} y
 * @param {number} width
 * @param {number} height
 */
export function strokeBox(color, x, y, width, height, lineWidth = 1) {
  pen.strokeStyle = color;
  pen.lineWidth = lineWidth;
  pen.strokeRect(x, y, width, height);
  pen.lineWidth = 1;
}

/**
 * @param {string} color
 * @param {number} x1
 * @param {number} y1
 * @param {number} x2
 * @param {number} y2
 */
export function line(color, x1, y1, x2, y2) {
  pen.strokeStyle = color;
  pen.beginPath();
  pen.moveTo(x1, y1);
  pen.lineTo(x2, y2);
  pen.stroke();
}

// Limits labels with huge values, which the panel shows in full.
export const WIDEST_LABEL = 560;

/**
 * Sets the font of the pen, and measures a text in it.
 *
 * @param {string} text
 */
export function widthOf(text, font = FONT) {
  pen.font = font;
  return pen.measureText(text).width;
}

/**
 * The first of these texts for which there is room; undefined if there is none.
 *
 * @param {string[]} texts
 * @param {number} room
 * @param {string} [font]
 */
export const firstFitting = (texts, room, font) =>
  texts.find((text) => widthOf(text, font) <= room);

/**
 * Writes as much of a text as there is room for, and returns its width.
 *
 * @param {string} text
 * @param {number} x
 * @param {number} y
 * @param {number} room
 * @param {string} color
 */
export function write(text, x, y, room, color, font = FONT) {
  const fitting = fit(text, room, font);
  return fitting === '' ? 0 : writeWhole(fitting, x, y, color, font);
}

/**
 * @param {string} text
 * @param {number} x
 * @param {number} y
 * @param {string} color
 * @param {string} font
 */
export function writeWhole(text, x, y, color, font) {
  const width = widthOf(text, font);
  pen.fillStyle = color;
  pen.fillText(text, x, y);
  return width;
}

/** @type {(() => void)[]} */
let pendingTexts = [];

/**
 * Like write, but on a background, and only in flushTexts, so that no arrow strikes it through.
 *
 * @param {string} text
 * @param {number} x
 * @param {number} y
 * @param {number} room
 * @param {string} color
 */
export function writeOver(text, x, y, room, color, ground = colors.paper, font = FONT) {
  const fitting = fit(text, room, font);
  if (fitting === '') return 0;
  const width = widthOf(fitting, font);
  pendingTexts.push(() => {
    fillBox(ground, x - 1, y - 5.5, x + width + 1, y + 5.5);
    writeWhole(fitting, x, y, color, font);
  });
  return width;
}

export function flushTexts() {
  for (const draw of pendingTexts) draw();
  pendingTexts = [];
}

/**
 * Writes a text with a background, readable over anything.
 *
 * @param {string} text
 * @param {number} x
 * @param {number} y
 * @param {number} room
 * @param {string} color
 * @param {string} ground
 */
export function writeLabel(text, x, y, room, color, ground, font = FONT) {
  const fitting = fit(text, room - 6, font);
  if (fitting === '') return;
  fillBox(ground, x, y - 7, x + widthOf(fitting, font) + 6, y + 7);
  writeWhole(fitting, x + 3, y, color, font);
}

/**
 * As much of a text as fits into a width in pixels; empty if not even a letter fits.
 *
 * @param {string} text
 * @param {number} width
 * @param {string} font
 */
export function fit(text, width, font) {
  if (width < 8) return '';
  // Letters are at least 3 pixels wide, so longer texts need not be measured.
  const most = Math.ceil(width / 3);
  const line = oneLine(text.slice(0, most));
  if (text.length <= most && widthOf(line, font) <= width) return line;
  /** @param {number} i */
  const overflows = (i) => Number(widthOf(line.slice(0, i + 1) + '…', font) > width);
  const count = firstAtLeast(line.length, overflows, 1);
  return count === 0 ? '' : withoutHalf(line.slice(0, count)) + '…';
}
