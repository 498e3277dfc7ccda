// Before a cached map with `chunk` or `batch` begins, looks up its items in the result cache and groups them into hits
// and misses. The misses then fill members of their own, so that cached items are not recomputed.
import { limits } from '#core/base/limits.ts';
import { itemsExceedCache } from '#core/tasks/cache/cache-entry.ts';
import { cachedItemsOf, type CachedItems } from '#core/tasks/cache/uses-cache.ts';
import type { GroupsOf } from '#core/runs/workflow/decide/expand-maps.ts';
import { stepMemberOfSlot } from '#core/runs/workflow/state/expanded-map.ts';
import { encodeGroups, itemGroups, itemIndexes } from '#core/runs/workflow/state/item-groups.ts';
import { memberCount, textsOfItems } from '#core/runs/workflow/state/items.ts';
import { TextsLeft } from '#core/runs/workflow/state/unfetched-texts.ts';
import { failureOfValue } from '#core/runs/workflow/values/value-failure.ts';
import { itemsOfMap } from '#core/runs/workflow/values/value.ts';
import { isPaused } from '../ports/paused-run.ts';
import type { CachePorts, CachingRun } from './cache-ports.ts';
import { keysOfItems, maxKeysPerPass } from './call-keys.ts';
import { lookupsOf } from './find-hits.ts';
import { usableEntries, entryRequirementsOf, servingCodeOf } from './usable-entries.ts';

/** The sorting progress of a map that is about to begin. */
interface Sorting {
  readonly groups: Uint16Array;
  /** How many items have been assigned a group. */
  sorted: number;
  /** Prefixes of the keys of the map's new items. If two collide by chance, an item merely runs later. */
  readonly newKeyPrefixes: Set<number>;
}

/** The items of one chunk or batch, as the map would have them without groups. */
interface MemberItems {
  readonly of: Sorting;
  readonly key: string;
  readonly items: readonly string[];
  readonly wants: ReturnType<typeof entryRequirementsOf>;
}

/** The lookups of one pass. */
interface LookupBatch {
  readonly portions: MemberItems[];
  keys: number;
  characters: number;
}

/** The groups are only an optimization: each member still does its own lookup when it is due. */
export class ItemSorter {
  readonly #run: CachingRun;
  readonly #ports: CachePorts;
  /** By the state slot of the map. */
  #maps = new Map<number, Sorting>();
  /** The maps that wait for stored results to be fetched. */
  readonly #lacking = new Set<number>();

  constructor(run: CachingRun, ports: CachePorts) {
    this.#run = run;
    this.#ports = ports;
  }

  /** The step is passed too, because the state slot of an inner map may be new in the calling decision. */
  groupsOf(slot: number, step: number): ReturnType<GroupsOf> {
    if (this.#itemsOf(step) === undefined) return {};
    const { groups, sorted = 0 } = this.#maps.get(slot) ?? {};
    if (groups === undefined || sorted < groups.length) return undefined;
    const text = encodeGroups(groups);
    return text === undefined ? {} : { groups: text };
  }

  /** Whether another pass would sort further items. */
  get hasMore(): boolean {
    return this.#waiting().some(
      (slot) => !this.#lacking.has(slot) && this.groupsOf(slot, this.#stepAt(slot)) === undefined,
    );
  }

  clear(): void {
    this.#maps = new Map();
  }

