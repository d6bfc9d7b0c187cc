// Turns each File.java:NN in the page's texts into a link to the Code view.

import { callOfStep, isSameExecution, siteNumber, trace } from '../../data/code.js';
import { sitesAt, stepMeantBy } from '../../data/last-runs.js';
import { placeOfAbsence } from './absences.js';
import { placeLink } from './links.js';

const MENTION = /([\p{L}\p{N}_$]+\.java:\d+)/u;

/** The server that a text names last. */
const SERVER = /.*\b(?:S|server |server-(\d+)-)(\d+)\b/s;

/** The time that directly follows a line, as in "held at Rsm.java:137 from 0.355 s". */
const TIME = /^\)?,? (?:at|from|since) (\d+\.\d+) s\b/;

/**
 * A text's parts. `findPlace` gets the sites of each line of the solution, and the texts around it.
 *
 * @param {string} text
 * @param {(sites: number[], before: string, after: string) => CodePlace} findPlace
 */
function linkLines(text, findPlace) {
  if (!trace) return [text];
  return text.split(MENTION).map((part, i, parts) => {
    const [name, line] = part.split(':');
    const sites = i % 2 === 1 ? sitesAt(name, Number(line)) : [];
    if (sites.length === 0) return part;
    const place = findPlace(sites, parts.slice(0, i).join(''), parts[i + 1]);
    return placeLink(place, { class: 'mention', title: 'Show this line' }, part);
  });
}

/**
 * Links the lines in a text of the report.
 *
 * @param {string} text
 * @param {string} [remark] what the report goes on to say about the line, if it is a suspect
 */
export const withLinks = (text, remark = '') =>
  linkLines(text, (sites, before, after) => placeInReport(sites, { before, after, text }, remark));

/**
 * Links the lines in a text about an event, if its origin is known: a `server` and `atMicros`.
 *
 * @param {string} text
 * @param {TextOrigin | undefined} origin
 */
export const withLinksAt = (text, origin) =>
  origin && trace?.isSameRun
    ? linkLines(text, (sites) => placeAt(sites, origin.server, origin.atMicros))
    : withLinks(text);

/**
 * @param {number[]} sites
 * @param {number} server
 * @param {number} micros
 */
function placeAt(sites, server, micros) {
  const runs = [...trace.steps.keys()].filter((it) => sites.includes(siteNumber(it)));
  const own = runs.filter((it) => callOfStep(it).server === server);
  /** @param {number} step */
  const distance = (step) => Math.abs(trace.steps[step].micros - micros);
  const near = own.filter((it) => distance(it) < 1000);
  const exact =
    near.find((it) => trace.starts.some(({ step }) => step === it)) ??
    near.findLast((it) => trace.steps[it].micros <= micros) ??
    near[0];
  if (exact !== undefined) return { step: exact };
  const step = own.findLast((it) => trace.steps[it].micros <= micros) ?? own[0] ?? runs.at(-1);
  return step === undefined
    ? { step: trace.starts[0].step, note: 'no-execution' }
    : { step, note: 'other-time' };
}

/**
 * @param {number[]} sites
 * @param {{before: string, after: string, text: string}} texts
 * @param {string} remark
 */
function placeInReport(sites, { before, after, text }, remark) {
  const suspect = trace.starts.find(
    (it) => remark !== '' && it.remark === remark && sites.includes(trace.steps[it.step].site),
  );
  if (suspect) return { step: suspect.step };
  const named = SERVER.exec(before) ?? SERVER.exec(text);
  const opening = trace.starts[0].step;
  const server = named
    ? 100 * Number(named[1] ?? 0) + Number(named[2])
    : callOfStep(opening).server;
  const time = trace.isSameRun && TIME.exec(after);
  if (time) return placeAt(sites, server, Number(time[1]) * 1e6);
  const known = stepMeantBy(sites, server, text);
  if (known !== undefined) return { step: known };
  const runs = [...trace.steps.keys()].filter((it) => sites.includes(siteNumber(it)));
  const step = runs.findLast((it) => callOfStep(it).server === server) ?? runs.at(-1);
  if (step === undefined) return placeOfAbsence(sites[0], opening);
  return { step, note: runs.some((it) => !isSameExecution(it, step)) ? 'last-run' : undefined };
}
