// The messages that are in flight at some time. An RPC has up to two flights: request and reply.

import { firstAtLeast } from '../lib/lists.js';
import { beginning } from '../lib/text.js';
import { partyName } from './names.js';
import { mainRun } from './run.js';

/** How many RPCs before the cursor are searched for flights. */
export const SEARCHED_RPCS = 600;

/** How long a message usually takes. A lost message is drawn for this long. */
export let usualFlightMicros = 1;

export function measureFlights() {
  const { sentMicros, deliveredMicros } = mainRun.messages;
  const durations = sentMicros
    .slice(0, SEARCHED_RPCS)
    .map((sent, i) => deliveredMicros[i] - sent)
    .filter((micros) => micros > 0)
    .sort((a, b) => a - b);
  usualFlightMicros = durations[durations.length >> 1] ?? 10_000;
}

/**
 * The number of RPCs that were sent by this time.
 *
 * @param {number} micros
 */
export function sentBy(micros) {
  const { sentMicros } = mainRun.messages;
  return firstAtLeast(sentMicros.length, (i) => sentMicros[i], Math.floor(micros) + 1);
}

/** @param {number} index */
export function flightsOf(index) {
  const rpcs = mainRun.messages;
  const [caller, callee] = [rpcs.parties[rpcs.from[index]], rpcs.parties[rpcs.to[index]]];
  /**
   * @param {Party} from
   * @param {Party} to
   * @param {number[]} starts
   * @param {number[]} arrivals
   * @param {boolean} isReply
   * @returns {Flight}
   */
  const flight = (from, to, starts, arrivals, isReply) => {
    const [startMicros, arrivalMicros] = [starts[index], arrivals[index]];
    const isLost = arrivalMicros < 0 && rpcs.lostMicros[index] >= 0;
    const fallback = isLost ? startMicros + usualFlightMicros : Infinity;
    const endMicros = arrivalMicros < 0 ? fallback : arrivalMicros;
    return { index, from, to, startMicros, endMicros, isReply, isLost };
  };
  const request = flight(caller, callee, rpcs.sentMicros, rpcs.deliveredMicros, false);
  if (rpcs.answeredMicros[index] < 0) return [request];
  return [request, flight(callee, caller, rpcs.answeredMicros, rpcs.arrivedMicros, true)];
}

/**
 * The flights under way, newest first. `progress` runs from 0 to 1.
 *
 * @param {number} micros
 */
export function flightsAt(micros) {
  const flights = [];
  const end = sentBy(micros);
  for (let i = end - 1; i >= Math.max(0, end - SEARCHED_RPCS); i--) {
    for (const flight of flightsOf(i)) {
      const { startMicros, endMicros } = flight;
      if (micros < startMicros || micros >= endMicros) continue;
      const progress = Number.isFinite(endMicros)
        ? (micros - startMicros) / (endMicros - startMicros)
        : Math.min(0.8, (micros - startMicros) / usualFlightMicros);
      flights.push({ ...flight, progress });
    }
  }
  return flights;
}

/**
 * When the first flight after this time starts; Infinity if none does.
 *
 * @param {number} micros
 */
export function nextDepartureMicros(micros) {
  const { sentMicros, answeredMicros } = mainRun.messages;
  const end = sentBy(micros);
  const replies = answeredMicros.slice(Math.max(0, end - SEARCHED_RPCS), end);
  return Math.min(sentMicros[end] ?? Infinity, ...replies.filter((reply) => reply > micros));
}

/** @param {number} index */
export const isHeartbeat = (index) => mainRun.messages.empty[index] === 1;

/** @param {number} index */
export function messageTitle(index) {
  const { parties, from, to, what } = mainRun.messages;
  const [sender, receiver] = [from, to].map((side) => partyName(parties[side[index]]));
  return `${sender} → ${receiver}: ${beginning(what[index], 200)}`;
}
