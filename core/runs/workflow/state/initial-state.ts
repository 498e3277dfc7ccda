import type { RunState } from './run-state.ts';

/** Returns the engine's state for a run that has just begun: all steps are waiting, and no map is expanded. */
export function initialState(begunAtMs: number): RunState {
  return {
    slots: new Uint8Array(0),
    kept: new Map(),
    maps: new Map(),
    cancelled: '',
    begunAtMs,
    items: new Map(),
    admitted: new Set(),
  };
}
