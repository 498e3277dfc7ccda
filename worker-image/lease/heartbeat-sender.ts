// Publishes Celery's worker events (`worker-online`, `worker-heartbeat`, `worker-offline`), by which monitors such as
// Flower see the worker. It runs in the lease thread, so tasks cannot block it.
import { loadavg, type } from 'node:os';
import { LogicalClock } from '#core/celery/control/logical-clock.ts';
import { newEvent, arpeggioSoftwareIdent, type CeleryEvent } from '#core/celery/control/event.ts';
import { TaskCounters } from '../runtime/reporting/task-counters.ts';

/** The same interval as Celery's workers. Monitors consider a worker dead after twice this time without a heartbeat. */
const HEARTBEAT_INTERVAL_SECONDS = 2;

/** The contents of the events. `clock` and `tally` are shared memory that the main thread writes. */
export interface HeartbeatData {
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

type WorkerEventType = 'worker-online' | 'worker-heartbeat' | 'worker-offline';

export class HeartbeatSender {
  readonly #data: HeartbeatData;
  readonly #events: EventPublisher;
  readonly #clock: LogicalClock;
  readonly #tally: TaskCounters;
  #isSending = false;

  constructor(data: HeartbeatData, events: EventPublisher) {
    this.#data = data;
    this.#events = events;
    this.#clock = new LogicalClock(data.clock);
    this.#tally = new TaskCounters(data.tally);
  }

  /** Never rejects. Skips a heartbeat while the previous event is still being sent. */
  async send(event: WorkerEventType): Promise<void> {
    if (this.#isSending && event === 'worker-heartbeat') return;
    this.#isSending = true;
    const { hostname, version } = this.#data;
    const { active, processed } = this.#tally;
    const fields = { freq: HEARTBEAT_INTERVAL_SECONDS, active, processed, loadavg: loadavg().map(roundToHundredths) };
    const software = { sw_ident: arpeggioSoftwareIdent, sw_ver: version, sw_sys: type() };
    const source = { hostname, pid: process.pid, logicalClock: this.#clock, nowMs: Date.now };
    // The account may lack the permission, or the connection may be down. The worker works without events.
    await this.#events.publish(newEvent(event, { ...fields, ...software }, source)).catch(() => undefined);
    this.#isSending = false;
  }
}

function roundToHundredths(value: number): number {
  return Math.round(value * 100) / 100;
}
