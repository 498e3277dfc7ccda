// Tracks worker deaths under investigation for the in-memory broker, like the key `arp:deaths` in Redis. When a worker
// dies while running several tasks, each is a suspect and reruns in isolation until the cause is known.
import { suspicionIn, type Suspicion } from '#core/celery/headers/suspicion.ts';

/** How long one worker remains the one that frees slots for a death's suspects. The same time as in Redis. */
const freeSlotsMs = 10_000;

export class MemoryDeaths {
  /** The number of remaining suspects, by death. */
  readonly #suspectCounts = new Map<string, number>();
  readonly #freeingWorkers = new Map<string, { readonly incarnation: string; readonly untilMs: number }>();

  get areOpen(): boolean {
    return this.#suspectCounts.size > 0;
  }

  open(death: string, suspects: number): void {
    this.#suspectCounts.set(death, suspects);
  }

  close(death: string): void {
    this.#suspectCounts.delete(death);
    this.#freeingWorkers.delete(death);
  }

  /** Clears one suspect of a death, because its task ended without killing the worker. */
  clear(death: string): void {
    const remaining = (this.#suspectCounts.get(death) ?? 0) - 1;
    if (remaining > 0) this.#suspectCounts.set(death, remaining);
    else this.close(death);
  }

  /** Why a message is a suspect. Undefined once the investigation is over. */
  suspicionOf(text: string): Suspicion | undefined {
    const suspicion = this.areOpen ? suspicionIn(text) : undefined;
    return suspicion !== undefined && this.#suspectCounts.has(suspicion.death) ? suspicion : undefined;
  }

  /**
   * Whether this busy worker must stop claiming, so that it can run the suspects of a death. One worker at a time does.
   */
  mustFreeSlots(incarnation: string, death: string, nowMs: number): boolean {
    const other = this.#freeingWorkers.get(death);
    if (other !== undefined && other.incarnation !== incarnation && other.untilMs > nowMs) return false;
    this.#freeingWorkers.set(death, { incarnation, untilMs: nowMs + freeSlotsMs });
    return true;
  }
}
