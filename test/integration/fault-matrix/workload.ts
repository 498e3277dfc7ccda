// Sends the tasks of one worker of the fault matrix, and collects what became of them. Each task is sent once, so every
// repetition is the worker's or the broker's.
import { randomUUID } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { emptyEmbed } from '#core/celery/embed.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { stepIdHeader } from '#core/celery/headers/step-id-header.ts';
import { keyHeader, type TaskMessageDraft } from '#core/celery/task-message.ts';
import { encodedIdOf, type RecordMeta } from '#core/runs/worker-driven/run-record.ts';
import { canvasHeader, preparedOption } from '#core/runs/worker-driven/step-claim.ts';
import { newCanvasRunUid } from '#operator/canvas-runs/canvas-run-uid.ts';
import type { TaskRecord } from './judge.ts';

export const QUEUE = 'celery';
/** The second queue of a pool on a RabbitMQ cluster. It is a classic queue on the node that goes away. */
export const AWAY_QUEUE = 'reports';

/** How long a short task takes, until its gate opens. */
export const TASK_SECONDS = 2;
const COUNTDOWN_MS = 5_000;

/** `Chain` is Celery's own, and `Run` is the same chain as a worker-driven run. */
type Shape = 'Plain' | 'Chain' | 'Run' | 'Countdown' | 'Long';

export type Mix = 'All' | 'WithRuns' | 'IgnoredResults';

/** The tasks that a workload repeats. */
const mixes: Readonly<Record<Mix, readonly Shape[]>> = {
  All: ['Plain', 'Chain', 'Plain', 'Plain', 'Countdown', 'Plain'],
  WithRuns: ['Plain', 'Run', 'Plain', 'Chain', 'Countdown', 'Run'],
  IgnoredResults: ['Plain'],
};

export interface WorkloadOptions {
  readonly folder: string;
  readonly task: 'work' | 'work_async';
  readonly mix: Mix;
  /** Resolves to whether the broker has confirmed the messages. */
  readonly publish: (messages: readonly string[], queue: string) => Promise<boolean>;
  /** Adds the record of a run. Absent for the control, which gets a `Chain` instead. */
  readonly addRecord: ((meta: RecordMeta) => Promise<void>) | undefined;
  /** Resolves to the stored results of these tasks. */
  readonly readResults: (ids: readonly string[]) => Promise<readonly (string | null)[]>;
}

type Sent = Pick<TaskRecord, 'id' | 'kind' | 'sentAtMs'> & { isAccepted: boolean };

export class Workload {
  readonly #options: WorkloadOptions;
  readonly #sent: Sent[] = [];
  readonly #storedAtMs = new Map<string, number>();
  readonly #ignoresResults: boolean;
  #mixed = 0;

  constructor(options: WorkloadOptions) {
    this.#options = options;
    this.#ignoresResults = options.mix === 'IgnoredResults';
    writeFileSync(join(options.folder, 'ledger'), '');
  }

  /** Sends the next tasks of the mix. */
  sendMix(count: number): Promise<void> {
    const shapes = mixes[this.#options.mix];
    const next = (): Shape => shapes[this.#mixed++ % shapes.length] ?? 'Plain';
    return this.send(Array.from({ length: count }, next));
  }

  async send(shapes: readonly Shape[], seconds = TASK_SECONDS, queue = QUEUE): Promise<void> {
    const before = this.#sent.length;
    const messages = Promise.all(shapes.map((shape) => this.#addMessage(shape, seconds, queue)));
    const added = this.#sent.slice(before);
    const isAccepted = await messages.then((texts) => this.#options.publish(texts, queue)).catch(() => false);
    for (const each of added) each.isAccepted = isAccepted;
  }

  /** Lets the short tasks, or the long one, end at once from now on. */
  openGate(gate: 'short' | 'long'): void {
    writeFileSync(join(this.#options.folder, gate), '');
  }

  /** Checks which results exist. One that a fail-over has removed counts as missing again. */
  async pollResults(): Promise<void> {
    if (this.#ignoresResults) return;
    const ids = this.#sent.map(({ id }) => id);
    const results = await this.#options.readResults(ids);
    for (const [at, id] of ids.entries()) {
      const stored = JSON.parse(results[at] ?? '{}') as { status?: string; result?: unknown };
      if (stored.status !== 'SUCCESS' || stored.result !== id) this.#storedAtMs.delete(id);
      else if (!this.#storedAtMs.has(id)) this.#storedAtMs.set(id, Date.now());
    }
  }

  records(): readonly TaskRecord[] {
    const lines = readFileSync(join(this.#options.folder, 'ledger'), 'utf8').split('\n');
    const byEvent = Map.groupBy(lines, (line) => line.slice(0, line.lastIndexOf(' ')));
    const timesOf = (event: string): number[] => byEvent.get(event)?.map((line) => Number(line.split(' ')[2])) ?? [];
    return this.#sent.map((sent) => {
      const startsMs = timesOf(`start ${sent.id}`);
      const endsMs = timesOf(`end ${sent.id}`);
      const doneAtMs = this.#ignoresResults ? endsMs[0] : this.#storedAtMs.get(sent.id);
      return { ...sent, startsMs, endsMs, doneAtMs };
    });
  }

  async #addMessage(shape: Shape, seconds: number, queue: string): Promise<string> {
    const { task, addRecord } = this.#options;
    const id = `${shape.toLowerCase()}-${this.#sent.length}`;
    const sentAtMs = Date.now();
    const isChain = shape === 'Chain' || shape === 'Run';
    this.#sent.push({ id, kind: isChain ? 'Plain' : shape, sentAtMs, isAccepted: false });
    const args = shape === 'Long' ? [id, 3_600, 'long'] : [id, seconds, 'short'];
    const argsText = JSON.stringify(args) as JsonText;
    const kwargsText = '{}' as JsonText;
    const draft: TaskMessageDraft = { id, task, argsText, kwargsText, queue, deliveryTag: randomUUID() };
    const eta = shape === 'Countdown' ? new Date(sentAtMs + COUNTDOWN_MS).toISOString() : null;
    if (!isChain) return encodeTaskMessage({ ...draft, eta, ignoreResult: this.#ignoresResults });
    const next = `${id}-next`;
    this.#sent.push({ id: next, kind: 'NextStep', sentAtMs, isAccepted: false });
    const options = { task_id: next, queue: QUEUE };
    const step = { task, args: [next, seconds, 'short'], kwargs: {}, options, subtask_type: null, immutable: true };
    if (shape === 'Chain' || addRecord === undefined) return encodeChain(draft, step);
    const uid = newCanvasRunUid('0123abcd', Math.random);
    const steps = [id, next].map((each, at) => ({ step: at + 1, id: each, queue: QUEUE, needs: at === 0 ? [] : [1] }));
    await addRecord({ uid, id, taskQueue: QUEUE, steps });
    const headers = new Map(Object.entries(headersOf(uid, 1, id)).map(([name, it]) => [name, stringifyJson(it)]));
    const prepared = { ...options, [preparedOption]: true, headers: headersOf(uid, 2, next) };
    return encodeChain({ ...draft, headers }, { ...step, options: prepared });
  }
}

function encodeChain(first: TaskMessageDraft, next: object): string {
  return encodeTaskMessage({ ...first, embed: { ...emptyEmbed, chain: [JSON.stringify(next) as JsonText] } });
}

function headersOf(uid: string, step: number, id: string) {
  return { [keyHeader]: `${uid}/${step}/0`, [canvasHeader]: { uid }, [stepIdHeader]: [encodedIdOf(uid, step), id] };
}
