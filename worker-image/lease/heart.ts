// Publishes Celery's worker events (`worker-online`, `worker-heartbeat`, `worker-offline`), by which monitors such as
// Flower see the worker. It runs in the lease thread, so tasks cannot block it.
import { loadavg, type } from 'node:os';
import { LogicalClock } from '#core/celery/logical-clock.ts';
import { newEvent, ownIdent, type CeleryEvent } from '#core/celery/event.ts';
import { TaskTally } from '../runtime/task-tally.ts';

/** The same interval as Celery's workers. Monitors consider a worker dead after twice this time without a heartbeat. */
const HEARTBEAT_INTERVAL_SECONDS = 2;

/** The contents of the events. `clock` and `tally` are shared memory that the main thread writes. */
export interface HeartData {
  readonly hostname: string;
  readonly version: string;
  /** The broker's database. */
  readonly db: number;
  readonly clock: SharedArrayBuffer;
  readonly tally: SharedArrayBuffer;
}

export interface EventPublisher {
  publish(event: CeleryEvent): Promise<void>;
}

type HeartEvent = 'worker-online' | 'worker-heartbeat' | 'worker-offline';

export class Heart {
  readonly #data: HeartData;
  readonly #events: EventPublisher;
  readonly #clock: LogicalClock;
  readonly #tally: TaskTally;
  #isSending = false;

  constructor(data: HeartData, events: EventPublisher) {
    this.#data = data;
    this.#events = events;
    this.#clock = new LogicalClock(data.clock);
    this.#tally = new TaskTally(data.tally);
  }

  /** Never rejects. Skips a heartbeat while the previous event is still being sent. */
  async send(event: HeartEvent): Promise<void> {
    if (this.#isSending && event === 'worker-heartbeat') return;
    this.#isSending = true;
    const { hostname, version } = this.#data;
    const { active, processed } = this.#tally;
    const fields = { freq: HEARTBEAT_INTERVAL_SECONDS, active, processed, loadavg: loadavg().map(twoDigits) };
    const software = { sw_ident: ownIdent, sw_ver: version, sw_sys: type() };
    const source = { hostname, pid: process.pid, logicalClock: this.#clock, nowMs: Date.now };
    // The account may lack the permission, or the connection may be down. The worker works without events.
    await this.#events.publish(newEvent(event, { ...fields, ...software }, source)).catch(() => undefined);
    this.#isSending = false;
  }
}

function twoDigits(value: number): number {
  return Math.round(value * 100) / 100;
}
