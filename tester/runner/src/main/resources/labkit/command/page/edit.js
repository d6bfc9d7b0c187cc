'use strict';
// Changes of a script's text. A line is an action; a # after a blank begins a comment.

const COMMENT = /(^|\s)#.*/;
const WAIT = /^wait\s+(\d+(\.\d+)?)$/;

const actionOf = (line) => line.replace(COMMENT, '').trim();

/** The comment of a line, with the space before it; empty if there is none. */
const commentOf = (line) => COMMENT.exec(line)?.[0] ?? '';

/** A line begins a little later than the wait before it says. */
const EARLIER_MICROS = 100;

/** The lines without empty ones at the end. */
function linesOf(text) {
  const lines = text.split(/\r?\n/);
  while (lines.length > 0 && lines.at(-1).trim() === '') lines.pop();
  return lines;
}

const joined = (lines) => lines.map((line) => line + '\n').join('');

/** Seconds without the noise of binary fractions. */
const secondsText = (seconds) => String(Number(seconds.toFixed(6)));

/** Adds an action. A wait is merged into the wait before it, unless that one has a comment. */
function withAction(text, action) {
  const lines = linesOf(text);
  const before = WAIT.exec((lines.at(-1) ?? '').trim());
  const more = WAIT.exec(action);
  if (before && more) {
    lines[lines.length - 1] = 'wait ' + secondsText(Number(before[1]) + Number(more[1]));
  } else lines.push(action);
  return joined(lines);
}

/** The last action that is no wait, as a place among the lines; -1 if there is none. */
const lastAction = (lines) =>
  lines.findLastIndex((line) => actionOf(line) !== '' && !WAIT.test(actionOf(line)));

/** Where Back starts to remove: at the last action, or at the last wait if there are only waits. */
function lastPartStart(lines) {
  const place = lastAction(lines);
  return place < 0 ? lines.findLastIndex((line) => actionOf(line) !== '') : place;
}

/** What Back removes: the last action and the waits after it. */
function lastPart(text) {
  const lines = linesOf(text);
  const place = lastPartStart(lines);
  return place < 0 ? [] : lines.slice(place).map(actionOf).filter((action) => action !== '');
}

/** The script without its last part. Comments stay, because no button could bring them back. */
function withoutLastPart(text) {
  const lines = linesOf(text);
  const place = lastPartStart(lines);
  if (place < 0) return text;
  const comments = lines.slice(place).map((line) => commentOf(line).trim());
  return joined([...lines.slice(0, place), ...comments.filter((comment) => comment !== '')]);
}

/** The script with this number of servers. */
function withServers(text, count) {
  const lines = linesOf(text);
  const place = lines.findIndex((line) => /^servers\s/.test(actionOf(line)));
  const line = 'servers ' + count;
  if (place >= 0) lines[place] = lines[place].replace(/servers\s+\S+/, line);
  else {
    const first = lines.findIndex((each) => actionOf(each) !== '' && !/^format\s/.test(actionOf(each)));
    lines.splice(first < 0 ? lines.length : first, 0, line);
  }
  return joined(lines);
}

/**
 * Adds an action at a moment of the run that the script had. If the script waited then, the wait is
 * divided, so that all before it stays the same.
 *
 * @param begun when each line began: {line, atMicros}, in their order
 */
function withActionAt(text, action, micros, begun) {
  const lines = linesOf(text);
  const during = begun.findLast(({ atMicros }) => atMicros <= micros);
  if (!during) return joined([action, ...lines]);
  const place = during.line - 1;
  const wait = WAIT.exec(actionOf(lines[place]));
  const before = (micros - during.atMicros - EARLIER_MICROS) / 1e6;
  const after = wait ? Number(wait[1]) - before : 0;
  if (wait && before > 0 && after > 0) {
    lines.splice(place, 1, 'wait ' + secondsText(before) + commentOf(lines[place]), action, 'wait ' + secondsText(after));
  } else lines.splice(place, 0, action);
  return joined(lines);
}

/** Whether a server stands still at the end of the script. */
function isPaused(text, server) {
  const actions = linesOf(text).map(actionOf);
  const last = (verb) => actions.lastIndexOf(`${verb} ${server}`);
  return last('pause') > Math.max(last('resume'), last('crash'), actions.lastIndexOf('expect agreement'));
}

/** The first comment of a script: its question. */
function questionOf(text) {
  const comments = [];
  for (const line of linesOf(text)) {
    if (!line.startsWith('#')) break;
    comments.push(line.replace(/^#\s*/, ''));
  }
  return comments.join(' ');
}

/** A command or value that the script does not have yet: x1, x2 ... */
function nextValue(text) {
  const used = [...text.matchAll(/\bx(\d+)\b/g)].map(([, number]) => Number(number));
  return 'x' + (Math.max(0, ...used) + 1);
}
