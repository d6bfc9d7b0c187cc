// The panel with the details of the selected item.

import { announce, element, html, namedValues, patch } from '../../lib/dom.js';
import { operationTitle } from '../../data/names.js';
import { redraw } from '../../state/frames.js';
import { TYPES } from '../../state/items.js';
import { playground } from '../../state/mode.js';
import { data, pane } from '../../state/pane.js';
import { panes } from '../../state/panes.js';
import { selected, selectedIn, setSelected } from '../../state/selection.js';
import { follow, followed } from '../../state/story.js';
import { fieldParts } from '../fields.js';
import { actionButton } from '../menu.js';
import { storyParts } from '../story.js';
import { codeActions } from '../code/links.js';
import { withLinksAt } from '../code/mentions.js';
import { fitCanvas } from './timeline.js';

export function choose(one) {
  setSelected(one);
  const operation = pane === panes[0] ? operationOf(one) : -1;
  if (operation >= 0 || one === null) follow(operation >= 0 ? operation : null);
  if (one) fillDetails(one, operation >= 0);
  if (element('details').hidden !== (one === null)) {
    element('details').hidden = one === null;
    // Resizes at once, because the caller may scroll to the item next.
    fitCanvas();
  }
  redraw();
}

/** Unlike the other details, a server's fields follow the cursor. */
export function drawDetailFields() {
  const isServer = selected?.type === 'role' && selectedIn === panes[0];
  patch(element('details-fields'), isServer && fieldParts(selected.server));
}

/** The operation that an item is or belongs to; -1 if there is none. */
function operationOf(one) {
  if (one?.type === 'operation') return one.index;
  return one?.type === 'message' ? data.messages.operation[one.index] : -1;
}

function fillDetails(one, hasStory) {
  const isOfMessage = one.type === 'message';
  patch(
    element('details-story'),
    hasStory && [isOfMessage && html('h3', {}, operationTitle(followed)), storyParts(Infinity)],
  );
  // An operation's story is its main content, but a message's own facts come first.
  if (isOfMessage) element('texts').after(element('details-story'));
  else element('facts').before(element('details-story'));
  const type = TYPES[one.type];
  // The Code view has only the main run's steps.
  const linked = (text) => (pane === panes[0] ? withLinksAt(text, type.origin?.(one)) : text);
  patch(element('title'), linked(type.title(one)));
  announce(type.title(one));
  const actions = isOfMessage ? (playground.message?.(one.index, false) ?? []) : [];
  if (isOfMessage && pane === panes[0]) actions.push(...codeActions(one.index));
  element('details-actions').replaceChildren(...actions.map(actionButton));
  element('facts').replaceChildren(...namedValues(type.facts(one), 'dt', 'dd', linked).flat());
  element('texts').replaceChildren(...namedValues(type.texts(one), 'h3', 'pre', linked).flat());
}
