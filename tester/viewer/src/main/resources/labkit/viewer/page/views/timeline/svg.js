// Exports the current view as SVG: the same drawing code with a context that writes SVG.

import { downloadSvg, short } from '../../lib/dom.js';
import { oneLine } from '../../lib/text.js';
import { mainRun } from '../../data/run.js';
import { redraw } from '../../state/frames.js';
import { data, enter } from '../../state/pane.js';
import { panes } from '../../state/panes.js';
import { view } from '../../state/viewport.js';
import { colors } from '../colors.js';
import { FONT, pen, usePen } from './paint.js';
import { drawTimeline } from './timeline.js';

class SvgPath {
  d = '';
  moveTo(x, y) {
    this.d += `M${short(x)} ${short(y)}`;
  }
  lineTo(x, y) {
    this.d += `L${short(x)} ${short(y)}`;
  }
  closePath() {
    this.d += 'Z';
  }
}

/** Escapes texts of a run, which may contain anything. */
const escaped = (text) => oneLine(text).replace(/[&<>"']/g, (odd) => `&#${odd.charCodeAt(0)};`);

/** Implements the part of a canvas's context that the page uses. It is its own current path. */
class SvgPen extends SvgPath {
  fillStyle = '#000';
  strokeStyle = '#000';
  lineWidth = 1;
  globalAlpha = 1;
  font = FONT;
  dash = [];
  parts = [];
  patterns = new Map();

  constructor(ruler) {
    super();
    this.ruler = ruler; // a canvas's context that measures texts
  }

  newPath() {
    return new SvgPath();
  }

  hatching(name, gap) {
    const id = `hatching-${name}-${gap}`;
    this.patterns.set(id, { color: colors[name], gap });
    return `url(#${id})`;
  }

  openPane(top, width, height) {
    this.parts.push(`<svg x="0" y="${top}" width="${width}" height="${height}">`);
  }

  closePane() {
    this.parts.push('</svg>');
  }

  setLineDash(dash) {
    this.dash = dash;
  }

  measureText(text) {
    this.ruler.font = this.font;
    return this.ruler.measureText(text);
  }

  beginPath() {
    this.d = '';
  }

  get alpha() {
    return this.globalAlpha === 1 ? '' : ` opacity="${this.globalAlpha}"`;
  }

  get strokes() {
    const dash = this.dash.length > 0 ? ` stroke-dasharray="${this.dash.join(' ')}"` : '';
    return `stroke="${this.strokeStyle}" stroke-width="${this.lineWidth}"${dash}${this.alpha}`;
  }

  stroke(path = this) {
    if (path.d !== '') this.parts.push(`<path d="${path.d}" fill="none" ${this.strokes}/>`);
  }

  fill(path) {
    if (path.d === '') return;
    this.parts.push(`<path d="${path.d}" fill="${this.fillStyle}"${this.alpha}/>`);
  }

  fillRect(x, y, width, height) {
    this.rectangle(x, y, width, height, `fill="${this.fillStyle}"${this.alpha}`);
  }

  strokeRect(x, y, width, height) {
    this.rectangle(x, y, width, height, `fill="none" ${this.strokes}`);
  }

  rectangle(x, y, width, height, paint) {
    if (!(width > 0 && height > 0)) return;
    const [left, top, wide, high] = [x, y, width, height].map(short);
    this.parts.push(`<rect x="${left}" y="${top}" width="${wide}" height="${high}" ${paint}/>`);
  }

  fillText(text, x, y) {
    this.text(text, x, y, `fill="${this.fillStyle}"${this.alpha}`);
  }

  strokeText(text, x, y) {
    this.text(text, x, y, `fill="none" ${this.strokes} stroke-linejoin="round"`);
  }

  text(text, x, y, paint) {
    const weight = this.font.startsWith('bold') ? ' font-weight="bold"' : '';
    this.parts.push(
      `<text x="${short(x)}" y="${short(y)}"${weight} ${paint}>${escaped(text)}</text>`,
    );
  }

  /** The complete SVG document. */
  document(width, height) {
    const patterns = [...this.patterns].map(
      ([id, { color, gap }]) =>
        `<pattern id="${id}" width="${gap}" height="${gap}" patternUnits="userSpaceOnUse">` +
        `<path d="M0 ${gap}L${gap} 0" stroke="${color}"/></pattern>`,
    );
    return [
      `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}"`,
      ` font-family="system-ui, sans-serif" font-size="11" dominant-baseline="central" xml:space="preserve">`,
      `<title>${escaped(`${data.run.test}, seed ${data.run.seed}: ${data.verdict.sentence}`)}</title>`,
      `<defs>${patterns.join('')}</defs>`,
      ...this.parts,
      '</svg>',
    ].join('\n');
  }
}

/** The current view as SVG. */
export function svg() {
  const canvas = pen;
  usePen(new SvgPen(canvas));
  try {
    drawTimeline();
    enter(panes[0]);
    return pen.document(view.width, view.whole);
  } finally {
    usePen(canvas);
    redraw();
  }
}

export const saveSvg = () => downloadSvg(svg(), `${mainRun.run.test}-${mainRun.run.seed}`);
