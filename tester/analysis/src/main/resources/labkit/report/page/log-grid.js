// The log grid: one table for each Raft group, with a row for each server.

const NAME_WIDTH = 92;
const MIN_CELL_WIDTH = 54;
const COMMAND_WIDTH = 92;
const MAX_CELL_WIDTH = 118;
const MIN_COLUMNS = 3;

/** How many columns "Expand" shows, by scrolling. */
const EXPANDED_COLUMNS = 200;

let areLogsExpanded = false;

/** @param height how many pixels the tables may take before they scroll */
function drawLogs(allGroups, height) {
  const problem = problemAt(cursor);
  const isInvolved = ({ servers }) => servers.some((it) => problem?.servers.includes(it.number));
  const groups = allGroups
    .filter(({ servers }) => servers.some(({ hasLog }) => hasLog))
    .sort((a, b) => isInvolved(b) - isInvolved(a));
  const grid = element('log-grid');
  const scale = uiScale();
  const width = grid.clientWidth / scale - NAME_WIDTH - 8;
  const { areLogsReadable } = mainRun.cluster;
  const spare = areLogsReadable ? 0 : 1;
  const room = areLogsExpanded
    ? EXPANDED_COLUMNS
    : Math.max(3, Math.floor(width / MIN_CELL_WIDTH) - spare);
  const comfortable = areLogsExpanded ? room : Math.floor(width / COMMAND_WIDTH);
  const rows = sum(groups.map(({ servers }) => servers.length));
  const rowHeight = clamp((height / scale - groups.length * 28) / rows - 4, 20, 52);
  const tables = groups.map((group) => {
    const highlighted = isInvolved(group) ? problem.indexes : [];
    return {
      group,
      highlighted,
      columns: logColumns(group.servers, room, highlighted, comfortable),
    };
  });
  const widest = Math.max(MIN_COLUMNS, ...tables.map(({ columns }) => columns.length + spare));
  const cellWidth = clamp(width / widest, areLogsExpanded ? 76 : 0, MAX_CELL_WIDTH);
  grid.style.setProperty('--cell-width', `${(cellWidth - 4) * scale}px`);
  grid.style.setProperty('--row-height', `${rowHeight * scale}px`);
  grid.classList.toggle('low', rowHeight < 33);
  grid.classList.toggle('narrow', cellWidth < 80);
  const characters = Math.floor((cellWidth - (rowHeight < 33 ? 30 : 12)) / 6.7);
  patch(
    grid,
    tables.map((table) => logTable(table, problem, characters)),
  );
  const isCollapsed = tables.some(({ group, columns }) =>
    columns.some(
      ({ first, last }) => first < last && group.servers.some(({ base }) => base < last),
    ),
  );
  element('expand-logs').hidden = !isCollapsed && !areLogsExpanded;
}

function toggleExpandedLogs() {
  areLogsExpanded = !areLogsExpanded;
  element('expand-logs').setAttribute('aria-pressed', areLogsExpanded);
  drawNow();
  const grid = element('log-grid');
  const column = grid.querySelector('thead .wrong') ?? grid.querySelector('thead th:last-child');
  if (column) reveal(column, grid);
}

