// The log grid: one table for each Raft group, with a row for each server.

import { clamp, classes, element, html, patch, setAria, uiScale } from '../../lib/dom.js';
import { sum } from '../../lib/lists.js';
import { abbreviated, indexRange, oneLine, withoutEmpty } from '../../lib/text.js';
import { hasFields } from '../../data/fields.js';
import { cellColor, logCells, logColumns, termsText } from '../../data/log-columns.js';
import { commandAt, problemAt, roleName } from '../../data/moment.js';
import { mainRun } from '../../data/run.js';
import { hasService, requestsIn, snapshotSource } from '../../data/service.js';
import { drawNow } from '../../state/frames.js';
import { cursor, followed, selected } from '../../state/place.js';
import { isAtProblem, suspectServers } from '../../state/progress.js';
import { followedFinding, followedIndexes } from '../../state/story.js';
import { valueCell, valueHeader, valueKey } from './replica-values.js';

/** @typedef {{group: Group} & ReturnType<typeof highlightedIndexes>} Table */
/** @typedef {{isWrong: boolean | undefined, isWide: boolean, characters: number}} CellLook */

const NAME_WIDTH = 92;
const MIN_CELL_WIDTH = 54;
const COMMAND_WIDTH = 92;
const MAX_CELL_WIDTH = 118;
const WIDE_CELL_WIDTH = 122;
const RANGE_WIDTH = 42;
const VALUE_WIDTH = 100;
const MIN_COLUMNS = 3;

/** How many columns "Expand" shows, by scrolling. */
const EXPANDED_COLUMNS = 200;

let areLogsExpanded = false;

/**
 * @param {Group[]} allGroups
 * @param {number} height how many pixels the tables may take before they scroll
 */
export function drawLogs(allGroups, height) {
  const suspects = suspectServers();
  const grid = element('log-grid');
  const scale = uiScale();
  const key = valueKey();
  const available =
    grid.clientWidth / scale - NAME_WIDTH - 8 - (key === undefined ? 0 : VALUE_WIDTH);
  /** @param {Group} group */
  const isInvolved = ({ servers }) => servers.some((it) => suspects.includes(it.number));
  const groups = allGroups
    .filter(({ servers }) => servers.some(({ hasLog }) => hasLog))
    .map((group) => ({ group, ...highlightedIndexes(group, isInvolved(group)) }));
  /** @param {Table} table */
  const rank = ({ group, highlighted }) =>
    Number(isInvolved(group)) + Number(highlighted.length > 0);
  groups.sort((a, b) => rank(b) - rank(a));
  const { areLogsReadable } = mainRun.cluster;
  const spare = areLogsReadable ? 0 : 1;
  const wideCount = hasService() ? Math.max(0, ...groups.map((it) => it.wide.length)) : 0;
  const needed = Math.max(MIN_COLUMNS, ...groups.map(columnsNeeded));
  // A request and its result need a wide cell, which highlighted entries get first.
  const forWide = available - (needed - wideCount + spare) * RANGE_WIDTH;
  const reserved = clamp(forWide / (wideCount || 1), MIN_CELL_WIDTH, WIDE_CELL_WIDTH);
  const width = available - wideCount * reserved;
  const wantsCommands = hasService() && wideCount === 0 && available > 3 * COMMAND_WIDTH;
  const fitting = Math.floor(width / (wantsCommands ? COMMAND_WIDTH : MIN_CELL_WIDTH)) - spare;
  const room = areLogsExpanded ? EXPANDED_COLUMNS : Math.max(needed, wideCount + fitting);
  const comfortable = areLogsExpanded ? room : wideCount + Math.floor(width / COMMAND_WIDTH);
  const rows = sum(groups.map(({ group }) => group.servers.length));
  const rowHeight = clamp((height / scale - groups.length * 28) / rows - 4, 20, 52);
  const tables = groups.map((it) => ({
    ...it,
    columns: logColumns(it.group.servers, room, it.highlighted, comfortable),
  }));
  const widest = Math.max(MIN_COLUMNS, ...tables.map(({ columns }) => columns.length + spare));
  const least = areLogsExpanded ? (hasService() ? COMMAND_WIDTH : 76) : RANGE_WIDTH;
  const cellWidth = clamp(width / (widest - wideCount || 1), least, MAX_CELL_WIDTH);
  const wideWidth = hasService() ? Math.max(reserved, cellWidth) : cellWidth;
  const isLow = rowHeight < (hasService() ? 27 : 33);
  grid.style.setProperty('--cell-width', `${(cellWidth - 4) * scale}px`);
  grid.style.setProperty('--wide-width', `${(wideWidth - 4) * scale}px`);
  grid.style.setProperty('--row-height', `${rowHeight * scale}px`);
  grid.classList.toggle('low', isLow);
  grid.classList.toggle('narrow', cellWidth < 80);
  /** @param {boolean} isWide */
  const charactersIn = (isWide) =>
    Math.floor(((isWide ? wideWidth : cellWidth) - (isLow || hasService() ? 30 : 12)) / 6.7);
  patch(
    grid,
    tables.map((table) => logTable(table, suspects, key, charactersIn)),
  );
  if (!areLogsExpanded) revealMainColumn();
  const isCollapsed = tables.some(({ group, columns }) =>
    columns.some(
      ({ first, last }) => first < last && group.servers.some(({ base }) => base < last),
    ),
  );
  element('expand-logs').hidden = !isCollapsed && !areLogsExpanded;
}

