// The shapes of servers, clients and messages in the cluster diagram.

import { classes, shape, short } from '../../lib/dom.js';
import { beginning } from '../../lib/text.js';
import { isHeartbeat, messageTitle } from '../../data/flights.js';
import { roleName, serverTitle, termColor } from '../../data/moment.js';
import { placeName } from '../../data/names.js';
import { mainRun } from '../../data/run.js';
import { selectedServers } from '../../state/mode.js';
import { followed, isSelectedMessage, isSelectedServer } from '../../state/place.js';
import { callText, problemMessages } from '../../state/progress.js';
import { CLIENT_HEIGHT, CLIENT_WIDTH } from './ring-layout.js';
import { freeSpot, placedAt } from './ring-routes.js';

/** @type {Partial<Record<RaftMessage.Kind, string>>} */
const MESSAGE_LETTERS = {
  REQUEST_VOTE: 'V',
  PRE_VOTE: 'P',
  APPEND_ENTRIES: 'A',
  INSTALL_SNAPSHOT: 'S',
};

/**
 * @param {Server} server
 * @param {Circle} place
 * @param {number[]} suspects
 */
export function serverShape(server, place, suspects) {
  const { number, name, role, term, isPaused } = server;
  const { r } = place;
  const isSuspect = suspects.includes(number);
  const isSelected = selectedServers.has(number);
  const isStore = !server.hasLog && mainRun.groups.length > 0 && role !== 'DOWN';
  /**
   * @param {number} y
   * @param {number} size
   * @param {string} look
   * @param {string} content
   */
  const text = (y, size, look, content) =>
    shape('text', { y, 'font-size': size, class: look }, content);
  const label = isStore ? 'config' : roleName(server);
  const hasTerm = term > 0;
  /** @type {Child[]} */
  let texts = [text(0, r * 0.6, 'name', name)];
  if (r >= 29) {
    texts = [
      text(hasTerm ? -r * 0.36 : -r * 0.18, r * 0.46, 'name', name),
      text(
        hasTerm ? r * 0.08 : r * 0.28,
        r * (r < 36 ? Math.min(0.35, 2.7 / label.length) : 0.3),
        'role',
        label,
      ),
      hasTerm && text(r * 0.46, r * (r < 36 ? 0.32 : 0.28), '', 'term ' + term),
    ];
  } else if (r >= 21) {
    // The fill and the outline show the role, so the second line is for the term.
    const brief = role === 'DOWN' ? 'down' : hasTerm && !isPaused ? 'term ' + term : label;
    texts = [
      text(-r * 0.24, r * 0.5, 'name', name),
      text(r * 0.32, r * Math.min(0.4, 2.5 / brief.length), 'role', brief),
    ];
  }
  /**
   * @param {number} turn
   * @param {string} look
   * @param {string} sign
   */
  const badge = (turn, look, sign) => {
    // Badges face away from the ring's center, where the messages are.
    const angle = (place.angle ?? 0) + turn * 0.75;
    const spot = { x: Math.sin(angle) * r * 1.07, y: -Math.cos(angle) * r * 1.07 };
    return shape(
      'g',
      { class: 'badge-' + look, transform: placedAt(spot) },
      shape('circle', { r: r > 36 ? 11 : 8 }),
      shape('text', { 'font-size': r > 36 ? 15 : 11 }, sign),
    );
  };
  const description = [
    serverTitle(server),
    isSuspect && 'involved in the failure',
    isSelected && 'selected',
  ];
  return shape(
    'g',
    {
      class: classes(
        'server',
        role.toLowerCase(),
        termColor(term),
        isPaused && 'paused',
        r < 36 && 'small',
      ),
      transform: placedAt(place),
      'data-server': number,
      'aria-current': isSelectedServer(number) && 'true',
      ...MENU_BUTTON,
    },
    shape('title', {}, description.filter(Boolean).join(', ')),
    shape('circle', {
      class: classes('halo', isSuspect && 'wrong', isSelected && 'selected'),
      r: r + (r < 36 ? 4 : 7),
    }),
    shape('circle', { class: 'body', r }),
    texts,
    isSuspect && badge(1, 'wrong', '!'),
    isSelected && badge(-1, 'selected', '✓'),
  );
}

