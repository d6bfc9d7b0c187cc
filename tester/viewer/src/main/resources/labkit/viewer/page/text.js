// Formats texts and times. Texts of a run may contain anything, so they are only used as
// textContent or in fillText, never as HTML.

import { widthOf } from './paint.js';

// Characters that would break a line or turn its direction.
// biome-ignore lint/suspicious/noControlCharactersInRegex: to find them is what it is for
const ODD = /[\u0000-\u001f\u007f-\u009f\u2028\u2029\u200e\u200f\u202a-\u202e\u2066-\u2069]/g;

/** A text in one line. Control characters are shown as symbols. */
export function oneLine(text) {
  return text.replace(ODD, (odd) => {
    const code = odd.charCodeAt(0);
    if (odd === '\n') return '⏎';
    if (odd === '\t') return '⇥';
    return code < 0x20 ? String.fromCharCode(0x2400 + code) : '�';
  });
}

export const withoutEmpty = (texts) => texts.filter((text) => text !== '');

/** The first line of a text. */
export const firstLine = (text) => text.split(/\n|\\n/, 1)[0];

/** The beginning of a text in one line. */
export function beginning(text, most) {
  return text.length <= most ? oneLine(text) : withoutHalf(oneLine(text.slice(0, most))) + '…';
}

/** As much of a text as fits into a width in pixels; empty if not even a letter fits. */
export function fit(text, width, font) {
  if (width < 8) return '';
  // Letters are at least 3 pixels wide, so longer texts need not be measured.
  const most = Math.ceil(width / 3);
  const line = oneLine(text.slice(0, most));
  if (text.length <= most && widthOf(line, font) <= width) return line;
  let low = 0;
  let high = line.length;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (widthOf(line.slice(0, middle) + '…', font) <= width) low = middle;
    else high = middle - 1;
  }
  return low === 0 ? '' : withoutHalf(line.slice(0, low)) + '…';
}

// Removes half a surrogate pair that a cut has left.
function withoutHalf(text) {
  return text.replace(/[\ud800-\udbff]$/, '');
}

/** A time of the run, with enough decimals to distinguish steps of this size. */
export function at(micros, stepMicros = 100) {
  const decimals = Math.max(0, Math.min(6, Math.ceil(6 - Math.log10(Math.max(1, stepMicros)))));
  return (micros / 1e6).toFixed(decimals) + ' s';
}

/** Formats a duration. */
export function long(micros) {
  if (micros < 1000) return Math.round(micros) + ' µs';
  if (micros < 1e6) return (micros / 1e3).toFixed(micros < 1e5 ? 2 : 0) + ' ms';
  return (micros / 1e6).toFixed(2) + ' s';
}

/** JSON with line breaks; unchanged if it was cut and is not valid any more. */
export function pretty(json) {
  try {
    return JSON.stringify(JSON.parse(json), null, 1);
  } catch {
    return json;
  }
}
