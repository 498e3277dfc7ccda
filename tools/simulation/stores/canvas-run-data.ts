// The data of the in-memory store of CanvasRuns (runs of sent canvases that have no Workflow object).
import type { PendingRunRequest, CanvasRunList } from '#io/canvas-runs/canvas-run-store.ts';
import { emptyRecordData, type RecordData } from './record-data.ts';

export interface CanvasRunEntry {
  readonly name: string;
  readonly uid: string;
  readonly head: string;
  readonly spec: string;
  readonly shelf: CanvasRunList;
  readonly atMs: number;
  readonly expiresAtMs: number;
  /** Whether it has ended, and was promised a Workflow. */
  readonly isOwed?: boolean;
}

/** All contents of the store. It is plain data, so `structuredClone` copies it. */
export interface CanvasRunData {
  revision: string;
  readonly entries: Map<string, CanvasRunEntry>;
  readonly taken: Map<string, number>;
  readonly asked: Map<string, PendingRunRequest>;
  readonly apart: Map<string, string>;
  readonly records: RecordData;
}

export function emptyCanvasRunData(): CanvasRunData {
  const maps = { entries: new Map(), taken: new Map(), asked: new Map(), apart: new Map() };
  return { revision: '', records: emptyRecordData(), ...maps };
}