function logTable({ group, columns, highlighted }, problem, characters) {
  const isSharded = mainRun.groups.length > 0;
  const { areLogsReadable } = mainRun.cluster;
  const isHighlighted = ({ first, last }) => first === last && highlighted.includes(first);
  const padded = [...columns];
  while (areLogsReadable && padded.length < MIN_COLUMNS) {
    const index = (padded.at(-1)?.last ?? 0) + 1;
    padded.push({ first: index, last: index });
  }
  const headers = padded.map((column) =>
    html(
      'th',
      { scope: 'col', class: classes(isHighlighted(column) && 'wrong') },
      isHighlighted(column) && '▼ ',
      // A range of large indexes may break after its dash.
      indexRange(column.first, column.last).replace('–', '–\u200b'),
    ),
  );
  const rows = group.servers.map((server) => {
    const isSuspect = problem?.servers.includes(server.number);
    // Of several indexes, a server is blamed only for those that it has.
    const isWrong = ({ column, kind }) =>
      isSuspect && column && isHighlighted(column) && (kind !== 'none' || highlighted.length === 1);
    const cells = logCells(server, padded).map((cell) => {
      // The server believes that this entry is committed, which is the bug.
      const isEarly = isWrong(cell) && problem.isEarlyCommit && isAtProblem();
      return logCell(
        server,
        isEarly ? { ...cell, isCommitted: false } : cell,
        isWrong(cell),
        characters,
      );
    });
    return html(
      'tr',
      { class: classes(server.role.toLowerCase(), isSuspect && 'wrong') },
      html(
        'th',
        { scope: 'row' },
        html(
          'b',
          {},
          server.name,
          isSuspect && html('i', { title: 'involved in the failure' }, '!'),
        ),
        ' ',
        html('small', {}, roleName(server)),
      ),
      cells,
      !areLogsReadable && html('td', { class: 'unknown' }, 'unknown'),
    );
  });
  return html(
    'table',
    { 'aria-label': isSharded ? `Logs of group ${group.number}` : 'Logs' },
    html(
      'thead',
      {},
      html(
        'tr',
        {},
        html('th', { scope: 'col' }, isSharded ? 'Group ' + group.number : 'index'),
        headers,
        !areLogsReadable && html('th', { scope: 'col' }, 'rest'),
      ),
    ),
    html('tbody', {}, rows),
  );
}

/** Shortens a command. Its end stays, because that is where similar values differ. */
function abbreviated(command, length) {
  if (command.length <= length) return command;
  const letters = [...command.replace(/["{}]/g, '')];
  if (letters.length <= length) return letters.join('');
  const kept = Math.max(2, length - 2); // the ellipsis is as wide as two letters
  const head = Math.min(5, kept >> 1);
  return [...letters.slice(0, head), '…', ...letters.slice(head - kept)].join('');
}

function logCell(server, cell, isWrong, characters) {
  const { kind, span, first, last, terms, isCommitted } = cell;
  if (kind === 'none') {
    const isKnown = mainRun.cluster.areLogsReadable && server.snapshot >= 0;
    return isKnown
      ? html('td', { class: classes(isWrong && 'wrong missing') }, isWrong && 'none')
      : html('td', { class: classes('unknown', isWrong && 'wrong') }, '?');
  }
  if (kind === 'snapshot') {
    const title = cell.isExact
      ? `snapshot through index ${last}`
      : `a snapshot that ends at or before index ${last}`;
    return html(
      'td',
      { class: classes('snapshot', span === 1 && 'single'), colspan: span, title },
      html('b', {}, 'snapshot'),
      ' ',
      html('small', {}, cell.isExact ? `1–${last}` : '1–?'),
    );
  }
  const isWhole = first === cell.column.first && last === cell.column.last;
  let detail = isWhole ? `×${last - first + 1}` : indexRange(first, last);
  if (first === last && isWhole) detail = oneLine(commandAt(server, first, terms[0]));
  const brief = first === last ? abbreviated(detail, characters) : detail;
  const state = isCommitted ? 'committed' : 'not known to be committed';
  const look = classes(
    'entry',
    cellColor(cell),
    isCommitted && 'committed',
    first < last && 'range',
    isWrong && 'wrong',
  );
  return html(
    'td',
    {
      class: look,
      title: `index ${indexRange(first, last)}, term ${termsText(terms)}, ${state}: ${detail}`,
    },
    html('b', {}, termsText(terms)),
    ' ',
    // The whole command stays in the table, so that it can be read aloud and searched.
    brief === detail
      ? html('small', {}, detail)
      : html('small', { 'data-brief': brief }, html('span', { class: 'spoken' }, detail)),
    isCommitted && html('span', { class: 'spoken' }, ', committed'),
  );
}