/**
 * The indexes that get their own column, and which of them are involved in the failure or show entries.
 *
 * @param {Group} group
 * @param {boolean} isInvolved
 */
function highlightedIndexes({ number, servers }, isInvolved) {
  const finding = followedFinding(cursor.micros);
  const wrong = finding?.indexes ?? (isInvolved ? (problemAt(cursor)?.indexes ?? []) : []);
  const highlighted = [...new Set([...wrong, ...followedIndexes(number, servers)])];
  const covered = Math.min(...servers.map(({ base }) => base));
  return { wrong, highlighted, wide: highlighted.filter((index) => index > covered) };
}

/**
 * How many columns it takes to give each highlighted index its own.
 *
 * @param {Table} table
 */
function columnsNeeded({ group, highlighted }) {
  const end = Math.max(0, ...group.servers.map(({ last }) => last), ...highlighted);
  return new Set([0, end, ...highlighted.flatMap((index) => [index - 1, index])]).size - 1;
}

/** Scrolls to the most important index, if there is one, clear of the columns at both edges. */
function revealMainColumn() {
  const grid = element('log-grid');
  const column = grid.querySelector('thead .main');
  if (!(column instanceof HTMLElement)) return false;
  grid.scrollLeft = column.offsetLeft - (grid.clientWidth - column.offsetWidth) / 2;
  return true;
}

export function toggleExpandedLogs() {
  areLogsExpanded = !areLogsExpanded;
  setAria(element('expand-logs'), 'pressed', areLogsExpanded);
  drawNow();
  if (!revealMainColumn()) element('log-grid').scrollLeft = element('log-grid').scrollWidth;
}

/**
 * @param {Table & {columns: Indexes[]}} table
 * @param {number[]} suspects
 * @param {string | undefined} key
 * @param {(isWide: boolean) => number} charactersIn
 */
function logTable({ group, columns, highlighted, wrong, wide }, suspects, key, charactersIn) {
  const isSharded = mainRun.groups.length > 0;
  const { areLogsReadable } = mainRun.cluster;
  /** @param {Indexes} column */
  const isHighlighted = ({ first, last }) => first === last && highlighted.includes(first);
  /** @param {Indexes} column */
  const isBlamed = ({ first, last }) => first === last && wrong.includes(first);
  const padded = [...columns];
  while (areLogsReadable && padded.length < MIN_COLUMNS) {
    const index = (padded.at(-1)?.last ?? 0) + 1;
    padded.push({ first: index, last: index });
  }
  const headers = padded.map((column) =>
    html(
      'th',
      {
        scope: 'col',
        class: classes(
          isHighlighted(column) && 'highlighted',
          isHighlighted(column) && column.first === highlighted[0] && 'main',
          isHighlighted(column) && wide.includes(column.first) && 'wide',
          isBlamed(column) && 'wrong',
        ),
      },
      isHighlighted(column) && '▼ ',
      // A range of large indexes may break after its dash.
      indexRange(column.first, column.last).replace('–', '–\u200b'),
    ),
  );
  const rows = group.servers.map((server) => {
    const isSuspect = suspects.includes(server.number);
    // Of several indexes, a server is blamed only for those that it has.
    /** @param {Cell} cell */
    const isWrong = ({ column, kind }) =>
      isSuspect && column && isBlamed(column) && (kind !== 'none' || wrong.length === 1);
    const cells = logCells(server, padded).map((cell) => {
      const isWide = cell.column !== undefined && isHighlighted(cell.column);
      return logCell(server, cell, {
        isWrong: isWrong(cell),
        isWide,
        characters: charactersIn(isWide),
      });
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
          // The timeline has no diagram, so the fields must be reachable from here too.
          hasFields()
            ? html(
                'button',
                { 'data-server': server.number, 'aria-haspopup': 'dialog' },
                server.name,
              )
            : server.name,
          isSuspect && html('i', { title: 'involved in the failure' }, '!'),
        ),
        ' ',
        html('small', {}, roleName(server)),
      ),
      cells,
      !areLogsReadable && html('td', { class: 'unknown' }, 'unknown'),
      key !== undefined && valueCell(server, key),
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
        key !== undefined && valueHeader(key),
      ),
    ),
    html('tbody', {}, rows),
  );
}

