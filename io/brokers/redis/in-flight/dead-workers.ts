// Finds the in-flight messages of a pod's dead or unresponsive TypeScript workers by their tags, and requeues them.
// `unacked-sets.ts` does the same for Celery workers.
import type { WorkerEnd } from '../../broker.ts';
import { byClaimOrder, parseTag } from '../../delivery-tag.ts';
import { hadStarted } from '../../lost-messages.ts';
import { withBrokerErrors } from '../broker-errors.ts';
import { requeueInFlight, type RequeuePorts } from './requeue-in-flight.ts';
import { SharedScan } from './shared-scan.ts';
import { readTags } from './unacked-entries.ts';

/** How often workers renew their claimed messages. */
const RENEW_INTERVAL_MS = 2_000;

/** Requeues the messages of dead workers, and records which tasks may have killed a worker. */
export class DeadWorkers {
  readonly #ports: RequeuePorts;
  readonly #tagsByPod: SharedScan<Map<string | undefined, string[]>>;

  constructor(ports: RequeuePorts) {
    this.#ports = ports;
    this.#tagsByPod = new SharedScan(
      async () => Map.groupBy(await readTags(ports.client, ports.keys), (tag) => parseTag(tag)?.podUid),
      ({ size }) => size,
    );
  }

  /**
   * Requeues the messages of all worker processes whose number is below the pod's incarnation counter. Resolves to the
   * number of messages.
   */
  async requeue(podUid: string, end: WorkerEnd): Promise<number> {
    const { client, keys } = this.#ports;
    const firstLiveIncarnation = Number(await withBrokerErrors(client.get(keys.incarnationCounter(podUid))));
    // A pod's first process has no predecessor, so a new pod need not scan the messages of the whole fleet.
    return firstLiveIncarnation <= 1 ? 0 : this.#moveAll(podUid, firstLiveIncarnation, end);
  }

  /** Requeues the messages of all worker processes, although the latest may be alive. */
  requeueAll(podUid: string): Promise<number> {
    return this.#moveAll(podUid, Infinity, 'Stopped');
  }

  async #moveAll(podUid: string, firstLiveIncarnation: number, end: WorkerEnd): Promise<number> {
    const { keys } = this.#ports;
    const tags = await this.#tagsOf(podUid, firstLiveIncarnation);
    const last = parseTag(tags.at(-1) ?? '');
    if (last === undefined) return 0;
    const held = {
      incarnation: `${podUid}.${last.n}`,
      record: keys,
      tags,
      queueOf: ([tag]: readonly [string, string]) => Promise.resolve(parseTag(tag)?.queue),
      mayHaveStarted: (text: string, scoreMs: number) => hadStarted(text, latestOf(scoreMs) + RENEW_INTERVAL_MS),
    };
    return requeueInFlight(this.#ports, held, end);
  }

  /** The tags of worker processes below `firstLiveIncarnation`, in the order in which the messages were claimed. */
  async #tagsOf(podUid: string, firstLiveIncarnation: number): Promise<readonly string[]> {
    const tags = (await this.#tagsByPod.run()).get(podUid) ?? [];
    return tags.filter((tag) => (parseTag(tag)?.n ?? Infinity) < firstLiveIncarnation).sort(byClaimOrder);
  }
}

/** The latest time that a score may represent, since the score of a claim is truncated to whole seconds. */
function latestOf(scoreMs: number): number {
  return scoreMs % 1_000 === 0 ? scoreMs + 999 : scoreMs;
}
