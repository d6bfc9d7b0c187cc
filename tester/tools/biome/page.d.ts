// The types that the pages' modules share. Those of the data from Java are in records.d.ts.

// ---- Short names for the records, and what the page adds to them once it has loaded a run

type Party = Caller;
type Operation = PageData.Operation;
type Entry = ServiceData.Entry;

interface PageData {
  code?: CodeTrace;
}

declare namespace PageData {
  interface Operation {
    lane: Lane;
    row: number;
    /** The call without a key that this one is part of. */
    outer?: number;
  }

  interface Messages {
    endsMicros: number[];
    latestMicros: Float64Array;
    /** By party. */
    lane: Lane[];
  }
}

declare namespace ClusterData {
  interface Commands {
    byPosition?: Map<string, string>;
  }
}

declare namespace ServiceData {
  interface Entry {
    position: number;
  }
}

// ---- lib

/** Whatever is false, null or undefined is left out. */
type Child = Node | string | number | false | null | undefined | Child[];
type Attributes = Record<string, string | number | false | null | undefined>;
/** Pairs of name and value. */
type Facts = string[][];

/** By key, what it does. */
type Keys = Record<string, (() => unknown) | undefined>;

// ---- data

type Span = { fromMicros: number; toMicros: number };
type OpenSpan = { fromMicros: number; toMicros?: number };
type Timed = { atMicros: number };
type Change = Timed & { event: number };

/** A range of log indexes. */
type Indexes = { first: number; last: number };
type LogRun = Indexes & { term: number };

/** A server at one moment; see data/moment.js. */
interface Server extends Omit<ClusterData.State, 'log'> {
  number: number;
  name: string;
  hasLog: boolean;
  hasStarted: boolean;
  isPaused: boolean;
  log: LogRun[];
  base: number;
  last: number;
}

type Group = { number: number; sides: number[][]; servers: Server[] };
type Call = Operation & { index: number; isPending: boolean; isBlamed?: boolean };
type Client = { number: number; name: string; call?: Call; reach?: number[] };
type Shard = ShardOwners.Phase & { number: number };

/** See data/log-columns.js. */
type Cell = EntriesCell | OtherCell<'snapshot'> | OtherCell<'none'>;
type OtherCell<Kind> = Indexes & { kind: Kind; span: number; column?: Indexes; isExact?: boolean };
type EntriesCell = Indexes & { kind: 'entries'; span: number; column: Indexes; terms: number[]; isCommitted: boolean };

/** See data/flights.js. */
interface Flight {
  index: number;
  from: Party;
  to: Party;
  startMicros: number;
  endMicros: number;
  isReply: boolean;
  isLost: boolean;
}

type MovingFlight = Flight & { progress: number };

/** See attemptsOf in data/service.js. */
interface Attempt extends Omit<Partial<ServiceData.Attempt>, 'entries'>, Timed {
  message: number;
  server: number;
  number?: number;
  isSubmit: boolean;
  hasTooManyEntries: boolean;
  entries: Entry[];
}

/** See data/steps.js. */
type Step = ClusterData.Step & { scene?: Partial<Scene> & { caption: string }; isQuestion?: boolean; isAnswer?: boolean };
type Scene = ScriptOutline.Scene & { first: number; last: number };

/** The whole of a call, or one iteration of a loop in it; see data/lines.js. */
interface Scope {
  loop?: number;
  isWhole: boolean;
  number?: number;
  count?: number;
  others?: number[];
  previous?: number;
  next?: number;
}

/** See linesAround in data/lines.js. */
interface LineState {
  site: number;
  steps: number[];
  jump?: number;
  condition?: number;
  anotherIteration?: number;
  isWhole: boolean;
  isInLoop: boolean;
  loops: Scope[];
}

/** Where and when the lines of code that a text names have run. */
type TextOrigin = Timed & { server: number };

// ---- The timeline

type Point = { x: number; y: number };
type Box = { x1: number; y1: number; x2: number; y2: number };
/** One arrow of a message. */
type Leg = Box & { end: 'arrow' | 'cross' | 'open'; isReply?: boolean };
type Label = { one: Item; text: string; frame: Box; place: Box; ground: string; ink: string };

type Lasting<T = Timed> = T & { toMicros: number };
type GroupPhase = Timed & { leader: number | null; term: number; running: number; size: number };

interface PlainLane<Kind> {
  kind: Kind;
  number: number;
  name: string;
  operations: number[];
  latestMicros: Float64Array;
  rows: number;
  marks: number[];
  y: number;
  height: number;
}

interface ServerLane extends PlainLane<'server'> {
  phases: Lasting<PageData.Phase>[];
  progress: Lasting<Timed & { commit: number | string; applied: number | string }>[];
}

interface ShardLane extends PlainLane<'shard'> {
  phases: Lasting<ShardOwners.Phase>[];
  steps: Lasting<ShardOwners.ConfirmedStep>[];
}

interface GroupLane extends PlainLane<'group'> {
  phases: Lasting<GroupPhase>[];
  lives: OpenSpan[];
}

type PhasedLane = ServerLane | ShardLane | GroupLane;
type Lane = PhasedLane | PlainLane<'test'> | PlainLane<'client'>;
type LaneOf<Kind> = Extract<Lane, { kind: Kind }>;

/** See newPane in state/panes.js. */
interface Pane {
  data: PageData;
  lanes: Lane[];
  drawn: Drawn;
  top: number;
  height: number;
  focused: Set<number>;
  waiting: Set<number>;
  focusedMessages: Set<number>;
  involvedClients: Set<number>;
  callers: Set<number>;
  errorMarks: number[];
  eventMicros: Map<number, number[]>;
  shardMoves: Set<number>;
  errors: Item[];
}

