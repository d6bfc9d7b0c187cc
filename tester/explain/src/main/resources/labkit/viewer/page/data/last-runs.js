// When each line last ran on a server, and what has kept a line from running.

import { callOfStep, isCutShort, siteNumber, sitesByMethod, trace } from './code.js';
import { statementStart } from './statements.js';

const MAX_OBSTACLES = 5;

/** @param {CodeTrace.LastRun[]} runs */
const latest = (runs) => runs.toSorted((a, b) => a.micros - b.micros || a.step - b.step).at(-1);

/**
 * Undefined if the site did not run there while the recorder kept its steps.
 *
 * @param {number} site
 * @param {number} server
 */
export const lastRunOf = (site, server) =>
  latest(trace.sites[site].lastRuns.filter((it) => it.server === server));

/**
 * The sites that may call or start a method.
 *
 * @param {number} method
 */
export const callersOf = (method) =>
  [...trace.sites.keys()].filter((it) => trace.sites[it].callees.includes(method));

/**
 * Climbs from a site through its conditions and callers, to the nearest ones that have run on a
 * server since it last did. Each result has that `site` and its last `run`.
 *
 * @param {number} target
 * @param {number} server
 */
export function obstaclesTo(target, server) {
  const since = lastRunOf(target, server)?.micros ?? -1;
  const unreached = new Set([target]);
  /** @type {Map<number, {site: number, run: CodeTrace.LastRun}>} */
  const found = new Map();
  for (const site of unreached) {
    const { guards, method } = trace.sites[site];
    const earlier = guards.map(({ from }) => from).filter((it) => it < site);
    const entry = sitesByMethod(method)[0];
    // With no condition in the way, a call that began has stopped on an earlier line.
    const ways = earlier.length > 0 ? earlier : site > entry ? [site - 1] : callersOf(method);
    for (const way of ways) {
      const run = lastRunOf(way, server);
      if (run && run.micros > since) found.set(way, { site: way, run });
      else unreached.add(way);
    }
  }
  return [...found.values()].sort((a, b) => b.run.micros - a.run.micros).slice(0, MAX_OBSTACLES);
}

/**
 * The sites of the statement at a line of a file, which is named without its folder.
 *
 * @param {string} name
 * @param {number} line
 */
export function sitesAt(name, line) {
  return [...trace.sites.keys()].filter((it) => {
    const site = trace.sites[it];
    const file = trace.files[trace.methods[site.method].file];
    return `/${file?.name}`.endsWith('/' + name) && site.line === statementStart(file, line);
  });
}

/**
 * The execution of these sites that has the role which a text of the report gives it: it threw, it
 * is waiting, or it is one of the places to start. Undefined if the page has none.
 *
 * @param {number[]} sites
 * @param {number} server the preferred one
 * @param {string} text
 */
export function stepMeantBy(sites, server, text) {
  const starts = trace.starts.map(({ step }) => step);
  const runs = sites.flatMap((it) => trace.sites[it].lastRuns).map(({ step }) => step);
  let candidates = [...starts, ...trace.waiting];
  if (/Exception|Error\b/.test(text)) {
    candidates = [...starts, ...runs].filter((it) => it >= 0 && isCutShort(it)).concat(candidates);
  } else if (/\b(thread|wait)/.test(text)) {
    candidates = [
      ...starts.filter((it) => trace.waiting.includes(it)),
      ...trace.waiting,
      ...starts,
    ];
  }
  const here = candidates.filter((it) => sites.includes(siteNumber(it)));
  return here.find((it) => callOfStep(it).server === server) ?? here[0];
}
