// The lists beside the diagram: each client's latest call, and the latest messages.

const LISTED_CALLS = 40;
const LISTED_MESSAGES = 16;

function answerText({ answer, isPending, isBlamed }) {
  if (!isPending) return oneLine(answer) || 'done';
  return isBlamed && answer !== '' ? 'will return ' + oneLine(answer) : 'waiting…';
}

const callText = (call) => `${oneLine(call.what)} → ${answerText(call)}`;

/** Whether the cursor is at the problem, rather than merely past it. */
const isAtProblem = () =>
  problemAt(cursor) !== null && cursor.micros === mainRun.cluster.problem.atMicros;

/** The RPCs that led to the problem, while the cursor is there. */
const problemMessages = () =>
  isAtProblem() ? mainRun.focus.messages.filter((i) => i < sentBy(cursor.micros)) : [];

/** The last Put of the value that a Get returned; null if there is none. */
function sourceOf(get) {
  const value = /^(".*"), version \d+$/.exec(get.answer)?.[1];
  if (value === undefined) return null;
  const index = mainRun.operations.findLastIndex(
    ({ key, what, fromMicros }) =>
      key === get.key && fromMicros <= get.toMicros && what.includes(`, ${value}, version`),
  );
  return index < 0 ? null : callAt(index, cursor);
}

/** The calls to list: those that the failure is about, and then each client's latest. */
function listedCalls(clients) {
  const indexes = problemAt(cursor) ? mainRun.focus.operations.slice(0, LISTED_CALLS) : [];
  const blamed = indexes.map((i) => callAt(i, cursor)).filter(Boolean);
  const related = new Map(
    [...blamed, ...blamed.map(sourceOf).filter(Boolean)].map((call) => [call.index, call]),
  );
  const shownBlamed = [...related.values()]
    .sort((a, b) => a.index - b.index)
    .map((call) => ({ ...call, isBlamed: true }));
  const latest = clients.map(({ call }) => call).filter((call) => call && !related.has(call.index));
  if (latest.length > 8) latest.sort((a, b) => b.isPending - a.isPending);
  return [...shownBlamed, ...latest].slice(0, LISTED_CALLS);
}

function drawCalls(calls) {
  const rows = calls.map((call) =>
    html(
      'li',
      {
        class: classes(call.isPending && 'waiting', call.isBlamed && 'wrong'),
        title: callText(call),
      },
      html('b', {}, call.isBlamed && '! ', clientName(call.client)),
      html('span', {}, oneLine(call.what)),
      html('em', {}, '→ ', answerText(call)),
    ),
  );
  patch(element('calls'), rows);
}

/** What has become of an RPC by the time of the cursor. */
function outcomeSoFar(index) {
  const { outcome, answeredMicros, deliveredMicros } = mainRun.messages;
  const isPast = (micros) => micros >= 0 && micros <= cursor.micros;
  if (isPast(answeredMicros[index]) || flightsOf(index)[0].isLost) return oneLine(outcome[index]);
  return isPast(deliveredMicros[index]) ? 'no reply yet' : 'in flight';
}

function drawMessageList() {
  const blamed = problemMessages().toReversed().slice(0, LISTED_MESSAGES);
  const end = sentBy(cursor.micros);
  const flying = new Set(flightsAt(cursor.micros).map(({ index }) => index));
  const listed = [...blamed];
  for (let i = end - 1; i >= Math.max(0, end - SEARCHED_RPCS); i--) {
    if (listed.length >= LISTED_MESSAGES) break;
    if (!listed.includes(i) && (!isHeartbeat(i) || flying.has(i))) listed.push(i);
  }
  const { parties, from, to, what, sentMicros } = mainRun.messages;
  const rows = listed.map((i) =>
    html(
      'li',
      { class: classes(blamed.includes(i) && 'wrong') },
      html(
        'button',
        {
          'data-message': i,
          'aria-haspopup': 'dialog',
          title: `${messageTitle(i)}: ${outcomeSoFar(i)}`,
        },
        html('small', {}, (sentMicros[i] / 1e6).toFixed(3)),
        html(
          'b',
          {},
          blamed.includes(i) && '! ',
          `${placeName(parties[from[i]])}→${placeName(parties[to[i]])}`,
        ),
        html('span', {}, beginning(what[i], 120)),
        html('em', {}, beginning(outcomeSoFar(i), 80)),
      ),
    ),
  );
  patch(
    element('message-list'),
    rows.length > 0 ? rows : html('li', { class: 'faint' }, 'None yet'),
  );
}
