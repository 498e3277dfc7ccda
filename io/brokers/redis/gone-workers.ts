// Finds the in-flight messages of a pod's dead or unresponsive TypeScript workers by their tags, and requeues them.
// `celery-books.ts` does the same for Celery workers.
import type { WorkerEnd } from '../broker.ts';
import { byTaking, parseTag } from '../delivery-tag.ts';
import { wasBegun } from '../lost-messages.ts';
import { answered } from './answered.ts';
import { handBackHeld, type HandBackPorts } from './hand-back-held.ts';

/** How often workers renew their claimed messages. */
const RENEW_INTERVAL_MS = 2_000;

/** Requeues the messages of dead workers, and records which tasks may have killed a worker. */
export class GoneWorkers {
  readonly #ports: HandBackPorts;

  constructor(ports: HandBackPorts) {
    this.#ports = ports;
  }

  /**
   * Requeues the messages of all worker processes whose number is below the pod's incarnation counter. Resolves to the
   * number of messages.
   */
  async handBack(podUid: string, end: WorkerEnd): Promise<number> {
    const { client, keys } = this.#ports;
    const living = Number(await answered(client.get(keys.counter(podUid))));
    return this.#moveAll(podUid, living, end);
  }

  /** Requeues the messages of all worker processes, although the latest may be alive. */
  takeBack(podUid: string): Promise<number> {
    return this.#moveAll(podUid, Infinity, 'Stopped');
  }

  async #moveAll(podUid: string, living: number, end: WorkerEnd): Promise<number> {
    const { keys } = this.#ports;
    const tags = await this.#tagsOf(podUid, living);
    const last = parseTag(tags.at(-1) ?? '');
    if (last === undefined) return 0;
    const held = {
      incarnation: `${podUid}.${last.n}`,
      book: keys,
      tags,
      queueOf: ([tag]: readonly [string, string]) => Promise.resolve(parseTag(tag)?.queue),
      mayHaveBegun: (text: string, scoreMs: number) => wasBegun(text, latestOf(scoreMs) + RENEW_INTERVAL_MS),
    };
    return handBackHeld(this.#ports, held, end);
  }

  /** The tags of worker processes below `firstLiveIncarnation`, in the order in which the messages were claimed. */
  async #tagsOf(podUid: string, living: number): Promise<readonly string[]> {
    const { client, keys } = this.#ports;
    const tags = await answered(client.hkeys(keys.unacked));
    const gone = tags.filter((tag) => {
      const parts = parseTag(tag);
      return parts?.podUid === podUid && parts.n < living;
    });
    return gone.sort(byTaking);
  }
}

/** The latest time that a score may represent, since the score of a claim is truncated to whole seconds. */
function latestOf(scoreMs: number): number {
  return scoreMs % 1_000 === 0 ? scoreMs + 999 : scoreMs;
}
