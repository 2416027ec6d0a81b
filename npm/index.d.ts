/**
 * Defines the <etcd-scope> element. It does nothing on a server.
 * @param site where the files written by etcdscope-copy are published, such as "/etcdscope/"
 */
export function define(site: string | URL): Promise<void>;

/** The attributes of etcd-run.js, without "data-etcd-". */
export interface RunSettings {
  /** A CSS selector. Other blocks get no Run. */
  blocks?: string;
  /** The cluster's settings, such as "members=5 version=3.6". */
  config?: string;
  /** Hidden commands that run first, one to a line. */
  setup?: string;
  /** The panel's first view, such as "keys". */
  view?: string;
  theme?: 'light' | 'dark';
  /** The words for Run, Edit and Loading…, with commas between them. */
  labels?: string;
}

/**
 * Adds Run to the etcd commands in the code blocks of this page, and of those that follow it without a reload. It does
 * nothing on a server.
 * @param site where the files written by etcdscope-copy are published, such as "/etcdscope/"
 */
export function addRunButtons(site: string | URL, settings?: RunSettings): Promise<void>;

/** All times are simulated milliseconds. */
export interface State {
  at: number;
  end: number;
  playing: boolean;
  /** The leader's name, or "" if there is none. */
  leader: string;
  summary: string;
  members: { name: string; up: boolean; role: string; term: number; commit: number; revision: number }[];
  marks: { at: number; text: string }[];
  selected: string;
  link: string;
  /** Whether the run replays differently from when it was recorded. */
  differs: boolean;
}

/** Something that happened in the cluster. `number` is a term or a revision, depending on the event. */
export interface ClusterEvent {
  kind: string;
  at: number;
  where: string;
  number: number;
  text: string;
}

export interface EtcdScopeEventMap {
  'etcdscope:ready': CustomEvent<{ version: number }>;
  'etcdscope:elected': CustomEvent<ClusterEvent>;
  'etcdscope:committed': CustomEvent<ClusterEvent>;
  'etcdscope:watched': CustomEvent<ClusterEvent>;
  'etcdscope:compacted': CustomEvent<ClusterEvent>;
  'etcdscope:started': CustomEvent<ClusterEvent>;
  'etcdscope:crashed': CustomEvent<ClusterEvent>;
  'etcdscope:violation': CustomEvent<ClusterEvent>;
  'etcdscope:goal': CustomEvent<ClusterEvent>;
  'etcdscope:play': CustomEvent<{ at: number }>;
  'etcdscope:pause': CustomEvent<{ at: number }>;
  'etcdscope:time': CustomEvent<{ at: number }>;
  'etcdscope:ended': CustomEvent<{ at: number }>;
  'etcdscope:select': CustomEvent<{ at: number; text: string }>;
  'etcdscope:linkchange': CustomEvent<{ at: number; text: string }>;
  'etcdscope:error': CustomEvent<{ text: string; line?: number }>;
  'etcdscope:differs': CustomEvent<ClusterEvent>;
  'etcdscope:resize': CustomEvent<{ height: number }>;
}

/** The <etcd-scope> element. A figure's methods work at any time, the simulator's after etcdscope:ready. */
export interface EtcdScopeElement extends HTMLElement {
  // Each attribute is also a property. These are the ones that scripts set most.
  view: string | null;
  controls: string | null;
  script: string | null;
  run: string | null;
  previews: string | null;
  autoplay: boolean;
  clicker: boolean;

  play(): Promise<null>;
  pause(): Promise<null>;
  step(events?: number): Promise<null>;
  /** Takes milliseconds, or a value such as "1.2s", "step:42" or "mark:split". */
  seek(to: number | string): Promise<null>;
  speed(simulatedSecondsPerSecond: number | 'adaptive'): Promise<null>;
  reset(seed?: number | string): Promise<null>;
  /**
   * Plays out a command such as "put color red", and resolves to what it printed.
   * With `wait: false` it only gives the command: no time passes, and the result is "".
   */
  do(command: string, options?: { wait?: boolean }): Promise<string>;
  /** Opens the fragment of a link, starting with "#". */
  open(run: string): Promise<null>;
  getState(): Promise<State>;
  getLink(): Promise<string>;
  /** Resolves to the run's trace as JSON lines. */
  getTrace(): Promise<string>;
  exportImage(kind?: 'svg' | 'png'): Promise<Blob>;
  setLang(language: 'en' | 'vi'): Promise<null>;
  setTheme(theme: 'auto' | 'light' | 'dark' | 'projector'): Promise<null>;
  /** Takes panel names separated by spaces, such as "log keys". */
  setPanels(panels: string): Promise<null>;
}

declare global {
  interface HTMLElementTagNameMap {
    'etcd-scope': EtcdScopeElement;
  }
  // The events bubble, so any element or the document can listen for them.
  interface GlobalEventHandlersEventMap extends EtcdScopeEventMap {}
}
