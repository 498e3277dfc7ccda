// Finds task messages that are neither in a queue nor with a worker: their worker died before it stored a result, or
// ended them without one, or somebody removed them. The periodic poll for results (`Sweep`) calls this so that a run
// does not wait forever.
import { noResultMarkerIdOf } from '#core/base/task-id.ts';
import { earlyAckMarker } from '#core/runs/workflow/state/runs-once.ts';
import { CeleryMissingMessages } from './celery-missing-messages.ts';
import { BrokerQueries } from './broker-queries.ts';
import type { Outstanding } from '../run/outstanding.ts';
import type { RunPorts } from '../ports/run-ports.ts';
import type { MissingMessage } from './missing-message.ts';
import { StalledReplacements } from './stalled-replacements.ts';

/** A message counts as missing when it still cannot be found after this long. */
const missingForMs = 2_000;

/**
 * Arpeggio's workers record in Redis which messages they hold. Unmodified Celery workers must be queried, which
 * `CeleryMissingMessages` does.
 */
export class MissingMessages {
  readonly #ports: Pick<RunPorts, 'broker' | 'clock' | 'results'>;
  readonly #celery: CeleryMissingMessages;
  readonly #queries: BrokerQueries;
  readonly #replacements: StalledReplacements;
  #sinceMs: ReadonlyMap<string, number> = new Map();

  constructor(ports: Pick<RunPorts, 'broker' | 'clock' | 'log' | 'results'>) {
    this.#ports = ports;
    this.#queries = new BrokerQueries(ports.log);
    this.#celery = new CeleryMissingMessages(ports, this.#queries);
    this.#replacements = new StalledReplacements(ports);
  }

  /** Subscribes to workers' shutdown notices. Call it before the first task is published to a queue with `queriesWorkers`. */
  listen(): void {
    this.#celery.listen();
  }

  close(): void {
    this.#celery.close();
  }

  /**
   * Returns the messages that were missing two seconds ago and still are, and those that a worker has marked as leaving
   * no result. `replaced` are the steps that wait for their replacement. Throws what the broker and the result store
   * throw.
   */
  async findAmong(
    unreported: readonly Outstanding[],
    replaced: readonly Outstanding[],
  ): Promise<readonly MissingMessage[]> {
    const stalled = await this.#replacements.findAmong(replaced);
    const ofReplacements = new Set(stalled.flatMap(({ sought }) => sought));
    const watched = await this.#missingFromWatchedQueues(unreported);
    const missingAtCelery = await this.#celery.findAmong([...unreported, ...ofReplacements]);
    const missing = [...watched, ...missingAtCelery.filter(({ outstanding }) => !ofReplacements.has(outstanding))];
    const uncheckable = unreported.filter(isUncheckable);
    const lostParts = await this.#replacements.lost(stalled, missingAtCelery);
    const markers = await this.#markersOf([
      ...[...lostParts, ...missing].map(({ outstanding }) => outstanding),
      ...uncheckable,
    ]);
    const isResultless = (each: Outstanding): boolean => ![undefined, earlyAckMarker].includes(markers.get(each));
    return [
      ...lostParts,
      ...missing.map((each) => (isResultless(each.outstanding) ? { ...each, fate: 'NoResult' as const } : each)),
      ...uncheckable.filter(isResultless).map((outstanding) => ({ outstanding, fate: 'NoResult' as const })),
    ].map((each) => ({ ...each, wasAckedEarly: markers.get(each.outstanding) === earlyAckMarker }));
  }

  /** Arpeggio's workers mark a message that leaves no result, and one that they acknowledge early. */
  async #markersOf(unreported: readonly Outstanding[]): Promise<ReadonlyMap<Outstanding, string | undefined>> {
    if (unreported.length === 0) return new Map();
    const markers = await this.#ports.results.preview(unreported.map(({ id }) => noResultMarkerIdOf(id) ?? id));
    return new Map(unreported.map((each, index) => [each, markers[index]?.head]));
  }

  async #missingFromWatchedQueues(unreported: readonly Outstanding[]): Promise<readonly MissingMessage[]> {
    const now = this.#ports.clock.nowMs();
    const sinceMs = new Map<string, number>();
    const missing: MissingMessage[] = [];
    for (const [queue, sent] of byWatchedQueue(unreported)) {
      const ids = new Set(sent.map(({ messageId }) => messageId));
      const present = await this.#queries.run(`queue ${queue}`, () => this.#ports.broker.find(queue, ids));
      if (present === undefined) continue;
      for (const outstanding of sent.filter(({ messageId }) => !present.has(messageId))) {
        const since = this.#sinceMs.get(outstanding.id) ?? now;
        sinceMs.set(outstanding.id, since);
        if (now - since >= missingForMs) missing.push({ outstanding, fate: 'Lost' });
      }
    }
    this.#sinceMs = sinceMs;
    return missing;
  }
}

function byWatchedQueue(unreported: readonly Outstanding[]): ReadonlyMap<string, readonly Outstanding[]> {
  const queues = new Map<string, Outstanding[]>();
  for (const each of unreported) {
    const route = each.driver.run.routeOf(each.slot);
    // A message in the outbox is in no queue yet.
    if (route?.isWatched !== true || each.driver.run.outbox.holds(each.messageId)) continue;
    const sent = queues.get(route.queue) ?? [];
    sent.push(each);
    queues.set(route.queue, sent);
  }
  return queues;
}

/**
 * True if it cannot be determined whether the message still exists: it went to a queue of another connection, or no
 * longer has a route.
 */
function isUncheckable({ driver, slot }: Outstanding): boolean {
  const route = driver.run.routeOf(slot);
  return route?.isWatched !== true && route?.queriesWorkers !== true;
}
