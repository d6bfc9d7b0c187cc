// Formats texts and times. Texts of a run may contain anything, so they are only used as
// textContent or in fillText, never as HTML.

// Characters that would break a line or turn its direction.
// biome-ignore lint/suspicious/noControlCharactersInRegex: to find them is what it is for
const ODD = /[\u0000-\u001f\u007f-\u009f\u2028\u2029\u200e\u200f\u202a-\u202e\u2066-\u2069]/g;

/**
 * A text in one line. Control characters are shown as symbols.
 *
 * @param {string} text
 */
export function oneLine(text) {
  return text.replace(ODD, (odd) => {
    const code = odd.charCodeAt(0);
    if (odd === '\n') return '⏎';
    if (odd === '\t') return '⇥';
    return code < 0x20 ? String.fromCharCode(0x2400 + code) : '�';
  });
}

/** @param {string[]} texts */
export const withoutEmpty = (texts) => texts.filter((text) => text !== '');

/**
 * The first line of a text.
 *
 * @param {string} text
 */
export const firstLine = (text) => text.split(/\n|\\n/, 1)[0];

/**
 * The beginning of a text in one line.
 *
 * @param {string} text
 * @param {number} most
 */
export function beginning(text, most) {
  return text.length <= most ? oneLine(text) : withoutHalf(oneLine(text.slice(0, most))) + '…';
}

// Removes half a surrogate pair that a cut has left.
/** @param {string} text */
export function withoutHalf(text) {
  return text.replace(/[\ud800-\udbff]$/, '');
}

/**
 * A time of the run, with enough decimals to distinguish steps of this size.
 *
 * @param {number} micros
 */
export function at(micros, stepMicros = 1000) {
  const decimals = Math.max(0, Math.min(6, Math.ceil(6 - Math.log10(Math.max(1, stepMicros)))));
  return (micros / 1e6).toFixed(decimals) + ' s';
}

/**
 * Formats a duration.
 *
 * @param {number} micros
 */
export function long(micros) {
  if (micros < 1000) return Math.round(micros) + ' µs';
  if (micros < 1e6) return (micros / 1e3).toFixed(micros < 1e5 ? 2 : 0) + ' ms';
  return (micros / 1e6).toFixed(2) + ' s';
}

/**
 * JSON with line breaks; unchanged if it was cut and is not valid any more.
 *
 * @param {string} json
 */
export function pretty(json) {
  try {
    return JSON.stringify(JSON.parse(json), null, 1);
  } catch {
    return json;
  }
}

/**
 * Shortens a command. Its end stays, because that is where similar values differ.
 *
 * @param {string} command
 * @param {number} length
 */
export function abbreviated(command, length) {
  if (command.length <= length) return command;
  const letters = [...command.replace(/["{}]/g, '')];
  if (letters.length <= length) return letters.join('');
  const kept = Math.max(2, length - 2); // the ellipsis is as wide as two letters
  const head = Math.min(5, kept >> 1);
  return [...letters.slice(0, head), '…', ...letters.slice(head - kept)].join('');
}

/**
 * @param {number} first
 * @param {number} last
 */
export const indexRange = (first, last) => (first === last ? `${first}` : `${first}–${last}`);
