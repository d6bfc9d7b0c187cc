// A click on a server, a message or a client selects it, and opens this panel: what is known about
// it, and what the playground can do with it.

import { clamp, closest, element, html, isNavigationKey, namedValues } from '../lib/dom.js';
import { following, lastBegun } from '../lib/lists.js';
import { required } from '../lib/required.js';
import { at, oneLine } from '../lib/text.js';
import { messageTitle } from '../data/flights.js';
import { clientsAt, serversAt, serverFacts, serverTitle } from '../data/moment.js';
import { mainRun } from '../data/run.js';
import { stopPlaying } from '../state/cursor.js';
import { drawNow } from '../state/frames.js';
import { TYPES, item } from '../state/items.js';
import { playground, toggleServer } from '../state/mode.js';
import { enter } from '../state/pane.js';
import { panes } from '../state/panes.js';
import { changePlace, currentView, cursor, onLeave, selected } from '../state/place.js';
import { callText } from '../state/progress.js';
import { fieldParts, goToClickedChange } from './fields.js';
import { codeActions } from './code/links.js';
import { withLinksAt } from './code/mentions.js';

/** @typedef {HTMLElement | SVGElement} Actor */
/** @typedef {{title: string, facts: Facts, texts?: Facts, actions: Action[], origin?: TextOrigin}} Menu */

/**
 * The element whose panel is open. It gets the focus back afterward.
 *
 * @type {Actor | null}
 */
let menuOwner = null;

const MENU_TARGETS = '[data-server], [data-message], [data-client]';

/**
 * The selection that the panel's own has replaced.
 *
 * @type {Item | null}
 */
let previousSelection = null;

/**
 * The timeline draws a server as its roles, and a client as its calls.
 *
 * @param {DOMStringMap} subject
 */
function itemOf({ server, message, client }) {
  if (message !== undefined) return item('message', Number(message));
  if (server !== undefined) {
    const { roles } = required(mainRun.servers.find(({ number }) => number === Number(server)));
    return roles.length > 0 ? item('role', lastBegun(roles, cursor.micros), Number(server)) : null;
  }
  const { call } = clientAtCursor(Number(client));
  return call ? item('operation', call.index) : null;
}

/** @param {number} number */
const clientAtCursor = (number) =>
  required(clientsAt(cursor).find((each) => each.number === number));

/**
 * @param {ParentNode} area
 * @param {string} selector
 */
const actorsIn = (area, selector) => /** @type {Actor[]} */ ([...area.querySelectorAll(selector)]);

/**
 * The element that now stands for a server, a message or a client, in the same part of the page.
 *
 * @param {Element} area
 * @param {DOMStringMap} subject
 */
function findAgain(area, { server, message, client, reply }) {
  /** @param {Actor} element */
  const isSame = ({ dataset: it }) =>
    it.server === server && it.message === message && it.client === client && it.reply === reply;
  return actorsIn(area, MENU_TARGETS).find(isSame);
}

/** @param {Actor} target */
function select(target) {
  stopPlaying();
  const dataset = { ...target.dataset };
  const [area, bounds] = [required(target.closest('[id]')), target.getBoundingClientRect()];
  previousSelection = selected;
  changePlace({ selected: itemOf(dataset) });
  if (currentView === 'timeline') return; // it has a panel of its own
  // Opening or closing a story rearranges the page.
  drawNow();
  const owner = findAgain(area, dataset);
  if (owner?.checkVisibility()) openMenu(owner, dataset, owner.getBoundingClientRect());
  else openMenu(target, dataset, bounds);
}

/**
 * @param {Actor} owner
 * @param {DOMStringMap} subject
 * @param {DOMRect} anchor
 */
function openMenu(owner, subject, anchor) {
  const { server, message, client, reply } = subject;
  let content;
  if (server !== undefined) content = serverMenu(Number(server));
  else if (message !== undefined) content = messageMenu(Number(message), reply === 'true');
  else content = clientMenu(Number(client));
  const { title, facts, texts = [], actions = [], origin } = content;
  /** @param {string} text */
  const linked = (text) => withLinksAt(text, origin);
  const factLines = facts.map(([name, value]) => [name, oneLine(value)]);
  const notes = actions.map(({ note }) => note).filter(Boolean);
  const menu = element('menu');
  menu.replaceChildren(
    html('h2', { id: 'menu-title' }, title),
    html('div', { class: 'actions' }, actions.map(actionButton)),
    ...notes.map((note) => html('p', { class: 'note' }, note)),
    html('dl', {}, namedValues(factLines, 'dt', 'dd', linked)),
    ...namedValues(texts, 'summary', 'pre', linked).map((parts) => html('details', {}, parts)),
    html('div', { class: 'fields' }, server !== undefined && fieldParts(Number(server))),
  );
  menuOwner = owner;
  menu.hidden = false;
  placeMenu(menu, anchor);
  (menuStops().find((it) => it.matches('button')) ?? menu).focus();
}

const menuStops = () =>
  /** @type {HTMLElement[]} */ ([...element('menu').querySelectorAll('button:enabled, summary')]);

