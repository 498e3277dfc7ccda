// Serves the PoolCost resource of the data API (`kubectl get poolcosts`): the time of worker slots and GPUs of each
// pool in a period, divided by what it was used for. It sums the daily totals in Redis.
import { addPoolUsage, emptyPoolUsage, type PoolUsage } from '#core/reports/cost/charges.ts';
import { costLimits, dayMs, dayOf } from '#core/reports/cost/cost-limits.ts';
import { poolCostColumns, showPoolCost, type PoolCost } from '#core/reports/cost/show-pool-cost.ts';
import { toOpenApiSchema } from '#core/resources/crd/open-api-schema.ts';
import { poolCostSchema } from '#core/resources/queue-contents/pool-cost.ts';
import type { ObjectRef, Page, Selection, ServedResource } from '../contents/served-resource.ts';
import {
  parseTaskSelection,
  foundOrUnavailable,
  metadataFieldsOf,
  type AttemptGateway,
  type RecordLocation,
} from './attempt-gateway.ts';
import type { VisitOutcome } from './visit-result-stores.ts';

/** Today is the thirtieth day. */
const defaultPeriodMs = 29 * dayMs;

interface Period {
  readonly sinceMs?: number | undefined;
  readonly untilMs?: number | undefined;
}

/** The default period is the last 30 days. */
export class PoolCosts implements ServedResource<PoolCost> {
  readonly kind = 'PoolCost';
  readonly plural = 'poolcosts';
  readonly singular = 'poolcost';
  readonly shortNames = [];
  readonly verbs = ['get', 'list'] as const;
  readonly schema = toOpenApiSchema(poolCostSchema);
  readonly columns = poolCostColumns;
  readonly #records: AttemptGateway;

  constructor(records: AttemptGateway) {
    this.#records = records;
  }

  async list(selection: Selection): Promise<Page<PoolCost>> {
    const requested = parseTaskSelection(selection, ['pool', 'since', 'until'], Date.now());
    const { items, warnings } = await this.#all(selection.namespace, requested);
    return {
      items: items.filter(({ metadata, pool }) => requested.isWanted({ ...metadataFieldsOf(metadata), pool })),
      warnings,
    };
  }

  async get({ namespace, name }: ObjectRef): Promise<PoolCost | undefined> {
    const all = await this.#all(namespace, {});
    const found = all.items.find(({ metadata }) => metadata.name === name);
    return foundOrUnavailable(found, all);
  }

  async #all(namespace: string | undefined, period: Period): Promise<VisitOutcome & Page<PoolCost>> {
    const nowMs = Date.now();
    const requested = dayOf(period.sinceMs ?? nowMs - defaultPeriodMs);
    const oldest = dayOf(nowMs) - costLimits.days + 1;
    const first = Math.max(requested, oldest);
    const last = dayOf(Math.min(nowMs, (period.untilMs ?? Infinity) - 1));
    const days = Array.from({ length: Math.max(0, last - first + 1) }, (_, at) => first + at);
    const sums = new Map<string, { readonly namespace: string; readonly pool: string; readonly use: PoolUsage }>();
    const add = async (location: Pick<RecordLocation, 'namespace' | 'kept'>): Promise<undefined> => {
      const read = await Promise.all(days.map((day) => location.kept.costs.pools(day)));
      for (const [pool, use] of read.flatMap((pools) => [...pools])) {
        const key = `${location.namespace} ${pool}`;
        sums.set(key, {
          namespace: location.namespace,
          pool,
          use: addPoolUsage(sums.get(key)?.use ?? emptyPoolUsage(), use),
        });
      }
    };
    // Gaps in the attempt record need no warning here, because they show in the category `unknown`.
    const visited = await this.#records.visit({ namespace, sinceMs: nowMs }, add);
    if (namespace !== undefined && sums.size === 0) {
      const kept = await this.#records.remainingStoreOf(namespace);
      if (kept !== undefined) await add({ namespace, kept });
    }
    const ordered = [...sums].sort(([one], [other]) => (one < other ? -1 : 1));
    return {
      ...visited,
      warnings: [...visited.warnings, ...(requested < oldest ? [`costs are kept for ${costLimits.days} days`] : [])],
      items: ordered.map(([, { use, ...of }]) => showPoolCost({ ...of, sinceMs: first * dayMs }, use)),
    };
  }
}
