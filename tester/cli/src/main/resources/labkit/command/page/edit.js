// Edits a script's text. Each line is an action, and a word that starts with # begins a comment.

/** A request is sent by another thread, which needs an instant to run. See steps.js. */
export const SETTLE = 'wait 0.001';

const COMMENT = /(^|\s)#.*/;
export const WAIT = /^wait\s+(\d+(\.\d+)?)$/;

const WAITING = /^(try )?(wait|await|expect(?! agreement))\b/;

/** @param {string} line */
const actionOf = (line) => line.replace(COMMENT, '').trim();

/**
 * The comment of a line, with the space before it; empty if there is none.
 *
 * @param {string} line
 */
const commentOf = (line) => COMMENT.exec(line)?.[0] ?? '';

/** A line begins a little later than the wait before it says. */
const EARLIER_MICROS = 100;

/**
 * The lines without empty ones at the end.
 *
 * @param {string} text
 */
export function linesOf(text) {
  const lines = text.split(/\r?\n/);
  while (lines.at(-1)?.trim() === '') lines.pop();
  return lines;
}

/** @param {string[]} lines */
const joined = (lines) => lines.map((line) => line + '\n').join('');

/**
 * Seconds without the noise of binary fractions.
 *
 * @param {number} seconds
 */
const secondsText = (seconds) => String(Number(seconds.toFixed(6)));

/**
 * @param {string} text
 * @param {string} action
 */
export const withAction = (text, action) => joined([...linesOf(text), action]);

/** Marks the wait that Play has added, so that it can grow instead of being repeated. */
const PLAYED = /^wait (\S+) # Play$/;

/**
 * Lets more time pass after the last action. A closing comment stays last, since it is the answer.
 *
 * @param {string} text
 * @param {number} seconds
 */
export function withMoreTime(text, seconds) {
  const lines = linesOf(text);
  const last = lines.findLastIndex((line) => actionOf(line) !== '');
  const played = Number(PLAYED.exec(lines[last] ?? '')?.[1] ?? 0);
  const wait = `wait ${secondsText(played + seconds)} # Play`;
  if (played > 0) lines[last] = wait;
  else lines.splice(last < 0 ? lines.length : last + 1, 0, wait);
  return { text: joined(lines), isNewLine: played === 0 };
}

/**
 * The script line that was running at some time of its run; see ClusterData.Step.
 *
 * @param {ClusterData.Step[]} steps
 * @param {number} micros
 */
export const stepAt = (steps, micros) =>
  steps.findLast(({ line, startMicros }) => line > 0 && startMicros <= micros);

/**
 * The part of a script that had run by a moment. A line that was only waiting then is shortened, and
 * any other line is kept whole. The settings at the top always stay.
 *
 * @param {string} text
 * @param {ClusterData.Step[]} steps
 * @param {Moment} moment
 * @param {number} [failedLine] a line that failed, and is dropped because nothing can follow it
 */
export function scriptUntil(text, steps, { micros, event }, failedLine = Infinity) {
  const lines = linesOf(text);
  const ran = steps.filter(({ line }) => line > 0);
  /** @param {ClusterData.Step} step */
  const isDone = (step) => step.atMicros <= micros && step.event <= event && step.line < failedLine;
  const firstAction = ran.find((step) => !step.isSetting)?.line ?? Infinity;
  /** @param {ClusterData.Step} step */
  const isAtTop = ({ line }) => line < firstAction;
  const next = ran.find((step) => !isDone(step) && !isAtTop(step));
  if (!next) return text;
  const before = lines.slice(
    0,
    ran.findLast(({ line }) => line < next.line)?.line ?? next.line - 1,
  );
  const elapsed = Math.min(micros, next.atMicros) - next.startMicros;
  const isWaiting = WAITING.test(next.text);
  if (elapsed <= 0 || (next.line === failedLine && !isWaiting)) return joined(before);
  if (!isWaiting) return joined(lines.slice(0, next.line));
  const wait = 'wait ' + secondsText(elapsed / 1e6) + commentOf(lines[next.line - 1]);
  return joined([...lines.slice(0, next.line - 1), wait]);
}

/**
 * The script with this number of servers.
 *
 * @param {string} text
 * @param {string} count
 */
export function withServers(text, count) {
  const lines = linesOf(text);
  const place = lines.findIndex((line) => /^servers\s/.test(actionOf(line)));
  const line = 'servers ' + count;
  if (place >= 0) lines[place] = lines[place].replace(/servers\s+\S+/, line);
  else {
    const first = lines.findIndex(
      (each) => actionOf(each) !== '' && !/^format\s/.test(actionOf(each)),
    );
    lines.splice(first < 0 ? lines.length : first, 0, line);
  }
  return joined(lines);
}

/**
 * Adds an action at a moment of the run that the script had. If the script waited then, the wait is
 * divided, so that all before it stays the same.
 *
 * @param {string} text
 * @param {string} action
 * @param {number} micros
 * @param {ClusterData.Step[]} steps when each line ran; see ClusterData.Step
 */
export function withActionAt(text, action, micros, steps) {
  const lines = linesOf(text);
  const during = stepAt(steps, micros);
  const place = during ? during.line - 1 : lines.length;
  if (!during || place >= lines.length) return joined([...lines, action]);
  const wait = WAIT.exec(actionOf(lines[place]));
  const before = (micros - during.startMicros - EARLIER_MICROS) / 1e6;
  const after = wait ? Number(wait[1]) - before : 0;
  if (wait && before > 0 && after > 0) {
    lines.splice(
      place,
      1,
      'wait ' + secondsText(before) + commentOf(lines[place]),
      action,
      'wait ' + secondsText(after),
    );
  } else lines.splice(place, 0, action);
  return joined(lines);
}

/**
 * The first comment of a script: its question.
 *
 * @param {string} text
 */
export function questionOf(text) {
  const comments = [];
  for (const line of linesOf(text)) {
    if (!line.startsWith('#')) break;
    comments.push(line.replace(/^#\s*/, ''));
  }
  return comments.join(' ');
}

/**
 * A command or value that the script does not have yet: x1, x2 ...
 *
 * @param {string} text
 */
export function nextValue(text) {
  const used = [...text.matchAll(/\bx(\d+)\b/g)].map(([, number]) => Number(number));
  return 'x' + (Math.max(0, ...used) + 1);
}