/** See nothingDrawn in state/pane.js. */
interface Drawn {
  boxes: (Item & Box & Partial<Timed>)[];
  segments: (Leg & { index: number })[];
  operations: number;
  marks: number;
  marksLeftOut: number;
  messages: number;
  lost: number;
  every: number;
  bars: number;
  focusedMessages: number;
  followedMessages: number;
  labels: string[];
  said: string[];
  texts: (Box & { text?: string })[];
  taken: Box[];
  phases: string[];
}

type Paint = CanvasRenderingContext2D['fillStyle'];
type PenPath = Pick<Path2D, 'moveTo' | 'lineTo' | 'closePath'>;

/** What a canvas and the SVG export can both do; see views/timeline/paint.js. */
interface Pen
  extends PenPath,
    Pick<CanvasRenderingContext2D, 'fillStyle' | 'strokeStyle' | 'lineWidth' | 'globalAlpha' | 'font' | 'textBaseline'>,
    Pick<CanvasRenderingContext2D, 'beginPath' | 'fillRect' | 'strokeRect' | 'fillText' | 'measureText'> {
  setLineDash(dash: number[]): void;
  newPath(): PenPath;
  fill(path: PenPath): void;
  stroke(path?: PenPath): void;
  hatching(name: string, gap: number): Paint;
  openPane(top: number, width: number, height: number): void;
  closePane(): void;
}

// ---- The cluster diagram

type Rectangle = Point & { width: number; height: number };
type Circle = Point & { r: number; angle?: number };
/** By a party's name. */
type Circles = Map<string, Circle>;

// ---- The playground's hooks; see state/mode.js

type Action = { label: string; title?: string; note?: string; isDisabled?: boolean; run?: () => unknown };

interface PlaygroundHooks {
  server(server: Server): Action[];
  message(index: number, isReply: boolean): Action[];
  client(client: Client): Action[];
  changed(): void;
  advance(): Promise<boolean>;
  name(): string;
}

// ---- state

type ItemType = 'operation' | 'message' | 'mark' | 'check' | 'band' | 'role' | 'shard' | 'group';

/** See TYPES in state/items.js. */
interface ItemKind {
  span(one: Item): Span;
  lane(one: Item): Lane;
  title(one: Item): string;
  facts(one: Item): Facts;
  texts(one: Item): Facts;
  neighbors(one: Item): Item[];
  origin?(one: Item): TextOrigin;
}

/** Something that can be selected; see state/items.js. A phase's index is relative to its `server`. */
type Item = {
  type: ItemType;
  index: number;
  server: number | null;
  isInPassingRun?: boolean;
  /** Narrows an operation down to one of the service's entries, in one server's log or else -1. */
  entry?: { position: number; server: number };
};

/** Where the user is; see state/place.js. */
interface Place {
  view: string;
  cursor: Moment;
  selected: Item | null;
  /** The execution that a link or a step in the Code view has led to. */
  code?: CodePlace;
  /** What the timeline shows, and whether it has the passing run beside this one. */
  range: Span;
  isBeside: boolean;
}

/**
 * A step, and what the user asked to get there: where a `value` came from, how the `field` of a value
 * changed, why the site that is `absent` has not run, or why a line was `skipped` in the call of the
 * step `within`. A `note` is the key of another explanation. `expanded` is a value whose elements are
 * shown, and `isEntry` stands for the method's parameters.
 */
type CodePlace = { step: number; value?: number; field?: number; absent?: number; skipped?: number; within?: number; expanded?: number; isEntry?: boolean; note?: string };

/** The syntax highlighter, which PageWriter.java puts before the page's own script. */
declare const Prism: { tokenize(text: string, grammar: object): Token[]; languages: { java: object } };
type Token = string | { content: Token | Token[]; type?: string; alias?: string };

/** A point in a run. If it is at a step, `step` is that step's position. */
type Moment = { micros: number; event: number; step?: number };

/** The elements that are more than an HTMLElement, by ID. */
type ElementById<Id> = Id extends 'lanes' | 'overview'
  ? HTMLCanvasElement
  : Id extends 'help' | 'code-help' | 'report' | 'as-script' | 'syntax'
    ? HTMLDialogElement
    : Id extends 'find' | 'key' | 'scrubber' | 'name' | 'request-key' | 'lock'
      ? HTMLInputElement
      : Id extends 'speed' | 'value-key' | 'code-methods' | 'scripts' | 'count' | 'client' | 'group'
        ? HTMLSelectElement
        : Id extends 'script'
          ? HTMLTextAreaElement
          : Id extends 'forms'
            ? HTMLTableSectionElement
            : Id extends 'filters'
              ? HTMLDetailsElement
              : HTMLElement;

type FindElement = <Id extends string>(id: Id) => ElementById<Id>;

/** The viewer, as the playground and the tests see it. */
declare var page: typeof import('../../explain/src/main/resources/labkit/viewer/page/main.js').viewer;

/** What a timeline's code file defines; see PageWriter.java. */
declare var timelineCode: { id: string; data: string } | undefined;

/** The playground, as the tests see it. */
declare var play: object;

type OpenFile = { name: string; revision: string; text: string };

/** A file has its `file`, and a draft its `opening`. */
type MenuEntry = { value: string; label: string; text: string; file?: OpenFile | null; opening?: number };

/** By path, what the playground's server replies. */
interface Replies {
  changes: PlaygroundServer.Versions;
  drafts: Drafts.Draft[];
  lesson: ScriptFolder.Catalog;
  run: PlaygroundServer.RunReply & { data: PageData | null };
  save: ScriptFolder.SaveResult;
}

interface Uint8ArrayConstructor {
  fromBase64?(text: string): Uint8Array<ArrayBuffer>;
}
