// The evidence about what did not happen: what could have ended a wait, and why a line did not run.

import { required } from '../../lib/required.js';
import { at } from '../../lib/text.js';
import {
  ABSENT,
  callOfStep,
  isSameExecution,
  lockWaitAt,
  microsOfStep,
  nearestStep,
  omittedBetween,
  siteNumber,
  siteOfStep,
  stepsBeside,
  trace,
} from '../../data/code.js';
import { lastRunOf, obstaclesTo } from '../../data/last-runs.js';
import { stayInLoop } from '../../data/lines.js';
import { hostName, listSection, quotedSite, quotedStep, remarkItem } from './links.js';

/** @param {number} site */
const isOwnCode = (site) => trace.methods[trace.sites[site].method].file >= 0;

/** @param {number} server */
const neverRan = (server) =>
  trace.startMicros > 0
    ? `Has not run on ${hostName(server)} since ${at(trace.startMicros)}`
    : `Never ran on ${hostName(server)}`;

/**
 * Where to look for the reason why a site has not run on a step's server, or not lately.
 *
 * @param {number} site
 * @param {number} step
 */
export function placeOfAbsence(site, step) {
  const obstacle = obstaclesTo(site, callOfStep(step).server).find(({ run }) => run.step >= 0);
  return { step: obstacle?.run.step ?? step, absent: site };
}

/**
 * @param {number} step
 * @param {number} absent a site
 */
export function absenceSection(step, absent) {
  const { server } = callOfStep(step);
  const last = lastRunOf(absent, server);
  const obstacles = obstaclesTo(absent, server).filter(({ site }) => isOwnCode(site));
  return listSection('code-absence', `Why this line has not run${last ? ' again' : ''}`, [
    quotedSite(
      absent,
      last?.step ?? ABSENT,
      last ? `Last ran at ${at(last.micros)}` : neverRan(server),
    ),
    remarkItem(
      obstacles.length > 0
        ? 'The way to it leads through these lines, which ran but did not get there:'
        : last
          ? 'No line that leads to it has run since then.'
          : 'No recorded line that leads to it has run. Does anything call its method?',
    ),
    ...obstacles.map(({ site, run }) =>
      quotedSite(site, run.step, `Last ran at ${at(run.micros)}`, { absent }, run.step === step),
    ),
  ]);
}

/** @param {CodePlace} place */
export function lockSection({ step }) {
  const wait = lockWaitAt(step);
  if (!wait) return false;
  return listSection('code-lock', `The lock is held by ${wait.holder}`, [
    wait.taken >= 0 && quotedStep({ step: wait.taken }, false, 'It took the lock here'),
    wait.position >= 0 && quotedStep({ step: wait.position }, false, 'It is now here'),
  ]);
}

/** @param {CodePlace} place */
export function waitSection({ step }) {
  const own = stepsBeside(step).filter((it) => isSameExecution(it, step));
  const wait = own.findLast((it) => siteOfStep(it).enders);
  const isCulprit = trace.starts.some((it) => it.wrong >= 0 && own.includes(it.step));
  if (wait === undefined || isCulprit || lockWaitAt(step)) return false;
  const isBlocked = own.some((it) => trace.waiting.includes(it));
  const enders = required(siteOfStep(wait).enders).filter(isOwnCode);
  const lines = Map.groupBy(enders, (it) => `${trace.sites[it].method}:${trace.sites[it].line}`);
  const items = [...lines.values()].map(([site]) => enderItem(site, wait, isBlocked));
  if (items.length === 0 && !isBlocked) return false;
  const title = isBlocked
    ? `${waitingSince(wait)}. These lines could end the wait`
    : 'Lines that can end this wait';
  return listSection(
    'code-enders',
    title,
    items.length > 0 ? items : [remarkItem('None of yours: only a timeout or precompiled code.')],
  );
}

/**
 * A site that has waited goes on as another step.
 *
 * @param {number} wait
 */
const startOf = (wait) =>
  required(
    stepsBeside(wait).find(
      (it) => isSameExecution(it, wait) && siteNumber(it) === siteNumber(wait),
    ),
  );

/**
 * A loop may wait many times for one thing, as with a timeout. Returns undefined if this wait is the
 * only one so far, and otherwise the `first` step in the loop, if that is known.
 *
 * @param {number} wait
 */
function repetitionOf(wait) {
  const stay = stayInLoop(wait);
  if (stay?.first === undefined) return stay;
  const { first } = stay;
  /** @param {number} it */
  const isEarlierWait = (it) =>
    it >= first && it < startOf(wait) && siteNumber(it) === siteNumber(wait);
  const mayHaveWaited = stepsBeside(wait).some(isEarlierWait) || omittedBetween(first, wait) > 0;
  return mayHaveWaited ? stay : undefined;
}

/** @param {number} wait */
function waitingSince(wait) {
  const repetition = repetitionOf(wait);
  const latest = at(microsOfStep(startOf(wait)));
  if (!repetition) return `Waiting since ${latest}`;
  return repetition.first === undefined
    ? `The latest wait in this loop began at ${latest}`
    : `In this loop since ${at(microsOfStep(repetition.first))}, and in its latest wait since ${latest}`;
}

/**
 * Many steps share a microsecond, so only their order can tell. An omitted step has just its time.
 *
 * @param {{step: number, micros: number}} run
 * @param {number} step
 */
const ranBefore = (run, step) =>
  run.step >= 0 ? run.step < step : run.micros < microsOfStep(step);

/**
 * How a run before a wait relates to it. "Before this wait began" suggests a lost wakeup.
 *
 * @param {number} wait
 * @param {{step: number, micros: number}} run
 */
function timeBefore(wait, run) {
  const repetition = repetitionOf(wait);
  if (!repetition) return 'before this wait began';
  if (repetition.first === undefined) return 'before its latest wait in this loop';
  return ranBefore(run, repetition.first)
    ? 'before this loop began'
    : 'while the thread was in this loop';
}

/**
 * @param {number} site
 * @param {number} wait
 * @param {boolean} isBlocked
 */
function enderItem(site, wait, isBlocked) {
  const { server } = callOfStep(wait);
  const last = lastRunOf(site, server);
  if (!last) {
    const place = placeOfAbsence(site, wait);
    return quotedSite(site, place.step, neverRan(server), place);
  }
  const end = stepsBeside(wait).find((it) => it > wait) ?? wait;
  if (isBlocked || last.micros < trace.steps[end].micros) {
    const isEarlier = ranBefore(last, startOf(wait));
    const order = isEarlier ? timeBefore(wait, last) : 'after this wait began';
    const heading = `Last ran at ${at(last.micros)}, ${order}`;
    return quotedSite(site, last.step, heading, { absent: isBlocked ? site : undefined });
  }
  const near = nearestStep(end, -1, (it) => siteNumber(it) === site);
  const heading =
    near === undefined
      ? `Last ran at ${at(last.micros)}, after this wait`
      : `Ran at ${at(trace.steps[near].micros)}, ${near < startOf(wait) ? timeBefore(wait, { step: near, micros: microsOfStep(near) }) : 'during this wait'}`;
  return quotedSite(site, near ?? last.step, heading);
}