/**
 * @param {HTMLElement} menu
 * @param {DOMRect} anchor
 */
function placeMenu(menu, anchor) {
  const { offsetWidth: width, offsetHeight: height } = menu;
  const left = anchor.right + 8 + width < innerWidth ? anchor.right + 8 : anchor.left - 8 - width;
  const top = clamp(anchor.top, 8, Math.max(8, innerHeight - height - 120));
  Object.assign(menu.style, {
    left: `${Math.max(8, left)}px`,
    top: `${top}px`,
    maxHeight: `${innerHeight - top - 8}px`,
  });
}

export function closeMenu() {
  if (!menuOwner) return;
  const owner = menuOwner;
  menuOwner = null;
  if (element('menu').contains(document.activeElement)) owner.focus();
  element('menu').hidden = true;
}

/** @param {Action} action */
export function actionButton({ label, title, run, isDisabled }) {
  const button = html('button', { title, disabled: isDisabled && '' }, label);
  button.onclick = () => {
    closeMenu();
    run?.();
  };
  return button;
}

/**
 * A click that was only the way to an action leaves the user following the same operation.
 *
 * @param {Action[]} [actions]
 */
const playgroundActions = (actions = []) =>
  actions.map((action) => ({
    ...action,
    run() {
      changePlace({ selected: previousSelection });
      action.run?.();
    },
  }));

/**
 * @param {number} number
 * @returns {Menu}
 */
function serverMenu(number) {
  const server = required(serversAt(cursor).find((each) => each.number === number));
  return {
    title: serverTitle(server),
    facts: serverFacts(server),
    actions: playgroundActions(playground.server?.(server)),
  };
}

/**
 * @param {number} index
 * @param {boolean} isReply
 * @returns {Menu}
 */
function messageMenu(index, isReply) {
  enter(panes[0]);
  const one = item('message', index);
  return {
    title: (isReply ? 'Reply to ' : '') + messageTitle(index),
    facts: TYPES.message.facts(one).slice(1),
    texts: TYPES.message.texts(one),
    origin: TYPES.message.origin?.(one),
    actions: [...playgroundActions(playground.message?.(index, isReply)), ...codeActions(index)],
  };
}

/**
 * @param {number} number
 * @returns {Menu}
 */
function clientMenu(number) {
  const client = clientAtCursor(number);
  const { name, call, reach } = client;
  const reached = reach
    ? reach.map((server) => 'S' + server).join(' ') || 'no server'
    : 'all servers';
  return {
    title: name,
    facts: [
      ['latest call', call ? callText(call) : ''],
      ['called at', call ? at(call.fromMicros) : ''],
      ['can reach', reached],
    ],
    actions: playgroundActions(playground.client?.(client)),
  };
}

/**
 * Moving the cursor closes the panel, so this reopens it for the same server at the new time.
 *
 * @param {Event} event
 */
function followChange(event) {
  const menu = element('menu');
  const [server, place] = [menuOwner?.dataset.server, menu.style.cssText];
  if (!goToClickedChange(event)) return;
  drawNow();
  const owner = actorsIn(document, `[data-server="${server}"]`).find(
    (it) => it.getClientRects().length > 0,
  );
  if (!owner) return; // a static field may be older than the server
  openMenu(owner, { server }, owner.getBoundingClientRect());
  menu.style.cssText = place;
  menuStops()
    .find((it) => it.matches('.earlier'))
    ?.focus();
  menu.querySelector('.change')?.scrollIntoView({ block: 'nearest' });
}

export function startMenus() {
  onLeave(closeMenu);
  const stage = element('stage');
  /** @param {MouseEvent | KeyboardEvent} event */
  const activate = (event) => {
    const target = closest(event.target, MENU_TARGETS);
    if (!target) return;
    event.preventDefault();
    event.stopPropagation();
    const isSelecting = event.shiftKey || event.ctrlKey || event.metaKey;
    if (isSelecting && playground.server && 'server' in target.dataset) {
      toggleServer(Number(target.dataset.server));
    } else select(target);
  };
  stage.onclick = activate;
  stage.onkeydown = (event) => {
    if (event.key === 'Enter' || event.key === ' ') activate(event);
  };
  // A moving message would be gone by the time the button is released.
  element('ring').onpointerdown = stopPlaying;
  const menu = element('menu');
  for (const type of ['pointerdown', 'focusin']) {
    document.addEventListener(type, ({ target }) => {
      if (!(target instanceof Node && menu.contains(target))) closeMenu();
    });
  }
  menu.onclick = followChange;
  menu.onkeydown = (event) => {
    const by = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key];
    const stops = menuStops();
    const move = event.key === 'Tab' ? (event.shiftKey ? -1 : 1) : by;
    if (event.key === 'Escape') closeMenu();
    else if (move)
      stops[
        following(stops.indexOf(/** @type {HTMLElement} */ (event.target)), move, stops)
      ]?.focus();
    if (move && stops.length > 0) event.preventDefault();
    // Other keys, such as c and t, act on the selection as usual.
    if (event.key === 'Escape' || (isNavigationKey(event.key) && stops.length > 0))
      event.stopPropagation();
  };
}
