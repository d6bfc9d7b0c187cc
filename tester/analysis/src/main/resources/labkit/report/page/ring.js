// The cluster diagram: servers, who can reach whom, clients, shards, and messages in flight.

const MAX_FLIGHTS = 60;
const RECENT_MICROS = 150_000;

const MESSAGE_LETTERS = {
  REQUEST_VOTE: 'V',
  PRE_VOTE: 'P',
  APPEND_ENTRIES: 'A',
  INSTALL_SNAPSHOT: 'S',
};

/** The servers that the user has selected in the playground. */
const selectedServers = new Set();

const placeName = ({ kind, number }) => (kind === 'SERVER' ? 'S' + number : clientName(number));

function drawRing(groups, clients) {
  const ring = element('ring');
  const scale = uiScale();
  const bounds = ring.getBoundingClientRect();
  const [width, height] = [bounds.width / scale, bounds.height / scale];
  const { places, boxes } = layOutRing(groups, clients, width, height);
  const shards = shardsAt(cursor);
  const suspects = problemAt(cursor)?.servers ?? [];
  const placed = clients.filter(({ name }) => places.has(name));
  const servers = groups.flatMap((group) => group.servers);
  // Heartbeats come first, so that they never cover another message.
  const flights = flightsAt(cursor.micros)
    .slice(0, MAX_FLIGHTS)
    .sort((a, b) => isHeartbeat(b.index) - isHeartbeat(a.index) || a.index - b.index);
  ring.setAttribute('viewBox', `0 0 ${short(width)} ${short(height)}`);
  patch(
    ring,
    shape(
      'g',
      {},
      [...boxes].map(([number, box]) => groupBox(number, box, shards)),
    ),
    shape(
      'g',
      {},
      groups.map((group) => sideShapes(group, places)),
    ),
    shape(
      'g',
      {},
      groups.map((group) => links(group, places)),
    ),
    shape(
      'g',
      {},
      placed.map((client) => clientLinks(client, places)),
    ),
    shape('g', {}, problemArrows(places)),
    shape(
      'g',
      {},
      servers.map((it) => serverShape(it, places.get(it.name), suspects)),
    ),
    shape(
      'g',
      {},
      placed.map((client) => clientShape(client, places.get(client.name))),
    ),
    shape(
      'g',
      {},
      flights.map((flight) => flightShape(flight, places)),
    ),
  );
  drawNetworkStatus(groups, shards);
}

function drawNetworkStatus(groups, shards) {
  const partitions = groups
    .filter(({ sides }) => sides.length > 0)
    .map(({ sides }) => sides.map((side) => side.map((n) => 'S' + n).join(' ')).join(' | '));
  const conditions = mainRun.bands
    .filter(({ kind }) => kind !== 'PARTITION')
    .filter(
      ({ fromMicros, toMicros = Infinity }) =>
        fromMicros <= cursor.micros && cursor.micros < toMicros,
    )
    .map(({ text }) => text);
  const unowned = shards.filter(({ serving, frozen }) => serving.length + frozen.length === 0);
  const texts = [
    ...partitions.map((sides) => 'partition ' + sides),
    ...conditions,
    ...(unowned.length > 0
      ? ['no group has shard ' + unowned.map((it) => it.number).join(', ')]
      : []),
  ];
  element('network').textContent = element('network').title = texts.join(' · ');
}

// ---- The background

