import { canvasHeader } from '#core/runs/worker-driven/step-claim.ts';
import type { Delivery, Publication } from '#io/brokers/broker.ts';
import { epochMs } from '../kernel/timeline.ts';
import { KeyedMemoryBroker } from '../memory-keyed-queues/keyed-memory-broker.ts';

/**
 * The broker of a simulated Redis. It extends the in-memory broker to record every message that is published or
 * requeued, for the checkers.
 */
export class RecordingBroker extends KeyedMemoryBroker {
  /** All published messages, with their virtual times. */
  readonly published: { readonly text: string; readonly atMs: number }[] = [];
  /** How many times a fault has removed a message. */
  vanished = 0;
  readonly #nowMs: () => number;
  readonly #requeued: { readonly queue: string; readonly atMs: number }[] = [];

  constructor(nowMs: () => number) {
    super(nowMs);
    this.#nowMs = nowMs;
  }

  /** How many messages were requeued to a queue in the last `withinMs`. */
  countRequeuedWithin(queue: string, withinMs: number): number {
    const sinceMs = this.#nowMs() - withinMs;
    return this.#requeued.filter((each) => each.queue === queue && each.atMs >= sinceMs).length;
  }

  /** How many steps of worker-driven runs wait in a queue. */
  drivenIn(queue: string): number {
    return this.textsOf(queue).filter((text) => text.includes(canvasHeader)).length;
  }

  override publish(publications: readonly Publication[]): Promise<void> {
    for (const { text } of publications) this.published.push({ text, atMs: this.#nowMs() - epochMs });
    return super.publish(publications);
  }

  vanish(queue: string, ids: ReadonlySet<string>): void {
    this.vanished += 1;
    void this.withdraw(queue, ids);
  }

  override requeue(delivery: Delivery): void {
    this.#recordingRequeues(() => super.requeue(delivery));
  }

  override requeueFromDeadWorkers(...args: Parameters<KeyedMemoryBroker['requeueFromDeadWorkers']>): Promise<number> {
    return this.#recordingRequeues(() => super.requeueFromDeadWorkers(...args));
  }

  override requeueFromUnresponsive(podUid: string): Promise<number> {
    return this.#recordingRequeues(() => super.requeueFromUnresponsive(podUid));
  }

  #recordingRequeues<T>(requeue: () => T): T {
    const before = this.heldWithTagPrefix('');
    const result = requeue();
    const after = new Set(this.heldWithTagPrefix(''));
    const atMs = this.#nowMs();
    for (const each of before) if (!after.has(each)) this.#requeued.push({ queue: each.queue, atMs });
    return result;
  }
}
