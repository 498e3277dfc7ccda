// Shows where a step is in its run: its path in the spec, or in a sent canvas its position as the author wrote it.
import { createContext, useContext, useMemo, type ReactNode } from 'react';
import { positionsInSpec } from '#core/runs/canvas/spec-positions.ts';
import { noPositions, positionOrPath } from '#core/runs/canvas/step-position.ts';

const PositionsContext = createContext(noPositions);

/** Surrounds the page of a run. */
export function StepPositions({ spec, children }: { readonly spec: unknown; readonly children: ReactNode }) {
  const positionOf = useMemo(() => positionsInSpec(spec), [spec]);
  return <PositionsContext value={positionOf}>{children}</PositionsContext>;
}

export function useStepPosition(path: string): string {
  return positionOrPath(path, useContext(PositionsContext));
}

export function StepPosition({ path }: { readonly path: string }) {
  return useStepPosition(path);
}
