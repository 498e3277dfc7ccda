// Expands the maps of a run once their input is ready: counts their items, and allocates a state slot (the stored state
// of one task) for each task of their members. A map fails instead if its input is not a list, or if it would exceed
// the limits of the run.
import { limits } from '#core/base/limits.ts';
import { maxMember } from '#core/base/task-id.ts';
import { enclosingMapsOf, isLoop, type MapStep, type Plan, stepAt } from '#core/runs/canvas/plan.ts';
import { countsItems } from '#core/resources/workflow/max-failures.ts';
import { failedAs } from '../evaluate/element-state.ts';
import { missingInputOf, type MissingInput } from '../evaluate/missing-input.ts';
import { maxFetchesPerEvaluation } from '../evaluate/walk.ts';
import type { Expansion, SlotRecord } from '../state/advance.ts';
import { mapInstanceAt } from '../state/map-instance.ts';
import {
  endOf,
  expandedOf,
  stepMemberOfSlot,
  withAppendedMaps,
  type ExpandedMap,
  type ExpandedMaps,
} from '../state/expanded-map.ts';
import { encodeFailure, engineFailure, type Failure } from '../state/failure.ts';
import { decodeGroups, Grouping, groupsInOrder } from '../state/item-groups.ts';
import { literalItems, memberCount } from '../state/items.ts';
import { slotCount } from '../state/layout.ts';
import { distanceFromCurrentPass } from '../state/passes.ts';
import type { RunState } from '../state/run-state.ts';
import { readSlot } from '../state/slots.ts';
import { failureOfValue } from '../values/value-failure.ts';
import { itemsOfMap, mapAt } from '../values/value.ts';

/** The outcome of expanding some maps. */
export interface ExpansionResult {
  /** All expanded maps of the run, including the new ones. */
  readonly maps: ExpandedMaps;
  readonly expansions: readonly Expansion[];
  /** The records of maps that failed. */
  readonly failed: readonly SlotRecord[];
  /** The inputs that are missing for maps that cannot be expanded yet. */
  readonly lacks: readonly MissingInput[];
}

/**
 * Returns how the items of the map in a state slot are grouped into members, or undefined while cache lookups for them
 * are pending.
 */
export type GroupsOf = (slot: number, step: number) => Pick<ExpandedMap, 'groups'> | undefined;

export interface ExpansionContext {
  readonly nowTicks: number;
  /** By default, the items are assigned to members in the order of the list. */
  readonly groupsOf?: GroupsOf | undefined;
}

type Members = Pick<ExpandedMap, 'count' | 'groups'>;

/** Determines the members of the maps in these state slots. A map for which that is impossible fails. */
export function expandMaps(
  plan: Plan,
  state: RunState,
  slots: readonly number[],
  { nowTicks, groupsOf = () => ({}) }: ExpansionContext,
): ExpansionResult {
  const allocator = new SlotAllocator(plan, state);
  const failed: SlotRecord[] = [];
  const lacks: MissingInput[] = [];
  for (const at of slots) {
    const { step, member } = stepMemberOfSlot(state.maps, at);
    const map = mapAt(plan, step);
    const count = itemCountOf(plan, state, map, member);
    const members = typeof count === 'number' ? membersOf(map, count, groupsOf(at, step)) : undefined;
    const found = typeof count === 'number' ? members && allocator.allocate(map, { at, member }, members) : count;
    if (found === undefined) continue;
    if ('exc' in found) {
      const slot = { ...readSlot(state.slots, at), state: failedAs(map), atTicks: nowTicks };
      failed.push({ at, slot, keep: encodeFailure(found) });
    } else if (lacks.push(found) >= maxFetchesPerEvaluation) break;
  }
  return { maps: allocator.maps(), expansions: allocator.expansions, failed, lacks };
}

function membersOf(map: MapStep, items: number, grouped: ReturnType<GroupsOf>): Members | undefined {
  if (grouped === undefined) return undefined;
  const { chunk = 1, maxFailures } = map;
  // A `maxFailures` that counts items needs the length of a short last member, even where the list is not loaded.
  const groups = grouped.groups ?? (countsItems(maxFailures) && items % chunk > 0 ? groupsInOrder(items) : undefined);
  if (groups === undefined) return { count: memberCount(map, { count: items }) };
  return { count: new Grouping(decodeGroups(groups), chunk).count, groups };
}

function itemCountOf(plan: Plan, state: RunState, map: MapStep, member: number): number | MissingInput | Failure {
  try {
    return itemsOfMap(plan, state, map, member).count;
  } catch (error) {
    const found = missingInputOf(plan, state, error) ?? failureOfValue(error);
    if (found === undefined) throw error;
    return found;
  }
}

/**
 * Memoizes the number of members that a run has with these maps, as `limits.canvasMembers` counts them. It may still
 * include the maps of passes that have ended.
 */