function groupBox(number, box, shards) {
  const size = shardSize(box);
  const perRow = shardsPerRow(box);
  const own = shards.filter(({ serving, frozen }) => [...serving, ...frozen].includes(number));
  const top = box.y + box.height - 3 - shardRows(box) * (size + 2);
  const left = box.x + (box.width - Math.min(perRow, mainRun.shards.length) * (size + 2) + 2) / 2;
  const frozen = own.filter((shard) => shard.frozen.includes(number)).length;
  const summary = `${own.length - frozen} shards` + (frozen > 0 ? `, ${frozen} frozen` : '');
  const slots = mainRun.shards.map(({ number: shard }, i) => {
    const state = own.find((each) => each.number === shard);
    const isFrozen = state?.frozen.includes(number);
    const isWrong = state && (state.serving.length > 1 || problemAt(cursor)?.shard === shard);
    const look = classes(
      'shard',
      termColor(number),
      state && (isFrozen ? 'frozen' : 'served'),
      isWrong && 'wrong',
    );
    const [x, y] = [left + (i % perRow) * (size + 2), top + Math.floor(i / perRow) * (size + 2)];
    return shape(
      'g',
      { class: look },
      state && shape('title', {}, `shard ${shard}: ${phaseText(state)}`),
      shape('rect', { x, y, width: size, height: size, rx: 4 }),
      state &&
        shape('text', { x: x + size / 2, y: y + size / 2, 'font-size': size * 0.56 }, `${shard}`),
    );
  });
  return shape(
    'g',
    { class: 'group' },
    shape('rect', { ...box, rx: 10 }),
    shape('text', { class: 'title', x: box.x + 10, y: box.y + 13 }, 'Group ' + number),
    shards.length > 0 &&
      box.width > 200 &&
      shape('text', { class: 'summary', x: box.x + box.width - 10, y: box.y + 13 }, summary),
    slots,
  );
}

/** Shades each side of a partition. Small sides come last, since a large one may pass under them. */
function sideShapes({ sides }, places) {
  return sides
    .toSorted((a, b) => b.length - a.length)
    .map((side) => {
      const points = side.toSorted((a, b) => a - b).map((number) => places.get('S' + number));
      const d = `M${points.map(({ x, y }) => `${short(x)} ${short(y)}`).join('L')}Z`;
      const width = points[0].r * 2.42;
      return [
        shape('path', { class: 'side gap', d, 'stroke-width': width + 10 }),
        shape('path', { class: 'side', d, 'stroke-width': width }),
      ];
    });
}

const lineBetween = (a, b, look) =>
  a && b && shape('line', { class: look, x1: a.x, y1: a.y, x2: b.x, y2: b.y });

const links = (group, places) =>
  group.servers.flatMap((a, i) =>
    group.servers
      .slice(i + 1)
      .filter((b) => canReach(group, a, b))
      .map((b) => lineBetween(places.get(a.name), places.get(b.name), 'link')),
  );

/** Among several servers, a client has links only while it is restricted to some of them. */
function clientLinks({ name, reach }, places) {
  const only = mainRun.servers.length === 1 ? [mainRun.servers[0].number] : [];
  return (reach ?? only).map((server) =>
    lineBetween(places.get(name), places.get('S' + server), 'link client'),
  );
}

/** A point on the way between the edges of two parties, a little to the right of their link. */
function along(from, to, progress, offset) {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const [dx, dy] = [(to.x - from.x) / length, (to.y - from.y) / length];
  const [start, end] = [from.r + 12, length - to.r - 14];
  const distance = start + (end - start) * progress;
  return {
    x: from.x + dx * distance - dy * offset,
    y: from.y + dy * distance + dx * offset,
    degrees: (Math.atan2(dy, dx) * 180) / Math.PI,
  };
}

const placedAt = ({ x, y }) => `translate(${short(x)} ${short(y)})`;

/** Arrows for the RPCs that led to the problem, unless the picture has changed since. */
function problemArrows(places) {
  const { parties, from, to, endsMicros } = mainRun.messages;
  const recent = problemMessages().filter((i) => cursor.micros - endsMicros[i] < RECENT_MICROS);
  const pairs = new Map(recent.map((i) => [`${from[i]} ${to[i]}`, i]));
  return [...pairs.values()].map((i) => {
    const [a, b] = [from, to].map((side) => places.get(placeName(parties[side[i]])));
    if (!a || !b) return null;
    const [tail, head] = [along(a, b, 0, 5), along(a, b, 1, 5)];
    const transform = `${placedAt(head)} rotate(${short(head.degrees)})`;
    return shape(
      'g',
      { class: 'cause' },
      lineBetween(tail, head, ''),
      shape('path', { d: 'M3 0L-10 -6V6Z', transform }),
    );
  });
}

