// The types that tsc checks the pages against. The data mirrors the records in PageData.java,
// ClusterData.java, ServiceData.java, FieldData.java and CodeTrace.java, which explain each field.
// A null field is left out.

interface RunData {
  run: { test: string; seed: string; isSimulated: boolean; replay: string; asScript?: ReproScript };
  verdict: {
    result: 'PASSED' | 'FAILED' | 'INTERRUPTED' | 'UNDECIDED' | 'SKIPPED';
    sentence: string;
    lines: { role: string; indent: number; text: string; source?: string }[];
    found: string[];
    failedLine: number;
  };
  focus: {
    fromMicros: number;
    toMicros: number;
    operations: number[];
    waiting: number[];
    key: string;
    messages: number[];
    labels: string[];
    isAboutRpcs: boolean;
  };
  endMicros: number;
  servers: { number: number; roles: Phase[] }[];
  groups: { number: number; fromMicros: number; toMicros?: number }[];
  shards: { number: number; phases: ShardPhase[]; steps: { atMicros: number; what: string }[] }[];
  shardsOfKeys: Record<string, number>;
  clients: number[];
  operations: Operation[];
  marks: Mark[];
  recorded: { fields: RecordedField[]; stoppedMicros?: number; notes: string[] };
  code?: CodeTrace;
  messages: Messages;
  bands: { fromMicros: number; toMicros?: number; kind: string; text: string }[];
  checks: { atMicros: number; text: string; result: 'NONE' | 'OK' | 'FAILED'; more?: string }[];
  cluster: ClusterData;
  service: ServiceData;
  notes: string[];
  beside?: { label: string; difference: Difference; run: RunData };
}

type ReproScript = { text: string; run: string; play: string };
type Role = 'LEADER' | 'CANDIDATE' | 'FOLLOWER' | 'RUNNING' | 'DOWN';
type Phase = { atMicros: number; role: Role; term: number; isCutOff: boolean };
type ShardPhase = { atMicros: number; serving: number[]; frozen: number[]; missing?: string };
type Difference = { atMicros: number; here: string; there: string };
type Party = { kind: 'SERVER' | 'CLIENT'; number: number };

interface Operation {
  client: number;
  fromMicros: number;
  toMicros?: number;
  fromEvent: number;
  toEvent: number;
  submittedTo?: number;
  isPut: boolean;
  key: string;
  what: string;
  alias?: string;
  request?: string;
  answer: string;
  result: 'DONE' | 'REFUSED' | 'MAYBE' | 'PENDING';
  // The page adds these.
  lane?: any;
  row?: number;
  outer?: number;
}

interface Mark {
  atMicros: number;
  server: number;
  kind: string;
  text: string;
  code: string;
  more?: string;
  shard?: number;
}

interface Messages {
  id: number[];
  kinds: { method: string; name: string; what: string }[];
  parties: Party[];
  kind: number[];
  from: number[];
  to: number[];
  sentMicros: number[];
  deliveredMicros: number[];
  answeredMicros: number[];
  arrivedMicros: number[];
  lostMicros: number[];
  operation: number[];
  shard: number[];
  empty: number[];
  agreed: number[];
  code: string[];
  what: string[];
  outcome: string[];
  request: string[];
  reply: string[];
  // The page adds these.
  endsMicros?: number[];
  latestMicros?: Float64Array;
  lane?: any[];
}

type Change = { event: number; atMicros: number };

interface ServerState extends Change {
  role: Role;
  term: number;
  vote: number;
  snapshot: number;
  log: number;
  commit: number;
  applied: number;
  match?: Record<string, number>;
}

interface ClusterData {
  servers: { number: number; hasLog: boolean; states: ServerState[] }[];
  logs: Record<number, [first: number, last: number, term: number, previous: number]>;
  commands: {
    group: number;
    event: number;
    entries: { index: number; term: number; text: string }[];
    byPosition?: Map<string, string>; // the page adds this
  }[];
  partitions: (Change & { group: number; sides: number[][] })[];
  reaches: (Change & { client: number; servers?: number[] })[];
  steps: (Change & {
    startMicros: number;
    line: number;
    text: string;
    isSetting: boolean;
    paused: number[];
  })[];
  script?: { question: string; scenes: { line: number; caption: string }[]; answer: string };
  problem?: Change & {
    label: string;
    headline: string;
    evidence: string[];
    servers: number[];
    indexes: number[];
    shard: number;
    isEarlyCommit: boolean;
    isFailure: boolean;
  };
  areLogsReadable: boolean;
}

interface ServiceData {
  entries: ServiceEntry[];
  knownThrough: number;
  attempts: ServiceAttempt[];
  restores: Restore[];
  executions: { atMicros: number; server: number; index: number }[];
  findings: Finding[];
  guilty: number;
  proof: string[];
}

interface ServiceEntry {
  group: number;
  index: number;
  term: number;
  label: string;
  key: string;
  version?: string;
  result?: string;
  readVersion?: number;
  newVersion?: number;
  value?: string;
  seenMicros: number;
  settledMicros: number;
  isCommitted: boolean;
  operation: number;
  // The page adds this.
  position?: number;
}

interface ServiceAttempt {
  operation: number;
  message: number;
  server: number;
  deliveredMicros: number;
  isCopy: boolean;
  entries: number[];
  isMatched: boolean;
  isWrong: boolean;
}

type Restore = {
  atMicros: number;
  server: number;
  index: number;
  sender: number;
};

interface Finding {
  operation: number;
  server: number;
  reply: string;
  sentences: string[];
  indexes: number[];
  restore?: Restore;
}

interface RecordedField {
  server?: number;
  type: string;
  object: string;
  name: string;
  end?: { event: number; atMicros: number };
  values: { event: number; atMicros: number; text: string; change: string; origin: string }[];
}

interface CodeTrace {
  files: { name: string; text: string }[];
  methods: { name: string; file: number; isLambda: boolean }[];
  sites: { method: number; line: number; loopEnd: number; guards: { from: number; to: number }[]; isEmpty: boolean; isSilent: boolean; callees: number[]; enders?: number[]; lastRuns: { server: number; step: number; micros: number }[] }[];
  fields: string[];
  calls: { server: number; client: number; incarnation: number; thread: number; caller: number; length: number; hasReturned: boolean; self: number }[];
  steps: { site: number; call: number; position: number; micros: number; exit: number }[];
  values: CodeValue[];
  starts: { reason: string; step: number; remark: string; wrong: number }[];
  rpcs: { id: number; sender: number; handler: number }[];
  states: { type: string; shape: string; parts: { key: any; text: string; state: number; writer: number; from: number; until: number }[] }[];
  waiting: number[];
  lockWaits: { step: number; holder: string; taken: number; position: number }[];
  startMicros: number;
  endMicros: number;
  isSameRun: boolean;
}

interface CodeValue {
  step: number;
  role: 'ARGUMENT' | 'READ' | 'WRITE' | 'RESULT' | 'LINK';
  name: string;
  text: string;
  origin: string;
  from: number;
  producer: number;
  route: string;
  change: number;
  state: number;
  access?: { field: number; owner: number; changes: number; isChange: boolean; guards: number[] };
}

/** Something that can be selected; see state/items.js. A phase's index is relative to its `server`. */
type Item = {
  type: string;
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
  range: { fromMicros: number; toMicros: number };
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
declare const Prism: { tokenize(text: string, grammar: object): unknown[]; languages: { java: object } };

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

interface Uint8ArrayConstructor {
  fromBase64?(text: string): Uint8Array<ArrayBuffer>;
}
