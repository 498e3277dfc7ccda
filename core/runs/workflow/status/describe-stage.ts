// Prepares `status.stages` for display, for the tree of `kubectl arpeggio get`, `arpeggio run` and the dashboard's graph.
import type { StageStatus, StepStatus, WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';

export const stageCountNames = ['succeeded', 'failed', 'cancelled', 'skipped', 'running', 'queued', 'waiting'] as const;
export type StageCountName = (typeof stageCountNames)[number];

/** What an element within `each` shows. */
export interface ShownStage {
  readonly state: string;
  /** Such as `9 succeeded`, `1 failed`. */
  readonly counts: readonly { readonly name: StageCountName; readonly text: string }[];
}

type CountFormat = (count: number) => string;

/** Returns the stages by the paths of their elements in the spec. An element without an entry has unknown counts. */
export function shownStagesOf(
  { stages, steps = [] }: WorkflowStatus,
  format: CountFormat = String,
): ReadonlyMap<string, ShownStage> {
  // Up to 0.11.0, a status has no stages, and calls an inner map `Skipped` if it was skipped for a single outer item.
  if (stages === undefined)
    return new Map(steps.filter(hasRunDespiteSkips).map(({ path }) => [path, { state: 'Succeeded', counts: [] }]));
  const byPath = new Map(stages.map((stage) => [stage.path, stage]));
  return new Map(
    stages.map((stage) => {
      const { path, state, task, signal } = stage;
      const isMap = task === undefined && signal === undefined;
      const counts = isMap
        ? [...countsOf(byPath.get(`${path}.map`), format), ...outerCountsOf(stage, format)]
        : countsOf(stage, format);
      // The only task of a map has this path also if the spec has it in `each`.
      return [path.endsWith('.map') ? `${path}.each` : path, { state, counts }];
    }),
  );
}

function hasRunDespiteSkips({ path, state, progress = '' }: StepStatus): boolean {
  return state === 'Skipped' && path.includes('.map.each') && /^[1-9]/.test(progress);
}

export function formatStageCounts({ counts }: ShownStage): string {
  return counts.map(({ text }) => text).join(', ');
}

function countsOf(stage: StageStatus | undefined, format: CountFormat): ShownStage['counts'] {
  return stageCountNames.flatMap((name) => {
    const count = stage?.[name];
    return count === undefined ? [] : { name, text: `${format(count)} ${name}` };
  });
}

/** The steps within an inner map cannot count the outer items for which it has not begun. */
function outerCountsOf(map: StageStatus, format: CountFormat): ShownStage['counts'] {
  return (['skipped', 'waiting'] as const).flatMap((name) => {
    const count = map[name];
    if (count === undefined) return [];
    return { name, text: `${name} for ${format(count)} outer ${count === 1 ? 'item' : 'items'}` };
  });
}
