// A page that stays open can show one run after another.

/** Fills the page with a run. These filters are set otherwise than the run suggests. */
function takeRun(run, filters = {}) {
  startPanes(run);
  startFilters();
  Object.assign(shown, filters);
  fillHead();
  fillTools();
  const { wrongMicros, toMicros } = data.focus;
  cursorMicros = wrongMicros >= 0 ? wrongMicros : Math.min(toMicros, data.endMicros);
  picture = undefined;
}

/**
 * Shows another run in place of this one, from this time to its end. What is shown of messages stays
 * as it was chosen.
 */
function load(next, fromMicros) {
  const { heartbeats, replies, lost } = shown;
  enter(panes[0]);
  choose(null);
  for (const old of document.querySelectorAll('#tools .chip, #keys option')) old.remove();
  shown.hiddenServers.clear();
  takeRun(next, { heartbeats, replies, lost });
  fitCanvas();
  showPart(fromMicros, data.endMicros);
  setCursor(data.endMicros);
}

/** Shows a part of the run, with a little of what is around it. */
function showPart(fromMicros, toMicros) {
  const marginMicros = Math.max(1000, (toMicros - fromMicros) * 0.03);
  show(fromMicros - marginMicros, toMicros + marginMicros);
}
