// Encodes the complete state of a run as the arguments of the Lua script in `restore.lua`, which writes the run
// back after Redis has lost data.
import type { RestoreRequest } from '#core/workflow/recovery/restore.ts';
import { isInnerMap } from '#core/workflow/state/expanded-map.ts';
import { retainedField } from '#core/workflow/state/retained-field.ts';
import type { RunKey } from '../run-store.ts';
import type { ScriptArgument } from '../../redis/redis-script.ts';
import { groupsField, mapField, groupedPlanSuffix, signalField } from './decode-run.ts';

export function restoreArguments(
  run: RunKey,
  { fence, head, slots, kept, maps, backlogCounts, outbox, signals }: RestoreRequest,
  backlogKeyPrefix: string,
): ScriptArgument[] {
  const headFields = headFieldsOf(run, { head, maps, backlogCounts });
  for (const [key, signal] of signals ?? []) headFields.push(signalField(key), JSON.stringify(signal));
  const texts: ScriptArgument[] = [];
  const unchangedFields: string[] = [];
  for (const [at, text] of kept) {
    if (typeof text === 'string') texts.push(retainedField(maps, at), text);
    else unchangedFields.push(retainedField(maps, at));
  }
  const args: ScriptArgument[] = [fence, head.rev, run.uid, run.run48, Buffer.from(slots), backlogKeyPrefix];
  args.push(headFields.length, texts.length, outbox.length, backlogCounts.size * 2, unchangedFields.length);
  for (const each of [headFields, texts, outbox]) for (const argument of each) args.push(argument);
  for (const [queue, held] of backlogCounts) args.push(queue, held);
  for (const field of unchangedFields) args.push(field);
  return args;
}

function headFieldsOf(
  run: RunKey,
  { head, maps, backlogCounts }: Pick<RestoreRequest, 'head' | 'maps' | 'backlogCounts'>,
): ScriptArgument[] {
  const grouped = [...maps].flatMap(([map, { groups }]) => (groups === undefined ? [] : [groupsField(map), groups]));
  // A restored run is live, so it retains results again.
  const { isFinal: _, ...fields } = head;
  const headFields: ScriptArgument[] = Object.entries({
    ...fields,
    planVersion: grouped.length === 0 ? head.planVersion : `${head.planVersion}${groupedPlanSuffix}`,
    roundsAt: head.roundsAt.join(' '),
    run48: run.run48,
  })
    .flat()
    .concat(grouped);
  if (maps.size > 0) headFields.push('maps', 1);
  for (const [map, { base, count, width }] of maps)
    headFields.push(mapField(map, isInnerMap(maps, map)), `${base} ${count} ${width}`);
  for (const [queue, held] of backlogCounts) headFields.push(`q:${queue}`, held);
  return headFields;
}