/**
 * @param {Server} server
 * @param {Cell} cell
 * @param {CellLook} look
 */
function logCell(server, cell, look) {
  const { kind, span, last } = cell;
  const { isWrong } = look;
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
    const source = cell.isExact ? snapshotSource(server) : '';
    return html(
      'td',
      {
        class: classes('snapshot', span === 1 && 'single'),
        colspan: span,
        title: withoutEmpty([title, source]).join(', '),
      },
      html('b', {}, 'snapshot'),
      ' ',
      html('small', {}, cell.isExact ? `1–${last}` : '1–?', source && ', ' + source),
    );
  }
  return entryCell(server, cell, look);
}

/**
 * @param {Server} server
 * @param {EntriesCell} cell
 * @param {CellLook} look
 */
function entryCell(server, cell, { isWrong, isWide, characters }) {
  const { first, last, terms, isCommitted, column } = cell;
  const { commit } = server;
  const isWhole = first === column.first && last === column.last;
  const isSingle = first === last && isWhole;
  const isPartlyCommitted = !isCommitted && first <= commit;
  const requests = isSingle ? requestsIn(server, first, terms[0]) : [];
  let detail = isWhole ? `×${last - first + 1}` : indexRange(first, last);
  if (isSingle) detail = oneLine(commandAt(server, first, terms[0]));
  if (isPartlyCommitted) detail = `≤${commit}✓`;
  let brief = first === last ? abbreviated(detail, characters) : detail;
  if (requests[0]?.key && characters < 8) brief = requests[0].version ? 'Put' : 'Get';
  const isEarly = isWrong && isCommitted && isAtProblem() && mainRun.cluster.problem?.isEarlyCommit;
  const isFollowed = requests.some(({ operation }) => operation === followed);
  const request = requests.find(({ operation }) => operation === followed) ?? requests[0];
  const outcome = isEarly
    ? 'committed early'
    : request
      ? outcomeText(request, isCommitted, characters)
      : '';
  let state = isCommitted ? 'committed' : 'not known to be committed';
  if (isPartlyCommitted) state = `committed through ${commit}`;
  const isOneOperation = (isFollowed || requests.length === 1) && request.operation >= 0;
  return html(
    'td',
    {
      class: classes(
        'entry',
        cellColor(cell),
        isCommitted && 'committed',
        isPartlyCommitted && 'partly',
        first < last && 'range',
        isWrong && 'wrong',
        isWide && 'wide',
        isFollowed && 'followed',
        outcome !== '' && 'with-outcome',
      ),
      title:
        `index ${indexRange(first, last)}, term ${termsText(terms)}, ${state}: ${detail} ${outcome}`.trim(),
      'data-operation': isOneOperation && request.operation,
      'data-entry': isOneOperation && request.position,
      'data-holder': isOneOperation && server.number,
      'aria-current':
        selected?.entry?.server === server.number &&
        selected.entry.position === request?.position &&
        'true',
    },
    html('b', {}, termsText(terms)),
    ' ',
    // The whole command stays in the table, so that it can be read aloud and searched.
    brief === detail
      ? html('small', {}, detail)
      : html('small', { 'data-brief': brief }, html('span', { class: 'spoken' }, detail)),
    (isCommitted || isPartlyCommitted) && html('span', { class: 'spoken' }, ', ' + state),
    outcome !== '' && [' ', html('small', { class: 'outcome' }, outcome)],
  );
}

/**
 * A Put's version, and what a committed request returns: "v8 → ErrVersion", or "→ v9" for a Get.
 *
 * @param {Entry} request
 * @param {boolean} isCommitted
 * @param {number} characters
 */
export function outcomeText(
  { key, version, result, readVersion: read, newVersion },
  isCommitted,
  characters,
) {
  const isError = key !== '' && result !== undefined && !read && !newVersion;
  const isNarrow = characters < (isError ? 12 : 6);
  if (key === '')
    return isCommitted && newVersion !== undefined
      ? `${isNarrow ? '' : 'count '}${newVersion}`
      : '';
  const returned = isCommitted && result !== undefined ? `→ ${read ? 'v' + read : result}` : '';
  if (isNarrow && returned !== '' && !read) {
    return `${version === undefined ? '' : 'v' + version}${isError ? '✗' : '✓'}`;
  }
  return withoutEmpty([version === undefined ? '' : 'v' + version, returned]).join(' ');
}