/** Such a shape gets its accessible name from its title. */
const MENU_BUTTON = { role: 'button', tabindex: 0, 'aria-haspopup': 'dialog' };

/**
 * @param {Client} client
 * @param {Circle} place
 */
export function clientShape({ number, name, call }, place) {
  const [width, height] = [CLIENT_WIDTH, CLIENT_HEIGHT];
  return shape(
    'g',
    {
      class: classes('client', call?.isPending && 'waiting'),
      transform: placedAt(place),
      'data-client': number,
      'aria-current': call?.index === followed && 'true',
      ...MENU_BUTTON,
    },
    shape('title', {}, call ? `${name}: ${callText(call)}` : name),
    shape('rect', { x: -width / 2, y: -height / 2, width, height, rx: 7 }),
    shape('text', {}, name),
  );
}

/** @type {Record<number, [string, string]>} */
const REPLY_SIGNS = { 0: ['✗', 'refusal'], 1: ['✓', 'success'] };

/**
 * The symbol of a request or a reply, with its meaning.
 *
 * @param {MovingFlight} flight
 * @returns {[string, string]}
 */
export function flightSign({ index, isReply }) {
  const { kinds, kind, agreed } = mainRun.messages;
  if (isReply) return REPLY_SIGNS[agreed[index]] ?? ['↩', 'reply'];
  const { name, what } = kinds[kind[index]];
  if (isHeartbeat(index)) return ['H', 'heartbeat'];
  const letter = MESSAGE_LETTERS[what] ?? (what === 'CLIENT' ? name.charAt(0).toUpperCase() : '?');
  return [letter, beginning(name, 20)];
}

/**
 * A lost message gets halfway, and then turns into a cross.
 *
 * @param {MovingFlight} flight
 */
export const isVanishing = ({ isLost, progress }) => isLost && progress > 0.5;

/**
 * @param {MovingFlight} flight
 * @param {Circles} places
 * @param {Circle[]} taken the circles that are in the way; this adds the message's own
 */
export function flightShape(flight, places, taken) {
  const { index, from, to, progress, isReply, isLost } = flight;
  const [a, b] = [places.get(placeName(from)), places.get(placeName(to))];
  if (!a || !b) return null;
  const { kinds, kind } = mainRun.messages;
  const { what } = kinds[kind[index]];
  const isGone = isVanishing(flight);
  const r = isHeartbeat(index) || Math.max(a.r, b.r) < 22 ? 8 : 11;
  const place = freeSpot(a, b, isGone ? 0.5 : progress, r, taken);
  const [sign] = flightSign(flight);
  const label = `${isLost ? 'lost ' : ''}${isReply ? 'reply to ' : ''}${messageTitle(index)}`;
  return shape(
    'g',
    {
      class: classes(
        'flight',
        what.toLowerCase(),
        isReply && 'reply',
        r < 11 && 'heartbeat',
        problemMessages().includes(index) && 'wrong',
        mainRun.messages.operation[index] === followed && 'followed',
        isLost && (isGone ? 'lost' : 'doomed'),
      ),
      transform: placedAt(place),
      'data-message': index,
      'aria-current': isSelectedMessage(index) && 'true',
      'data-reply': isReply && 'true',
      ...MENU_BUTTON,
    },
    shape('title', {}, label),
    shape('circle', { class: 'halo', r: 15 }),
    isGone
      ? shape('path', { d: 'M-7 -7L7 7M-7 7L7 -7' })
      : [
          shape('path', {
            d: `M${r + 7} 0L${r - 1} -5V5Z`,
            transform: `rotate(${short(place.degrees)})`,
          }),
          shape('circle', { class: 'body', r }),
          shape('text', {}, sign),
        ],
  );
}
