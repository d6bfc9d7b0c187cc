// Turns each File.java:NN in the page's texts into a link to the Code view.

import { callOfStep, trace } from '../../data/code.js';
import { sitesAt, stepMeantBy } from '../../data/last-runs.js';
import { placeOfAbsence } from './absences.js';
import { placeLink } from './links.js';

const MENTION = /([\p{L}\p{N}_$]+\.java:\d+)/u;

/** The server that a text names last. */
const SERVER = /.*\b(?:S|server |server-(\d+)-)(\d+)\b/s;

/**
 * A text's parts, with a link for each line of the solution.
 *
 * @param remark what the report goes on to say about the line, if it is a suspect
 */
export function withLinks(text, remark = '') {
  if (!trace) return [text];
  return text.split(MENTION).map((part, i, parts) => {
    const place = i % 2 === 1 && placeOf(part, parts.slice(0, i).join(''), text, remark);
    return place ? placeLink(place, { class: 'mention', title: 'Show this line' }, part) : part;
  });
}

function placeOf(mention, before, text, remark) {
  const [name, line] = mention.split(':');
  const sites = sitesAt(name, Number(line));
  if (sites.length === 0) return undefined;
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
