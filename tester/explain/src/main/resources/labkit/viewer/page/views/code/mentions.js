// Turns each File.java:NN in the page's texts into a link to the Code view.

import { at } from '../../lib/text.js';
import { callOfStep, siteNumber, trace } from '../../data/code.js';
import { sitesAt, stepMeantBy } from '../../data/last-runs.js';
import { placeOfAbsence } from './absences.js';
import { placeLink } from './links.js';

const MENTION = /([\p{L}\p{N}_$]+\.java:\d+)/u;

/** The server that a text names last. */
const SERVER = /.*\b(?:S|server |server-(\d+)-)(\d+)\b/s;

/** A text's parts. `findPlace` gets the sites of each line of the solution, and the text before it. */
function linkLines(text, findPlace) {
  if (!trace) return [text];
  return text.split(MENTION).map((part, i, parts) => {
    const [name, line] = part.split(':');
    const sites = i % 2 === 1 ? sitesAt(name, Number(line)) : [];
    if (sites.length === 0) return part;
    const place = findPlace(sites, parts.slice(0, i).join(''));
    return placeLink(place, { class: 'mention', title: 'Show this line' }, part);
  });
}

/**
 * Links the lines in a text of the report.
 *
 * @param remark what the report goes on to say about the line, if it is a suspect
 */
export const withLinks = (text, remark = '') =>
  linkLines(text, (sites, before) => placeInReport(sites, before, text, remark));

/** Links the lines in a text about an event, if its origin is known: a `server` and `atMicros`. */
export const withLinksAt = (text, origin) =>
  origin && trace?.isSameRun
    ? linkLines(text, (sites) => placeAt(sites, origin.server, origin.atMicros))
    : withLinks(text);

function placeAt(sites, server, micros) {
  const runs = [...trace.steps.keys()].filter((it) => sites.includes(siteNumber(it)));
  const own = runs.filter((it) => callOfStep(it).server === server);
  const step = own.findLast((it) => trace.steps[it].micros <= micros) ?? own[0] ?? runs.at(-1);
  if (step === undefined) {
    return { step: trace.starts[0].step, note: 'This page has no execution of that line.' };
  }
  const isExact = own.includes(step) && Math.abs(trace.steps[step].micros - micros) < 1000;
  const note = `This page has no execution of this line at ${at(micros)}, so it shows another one.`;
  return { step, note: isExact ? undefined : note };
}

function placeInReport(sites, before, text, remark) {
  const suspect = trace.starts.find(
    (it) => remark !== '' && it.remark === remark && sites.includes(trace.steps[it.step].site),
  );
  const named = SERVER.exec(before) ?? SERVER.exec(text);
  const opening = trace.starts[0].step;
  const servers = [
    ...(named ? [100 * Number(named[1] ?? 0) + Number(named[2])] : []),
    callOfStep(opening).server,
  ];
  const step = suspect?.step ?? stepMeantBy(sites, servers, /Exception|Error\b/.test(text));
  return step === undefined ? placeOfAbsence(sites[0], opening) : { step };
}
