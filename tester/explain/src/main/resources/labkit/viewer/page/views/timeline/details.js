// The panel with the details of the selected item.

import { announce, element, html, namedValues, patch } from '../../lib/dom.js';
import { operationTitle } from '../../data/names.js';
import { TYPES } from '../../state/items.js';
import { playground } from '../../state/mode.js';
import { enter, pane } from '../../state/pane.js';
import { panes, selectedPane } from '../../state/panes.js';
import { changePlace, followed, selected } from '../../state/place.js';
import { fieldParts } from '../fields.js';
import { actionButton } from '../menu.js';
import { storyParts } from '../story.js';
import { codeActions } from '../code/links.js';
import { withLinksAt } from '../code/mentions.js';

/**
 * The item that the panel has been filled for.
 *
 * @type {Item | null}
 */
let detailed = null;

/**
 * Selects an item of the current pane, or nothing.
 *
 * @param {Item | null} one
 */
export function choose(one) {
  changePlace({ selected: one && { ...one, isInPassingRun: pane !== panes[0] } });
}

export function drawDetails() {
  element('details').hidden = selected === null;
  if (selected && selected !== detailed) {
    const active = pane;
    enter(selectedPane());
    fillDetails(selected);
    enter(active);
  }
  detailed = selected;
  // Unlike the other details, a server's fields follow the cursor.
  const server = selected?.type === 'role' && !selected.isInPassingRun ? selected.server : null;
  patch(element('details-fields'), server !== null && fieldParts(server));
}

/** @param {Item} one */
function fillDetails(one) {
  const isOfMessage = one.type === 'message';
  patch(
    element('details-story'),
    followed !== null && [
      isOfMessage && html('h3', {}, operationTitle(followed)),
      storyParts(Infinity),
    ],
  );
  // An operation's story is its main content, but a message's own facts come first.
  if (isOfMessage) element('texts').after(element('details-story'));
  else element('facts').before(element('details-story'));
  const type = TYPES[one.type];
  // The Code view has only the main run's steps.
  /** @param {string} text */
  const linked = (text) => (pane === panes[0] ? withLinksAt(text, type.origin?.(one)) : text);
  patch(element('title'), linked(type.title(one)));
  announce(type.title(one));
  const actions = isOfMessage ? (playground.message?.(one.index, false) ?? []) : [];
  if (isOfMessage && pane === panes[0]) actions.push(...codeActions(one.index));
  element('details-actions').replaceChildren(...actions.map(actionButton));
  element('facts').replaceChildren(...namedValues(type.facts(one), 'dt', 'dd', linked).flat());
  element('texts').replaceChildren(...namedValues(type.texts(one), 'h3', 'pre', linked).flat());
}
