// Exports the current view as SVG: the same drawing code with a context that writes SVG.

import { downloadSvg, shape, short } from '../../lib/dom.js';
import { lastOf } from '../../lib/lists.js';
import { oneLine } from '../../lib/text.js';
import { mainRun } from '../../data/run.js';
import { redraw } from '../../state/frames.js';
import { runName } from '../../state/mode.js';
import { data, enter } from '../../state/pane.js';
import { panes } from '../../state/panes.js';
import { view } from '../../state/viewport.js';
import { colors } from '../colors.js';
import { BOLD, FONT, pen, usePen } from './paint.js';
import { drawTimeline } from './timeline.js';

class SvgPath {
  d = '';
  /**
   * @param {number} x
   * @param {number} y
   */
  moveTo(x, y) {
    this.d += `M${short(x)} ${short(y)}`;
  }
  /**
   * @param {number} x
   * @param {number} y
   */
  lineTo(x, y) {
    this.d += `L${short(x)} ${short(y)}`;
  }
  closePath() {
    this.d += 'Z';
  }
}

/** Implements the part of a canvas's context that the page uses. It is its own current path. */
class SvgPen extends SvgPath {
  fillStyle = '#000';
  strokeStyle = '#000';
  lineWidth = 1;
  globalAlpha = 1;
  font = FONT;
  /** @type {CanvasTextBaseline} */
  textBaseline = 'middle';
  /** @type {number[]} */
  dash = [];
  /** @type {SVGElement[]} */
  panes = [];
  patterns = new Map();

  /** @param {Pen} ruler */
  constructor(ruler) {
    super();
    this.ruler = ruler; // a canvas's context that measures texts
  }

  newPath() {
    return new SvgPath();
  }

  /**
   * @param {string} name
   * @param {number} gap
   */
  hatching(name, gap) {
    const id = `hatching-${name}-${gap}`;
    const tile = { id, width: gap, height: gap, patternUnits: 'userSpaceOnUse' };
    const stripe = shape('path', { d: `M0 ${gap}L${gap} 0`, stroke: colors[name] });
    this.patterns.set(id, shape('pattern', tile, stripe));
    return `url(#${id})`;
  }

  /**
   * @param {number} top
   * @param {number} width
   * @param {number} height
   */
  openPane(top, width, height) {
    this.panes.push(shape('svg', { y: top, width, height }));
  }

  closePane() {}

  /** @param {number[]} dash */
  setLineDash(dash) {
    this.dash = dash;
  }

  /** @param {string} text */
  measureText(text) {
    this.ruler.font = this.font;
    return this.ruler.measureText(text);
  }

  beginPath() {
    this.d = '';
  }

  /**
   * @param {string} tag
   * @param {Attributes} attributes
   * @param {string} [text]
   */
  add(tag, attributes, text) {
    const opacity = this.globalAlpha !== 1 && this.globalAlpha;
    lastOf(this.panes).append(shape(tag, { fill: this.fillStyle, opacity, ...attributes }, text));
  }

  get outline() {
    const dash = { 'stroke-dasharray': this.dash.length > 0 && this.dash.join(' ') };
    return { fill: 'none', stroke: this.strokeStyle, 'stroke-width': this.lineWidth, ...dash };
  }

  /**
   * @param {SvgPath} path
   * @param {Attributes} [paint]
   */
  fill({ d }, paint) {
    if (d !== '') this.add('path', { d, ...paint });
  }

  stroke(path = this) {
    this.fill(path, this.outline);
  }

  /**
   * @param {number} x
   * @param {number} y
   * @param {number} width
   * @param {number} height
   * @param {Attributes} [paint]
   */
  fillRect(x, y, width, height, paint) {
    if (width > 0 && height > 0) this.add('rect', { x, y, width, height, ...paint });
  }

  /**
   * @param {number} x
   * @param {number} y
   * @param {number} width
   * @param {number} height
   */
  strokeRect(x, y, width, height) {
    this.fillRect(x, y, width, height, this.outline);
  }

  /**
   * @param {string} text
   * @param {number} x
   * @param {number} y
   */
  fillText(text, x, y) {
    this.add('text', { x, y, 'font-weight': this.font === BOLD && 'bold' }, oneLine(text));
  }

  /**
   * The complete SVG document.
   *
   * @param {number} width
   * @param {number} height
   */
  document(width, height) {
    const title = oneLine(`${runName()}, seed ${data.run.seed}: ${data.verdict.sentence}`);
    const font = { 'font-family': 'system-ui, sans-serif', 'font-size': 11 };
    const root = {
      width,
      height,
      ...font,
      'dominant-baseline': 'central',
      'xml:space': 'preserve',
    };
    const head = [shape('title', {}, title), shape('defs', {}, [...this.patterns.values()])];
    return new XMLSerializer().serializeToString(shape('svg', root, head, this.panes));
  }
}

/** The current view as SVG. */
export function svg() {
  const canvas = pen;
  const svgPen = new SvgPen(canvas);
  usePen(svgPen);
  try {
    drawTimeline();
    enter(panes[0]);
    return svgPen.document(view.width, view.whole);
  } finally {
    usePen(canvas);
    redraw();
  }
}

export const saveSvg = () => downloadSvg(svg(), `${runName()}-${mainRun.run.seed}`);