const memberCounts = new WeakMap<ExpandedMaps, number>();

/** Allocates state slots for the members of maps, after all existing slots. Enforces the limits on nested maps. */
class SlotAllocator {
  readonly expansions: Expansion[] = [];
  readonly #plan: Plan;
  readonly #state: RunState;
  readonly #before: ExpandedMaps;
  /**
   * The number of elements in one member of each map, without those of inner maps. Key -1 counts the elements outside
   * maps.
   */
  readonly #widths = new Map<number, number>();
  #slots: number;
  #members: number;
  #isRecounted = false;

  constructor(plan: Plan, state: RunState) {
    const before = state.maps;
    this.#state = state;
    this.#plan = plan;
    this.#before = before;
    for (const { map } of plan.steps) this.#widths.set(map, this.#widthOf(map) + 1);
    this.#slots = slotCount(plan, before);
    this.#members = memberCounts.get(before) ?? this.#countMembers();
  }

  /** Allocates the state slots of one map. Returns a failure instead if it has too many members. */
  allocate(map: MapStep, { at, member }: { at: number; member: number }, ownMembers: Members): Failure | undefined {
    const { count } = ownMembers;
    const expanded = { base: this.#slots, width: map.width, ...ownMembers };
    const members = this.#membersWith(this.#membersOf(map.index, count));
    const isNested = map.map !== -1 || map.width > this.#widthOf(map.index);
    const excess =
      isNested && count > 0
        ? describeExceededLimit(members, this.#strideOf(map, member) * count, endOf(expanded))
        : undefined;
    if (excess !== undefined) {
      const size = isLoop(map) ? `${count} passes` : `${count} members`;
      const remedy = remedyOf(this.#plan, map, members);
      return engineFailure('TooManyMembers', `${map.path}: with its ${size}, ${excess}; ${remedy}`);
    }
    this.expansions.push({ step: at, ...expanded, ...(map.map === -1 ? {} : { isInner: true }) });
    this.#slots = endOf(expanded);
    this.#members = members;
    return undefined;
  }

  maps(): ExpandedMaps {
    if (this.expansions.length === 0) return this.#before;
    const maps = withAppendedMaps(this.#before, new Map(this.expansions.map((each) => [each.step, expandedOf(each)])));
    memberCounts.set(maps, this.#members);
    return maps;
  }

  #widthOf(map: number): number {
    return this.#widths.get(map) ?? 0;
  }

  #strideOf({ map }: MapStep, member: number): number {
    const outer = map === -1 ? undefined : mapInstanceAt(this.#plan, this.#before, { step: map, member });
    return outer === undefined ? 1 : outer.stride * outer.count;
  }

  /** Only one pass of a loop runs at a time. */
  #membersOf(map: number, count: number): number {
    return (isLoop(stepAt(this.#plan, map)) ? 1 : count) * this.#widthOf(map);
  }

  #membersWith(added: number): number {
    if (this.#members + added > limits.canvasMembers && !this.#isRecounted) {
      this.#members = this.#countMembers();
      this.#isRecounted = true;
    }
    return this.#members + added;
  }

  #countMembers(): number {
    let members = this.#widthOf(-1);
    for (const [at, { count }] of [...this.#before, ...this.expansions.map((each) => [each.step, each] as const)]) {
      const map = stepMemberOfSlot(this.#before, at);
      if (distanceFromCurrentPass(this.#plan, this.#state, map) === 0) members += this.#membersOf(map.step, count);
    }
    return members;
  }
}

/** Names the field of the longest loop at or around the map. Fewer passes do not help against too many members. */
function remedyOf(plan: Plan, map: MapStep, members: number): string {
  const loops = members > limits.canvasMembers ? [] : [...enclosingMapsOf(plan, map), map].filter(isLoop);
  const [longest] = loops.sort((one, other) => literalItems(other).count - literalItems(one).count);
  const remedies = isLoop(map) ? [] : ['use chunk or batch in the innermost map'];
  if (longest !== undefined)
    remedies.push(`lower ${longest.path}.${longest.loop.kind === 'Retry' ? 'retry.maxRetries' : 'repeat.maxTimes'}`);
  return [...remedies, 'divide the outer list among several Workflows'].join(', or ');
}

/** Describes the limit that a map exceeds, if any. `numbers` is the range of member numbers that its task ids need. */
function describeExceededLimit(members: number, numbers: number, slots: number): string | undefined {
  if (members > limits.canvasMembers)
    return `the Workflow would have ${members} members, but at most ${limits.canvasMembers} are allowed`;
  if (numbers > maxMember + 1)
    return `the length of its list multiplied by those of the enclosing maps exceeds ${maxMember + 1}`;
  return slots > limits.nestedSteps
    ? `the total number of steps for all items and passes exceeds ${limits.nestedSteps}`
    : undefined;
}
