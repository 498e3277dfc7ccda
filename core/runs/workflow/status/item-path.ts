// Finds the item that a member of a map processes, so that status can say for which item a task ran or failed.
import { defined } from '#core/base/defined.ts';
import { stepAt, type MapStep, itemMapOf, enclosingMapsOf } from '#core/runs/canvas/plan.ts';
import type { RunView } from '../evaluate/run-view.ts';
import { nthIn, positionsOf } from '../state/map-instance.ts';
import type { StepMember } from '../state/expanded-map.ts';
import { groupingOf } from '../state/item-groups.ts';
import { slotOf } from '../state/layout.ts';
import { itemAndPassOf } from './signal-rows.ts';

/**
 * For a step of an inner map, returns the index of its item in each enclosing map, the outermost first. For a chunk,
 * that is its first item.
 */
export function itemPathOf({ plan, state }: Pick<RunView, 'plan' | 'state'>, at: StepMember): { itemPath?: number[] } {
  const step = stepAt(plan, at.step);
  const map = itemMapOf(plan, step);
  if (map === undefined || itemMapOf(plan, map) === undefined) return {};
  const around = enclosingMapsOf(plan, step);
  const positions = positionsOf(plan, state.maps, at).filter((_, depth) => around[depth]?.loop === undefined);
  return { itemPath: positions.with(-1, firstItemOf({ plan, state }, map, at.member)) };
}

/** Returns the index of the item of a map's member. For a chunk or batch, that is its first item. */
export function firstItemOf({ plan, state }: Pick<RunView, 'plan' | 'state'>, map: MapStep, member: number): number {
  const nth = nthIn(plan, state.maps, { step: map.index, member });
  const grouping = groupingOf(map, state.maps.get(slotOf(plan, state.maps, map.index, member)));
  return grouping?.itemsOf(nth)[0] ?? nth * (map.chunk ?? 1);
}

/** The member of a step in a map, and its pass in the innermost loop, as users see them. Loops are not maps to them. */
export function memberAndPassOf(
  { plan, state }: Pick<RunView, 'plan' | 'state'>,
  at: StepMember,
): { member?: number; pass?: number } {
  const step = stepAt(plan, at.step);
  if (plan.hasLoops !== true) return step.map === -1 ? {} : { member: at.member };
  const { item = [], pass } = itemAndPassOf(plan, { step: at.step, positions: positionsOf(plan, state.maps, at) });
  return defined({ member: item.length > 1 ? at.member : item[0], pass });
}