  /** Sorts as many items as one pass allows. */
  async sort(): Promise<void> {
    const { maps } = this.#run.view.state;
    for (const slot of this.#maps.keys()) if (maps.has(slot)) this.#maps.delete(slot);
    this.#lacking.clear();
    const batch: LookupBatch = { portions: [], keys: 0, characters: 0 };
    for (const slot of this.#waiting()) if (hasCapacity(batch)) await this.#tryToGather(slot, batch);
    const lookups = batch.portions.flatMap((portion) => lookupsOf(portion, portion.wants));
    const replies = usableEntries(this.#run, lookups, this.#ports);
    for (const portion of batch.portions) await this.#sortMemberItems(portion, replies);
  }

  async #sortMemberItems({ of, items }: MemberItems, replies: ReturnType<typeof usableEntries>): Promise<void> {
    for (const [at, key] of items.entries()) {
      const isHit = (await replies.next()).value !== undefined;
      of.groups[of.sorted + at] = isHit ? itemGroups.Cached : this.#groupOfMiss(of, key);
    }
    of.sorted += items.length;
  }

  /**
   * The maps that wait to be sorted. None while the run is suspended, because the lookups would be stale when it
   * resumes.
   */
  #waiting(): readonly number[] {
    const { view } = this.#run;
    const slots = isPaused(this.#run) ? [] : view.evaluation.toExpand;
    return slots.filter((slot) => !view.state.maps.has(slot) && this.#itemsOf(this.#stepAt(slot)) !== undefined);
  }

  #stepAt(slot: number): number {
    return stepMemberOfSlot(this.#run.view.state.maps, slot).step;
  }

  /** Undefined for a map whose items need no groups. */
  #itemsOf(step: number): CachedItems | undefined {
    const { view, settings } = this.#run;
    const found = cachedItemsOf(view.plan, step);
    return settings.noCache === true || found?.map.chunk === 1 ? undefined : found;
  }

  async #tryToGather(slot: number, batch: LookupBatch): Promise<void> {
    try {
      if (await this.#gather(slot, batch)) return;
    } catch (error) {
      if (error instanceof TextsLeft) {
        this.#lacking.add(slot);
        this.#run.supplies.need([error]);
        return;
      }
      if (failureOfValue(error) === undefined) throw error;
    }
    // The map's items have no entries of their own. It proceeds without groups, and runs or fails like any other map.
    this.#maps.set(slot, { groups: new Uint16Array(), sorted: 0, newKeyPrefixes: new Set() });
  }

  /** Adds the next items of a map to this pass's lookups. Returns false if they have no entries of their own. */
  async #gather(slot: number, batch: LookupBatch): Promise<boolean> {
    const { view } = this.#run;
    const cached = this.#itemsOf(this.#stepAt(slot));
    if (cached === undefined) return false;
    const { map, step, policy } = cached;
    const route = this.#run.routeOf(step.index);
    const task = { at: step.index, step, policy, route, member: stepMemberOfSlot(view.state.maps, slot).member };
    const all = itemsOfMap(view.plan, view.state, map, task.member);
    if (itemsExceedCache(memberCount(map, all), map.chunk ?? 1, this.#ports.cache.bounds)) return false;
    const of = this.#maps.get(slot) ?? {
      groups: new Uint16Array(all.count),
      sorted: 0,
      newKeyPrefixes: new Set<number>(),
    };
    this.#maps.set(slot, of);
    const wants = entryRequirementsOf(this.#run, task, await servingCodeOf(this.#ports.cache, route));
    for (let next = of.sorted; next < of.groups.length && hasCapacity(batch);) {
      const indexes = itemIndexes(map, undefined, next / (map.chunk ?? 1), all.count);
      const { keys, characters } = keysOfItems(this.#run, task, textsOfItems(all, indexes));
      if (keys.key === undefined || keys.items === undefined) return false;
      batch.portions.push({ of, key: keys.key, items: keys.items, wants });
      batch.keys += indexes.length;
      batch.characters += characters;
      next += indexes.length;
    }
    return true;
  }

  #groupOfMiss({ newKeyPrefixes }: Sorting, key: string): number {
    const start = Number.parseInt(key.slice(0, 13), 16);
    if (newKeyPrefixes.has(start) || this.#ports.sharedCalls.senderOf(key) !== undefined) return itemGroups.Repeated;
    newKeyPrefixes.add(start);
    return itemGroups.New;
  }
}

function hasCapacity({ keys, characters }: LookupBatch): boolean {
  return keys < maxKeysPerPass && characters <= limits.publishedBytesPerCall;
}