// ---- The parties and their messages

function serverShape(server, place, suspects) {
  const { number, name, role, term, isPaused } = server;
  const { r } = place;
  const isSuspect = suspects.includes(number);
  const isSelected = selectedServers.has(number);
  const isStore = !server.hasLog && mainRun.groups.length > 0 && role !== 'DOWN';
  const text = (y, size, look, content) =>
    shape('text', { y, 'font-size': size, class: look }, content);
  const label = isStore ? 'config' : roleName(server);
  const hasTerm = term > 0;
  let texts = [text(0, r * 0.6, 'name', name)];
  if (r >= 36) {
    texts = [
      text(hasTerm ? -r * 0.36 : -r * 0.18, r * 0.46, 'name', name),
      text(hasTerm ? r * 0.08 : r * 0.28, r * 0.3, 'role', label),
      hasTerm && text(r * 0.44, r * 0.28, '', 'term ' + term),
    ];
  } else if (r >= 21) {
    const brief = label.length > 6 || hasTerm ? (isPaused ? 'paused' : ROLES[role].letter) : label;
    texts = [
      text(-r * 0.24, r * 0.5, 'name', name),
      text(r * 0.34, r * 0.42, 'role', brief + (hasTerm && !isPaused ? ' t' + term : '')),
    ];
  }
  const badge = (x, look, sign) =>
    shape(
      'g',
      { class: 'badge-' + look, transform: placedAt({ x: x * r * 0.76, y: -r * 0.76 }) },
      shape('circle', { r: r > 30 ? 11 : 8 }),
      shape('text', { 'font-size': r > 30 ? 15 : 11 }, sign),
    );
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
      ...menuButton(description.filter(Boolean).join(', ')),
    },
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

const menuButton = (label) => ({
  role: 'button',
  tabindex: 0,
  'aria-haspopup': 'dialog',
  'aria-label': label,
});

function clientShape({ number, name, call }, place) {
  const [width, height] = [CLIENT_WIDTH, CLIENT_HEIGHT];
  return shape(
    'g',
    {
      class: classes('client', call?.isPending && 'waiting'),
      transform: placedAt(place),
      'data-client': number,
      ...menuButton(call ? `${name}: ${callText(call)}` : name),
    },
    shape('rect', { x: -width / 2, y: -height / 2, width, height, rx: 7 }),
    shape('text', {}, name + (call?.isPending ? '…' : '')),
  );
}

function flightShape({ index, from, to, progress, isReply, isLost }, places) {
  const [a, b] = [places.get(placeName(from)), places.get(placeName(to))];
  if (!a || !b) return null;
  const { kinds, kind, agreed } = mainRun.messages;
  const { name, what } = kinds[kind[index]];
  // A lost message gets halfway, and then turns into a cross.
  const isGone = isLost && progress > 0.5;
  const place = along(a, b, isGone ? 0.5 : progress, 6);
  const r = isHeartbeat(index) || Math.min(a.r, b.r) < 22 ? 7 : 11;
  const letter = MESSAGE_LETTERS[what] ?? (what === 'CLIENT' ? name.charAt(0).toUpperCase() : '?');
  const sign = isReply ? (['✗', '✓'][agreed[index]] ?? '') : letter;
  const label = `${isLost ? 'lost ' : ''}${isReply ? 'reply to ' : ''}${messageTitle(index)}`;
  return shape(
    'g',
    {
      class: classes('flight', what.toLowerCase(), isReply && 'reply', isGone && 'lost'),
      transform: placedAt(place),
      'data-message': index,
      'data-reply': isReply && 'true',
      ...menuButton(label),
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
          r > 7 && shape('text', {}, sign),
        ],
  );
}
