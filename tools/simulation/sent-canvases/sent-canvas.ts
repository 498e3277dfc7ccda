// Generates canvases in the JSON form in which a Celery client sends them, together with the arguments that each task
// must get and the value that the canvas must return.
import type { SeededRandom } from '../kernel/seeded-random.ts';
import { canary } from '../canvas/random-canvas.ts';

/** One call. Its task has a name that is unique in the world, and returns that name with its arguments. */
export interface SentTask {
  readonly task: string;
  /** The `task_id` that the client chose. */
  readonly id: string | undefined;
  /** The arguments that it must get, as JSON texts: the previous result, and its own argument. */
  readonly args: readonly string[];
  readonly countdownSeconds: number | undefined;
  /** The tasks that must have ended before it is sent. */
  readonly needs: readonly string[];
  /** How often it raises Celery's Retry. */
  readonly retries: number;
  /** Set for a handler of the task in `needs`. An errback is immutable, so it gets no result. */
  readonly handler?: HandlerKind;
}

/** A canvas as a Celery client serializes it, with its expected value. */
export interface SentCanvas {
  readonly text: string;
  readonly value: string;
  readonly tasks: readonly SentTask[];
}

export interface SentCanvasOptions {
  /** The prefix of each task's name. */
  readonly name: string;
  readonly hasClientTaskIds: boolean;
  /** Whether it ends with a task that waits for days, so that only a cancel ends it. */
  readonly isEndless: boolean;
  /** Whether it is a group or a chord of many tasks. */
  readonly isWide: boolean;
  /** The probability that a task raises Celery's Retry. */
  readonly retries: number;
  /** The probability that a task has a callback, and separately that it has an errback. */
  readonly handlers: number;
}

export interface CanvasPart extends Pick<SentCanvas, 'text' | 'value'> {
  /** The tasks with which it ends. */
  readonly last: readonly string[];
}

export type HandlerKind = 'link' | 'link_error';

/** JSON values that parsing and serializing again would change. */
const values = ['1.0', '12345678901234567890', '{"b":1,"a":2}', `"${canary}-arg"`];

export function valueOf({ task, args }: Pick<SentTask, 'task' | 'args'>): string {
  return `[${[`"${task}"`, ...args].join(',')}]`;
}

export function drawUuid(chance: SeededRandom): string {
  const hex = (digits: number): string =>
    Array.from({ length: digits }, () => chance.between(0, 15).toString(16)).join('');
  return `${hex(8)}-${hex(4)}-4${hex(3)}-8${hex(3)}-${hex(12)}`;
}

/** Generates chains, groups and chords, only in shapes for which Celery and Arpeggio give the same value. */
export function drawSentCanvas(chance: SeededRandom, options: SentCanvasOptions): SentCanvas {
  const generator = new SentCanvasGenerator(chance, options);
  const { text, value } = generator.root();
  return { text, value, tasks: generator.tasks };
}

class SentCanvasGenerator {
  readonly tasks: SentTask[] = [];
  readonly #chance: SeededRandom;
  readonly #options: SentCanvasOptions;

  constructor(chance: SeededRandom, options: SentCanvasOptions) {
    this.#chance = chance;
    this.#options = options;
  }

  root(): CanvasPart {
    const { isEndless, isWide } = this.#options;
    const kind = isEndless
      ? 'chain'
      : this.#chance.pickWeighted(
          isWide ? { task: 0, chain: 0, group: 1, chord: 2 } : { task: 1, chain: 5, group: 1, chord: 2 },
        );
    if (kind === 'task') return this.#task(undefined);
    if (kind === 'chord') return this.#chord(undefined);
    if (kind === 'chain') return this.#chain();
    return groupOf(this.#members(undefined));
  }

  #chain(): CanvasPart {
    const parts = [this.#task(undefined)];
    const last = (): CanvasPart => parts.at(-1)!;
    for (let left = this.#chance.between(1, 2); left > 0; left -= 1)
      parts.push(this.#chance.happens(0.25) ? this.#chord(last()) : this.#task(last()));
    if (this.#options.isEndless) parts.push(this.#task(last(), 3 * 86_400));
    return chainOf(parts);
  }

  #chord(input: CanvasPart | undefined): CanvasPart {
    const header = this.#members(input);
    return chordOf(header, this.#task(header));
  }

  #members(input: CanvasPart | undefined): CanvasPart {
    const length = this.#options.isWide ? this.#chance.between(7, 10) : this.#chance.between(2, 3);
    return listOf(Array.from({ length }, () => this.#task(input)));
  }

  #task(input: CanvasPart | undefined, waitSeconds?: number): CanvasPart {
    const chance = this.#chance;
    const own = chance.pick(values);
    const task = `${this.#options.name}.t${this.tasks.length}`;
    const id = this.#options.hasClientTaskIds ? drawUuid(chance) : undefined;
    const countdownSeconds = waitSeconds ?? (chance.happens(0.1) ? 2 : undefined);
    const retries = this.#options.retries > 0 && chance.happens(this.#options.retries) ? chance.between(1, 2) : 0;
    const args = input === undefined ? [own] : [input.value, own];
    const drawn = { task, id, args, countdownSeconds, needs: input?.last ?? [], retries };
    const kinds = (['link', 'link_error'] as const).filter(() => chance.happens(this.#options.handlers));
    return addTask(this.tasks, drawn, kinds);
  }
}

/** Adds a call and its handlers to `tasks`. Its own argument is its last one. */
export function addTask(tasks: SentTask[], call: SentTask, handlers: readonly HandlerKind[] = []): CanvasPart {
  const { task, id, args, countdownSeconds } = call;
  const isImmutable = call.handler === 'link_error';
  tasks.push(call);
  const lists = handlers.map((handler) => {
    const own = { task: `${task}.${handler}`, args: handler === 'link' ? [valueOf(call), '2'] : ['3'], needs: [task] };
    const { text } = addTask(tasks, { ...own, handler, id: undefined, countdownSeconds: undefined, retries: 0 });
    return [handler, [JSON.parse(text) as unknown]] as const;
  });
  const options = JSON.stringify({ task_id: id, countdown: countdownSeconds, ...Object.fromEntries(lists) });
  const text = `{"task":"${task}","args":[${args.at(-1)}],"kwargs":{},"options":${options},"subtask_type":null,"immutable":${isImmutable}}`;
  return { text, value: valueOf(call), last: [task] };
}

export function chainOf(parts: readonly CanvasPart[]): CanvasPart {
  return { ...parts.at(-1)!, text: signature('celery.chain', 'chain', `{"tasks":${listOf(parts).text}}`) };
}

export function groupOf(members: CanvasPart): CanvasPart {
  return { ...members, text: signature('celery.group', 'group', `{"tasks":${members.text}}`) };
}

export function chordOf(header: CanvasPart, body: CanvasPart): CanvasPart {
  const kwargs = `{"kwargs":{},"header":${header.text},"body":${body.text}}`;
  return { ...body, text: signature('celery.chord', 'chord', kwargs) };
}

function signature(task: string, type: string, kwargs: string): string {
  return `{"task":"${task}","args":[],"kwargs":${kwargs},"options":{},"subtask_type":"${type}","immutable":false}`;
}

export function listOf(parts: readonly CanvasPart[]): CanvasPart {
  return {
    text: `[${parts.map(({ text }) => text).join(',')}]`,
    value: `[${parts.map(({ value }) => value).join(',')}]`,
    last: parts.flatMap(({ last }) => last),
  };
}
