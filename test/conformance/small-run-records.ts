import { createHash, randomUUID } from 'node:crypto';
import { parseJson } from '#core/base/json-text.ts';
import { canvasOfSpec, packCanvas } from '#io/compression/packed-canvas.ts';
import { apiVersion } from '#core/resources/api-group.ts';
import type { ObjectlessRun } from '#core/resources/objectless-run.ts';
import type { WorkflowSpec } from '#core/resources/workflow.ts';
import type { ObjectlessStore } from '#io/objectless/objectless-store.ts';
import { headText, specText } from '#io/objectless/objectless-text.ts';
import type { PushedMessage, SmallEnd, SmallRecord, SmallWrite } from '#io/objectless/small-run-store.ts';
import { smallStateText, type SmallState } from '#io/objectless/small-state.ts';

const read = canvasOfSpec(parseJson('{"task":"add"}') as WorkflowSpec);
const celeryCanvas = read.ok ? packCanvas({ ...read.value, sent: { id: 'sent' } })?.packed : undefined;

/** Each name has its own 48 bits. */
export function uidOf(name: string): string {
  const hex = createHash('sha256').update(name).digest('hex');
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-8000-8000-${hex.slice(12, 24)}`;
}

export function smallRunOf(name: string, objectless: Partial<ObjectlessRun['objectless']> = {}): ObjectlessRun {
  const metadata = { name, namespace: 'shop', uid: uidOf(name), resourceVersion: '1', generation: 1 };
  return {
    ...{ apiVersion, kind: 'Workflow', metadata: { ...metadata, creationTimestamp: '2026-01-01T00:00:00Z' } },
    spec: { task: 'add', celeryCanvas },
    objectless: { connection: 'main', notes: [], ...objectless },
  };
}

export function stateOf(rev: number, slots = new Uint8Array()): SmallState {
  const maps = { kept: new Map(), queues: new Map(), workers: new Map(), reports: new Map() };
  return { rev, begunAtMs: 1_798_000_000_001, slots, outbox: [], isLost: false, ...maps };
}

export function recordOf(name: string, more: Partial<SmallRecord> = {}): SmallRecord {
  const run = smallRunOf(name);
  const texts = { head: headText(run), spec: specText(run), apart: '', state: smallStateText(stateOf(0)) };
  return { name, uid: run.metadata.uid, ...texts, ...more };
}

export function changeOf(name: string, rev: number, ...messages: PushedMessage[]) {
  return { name, state: smallStateText(stateOf(rev)), messages };
}

export function messageTo(queue: string, message: string): PushedMessage {
  return { by: 'Store', destination: { broker: 'main', queue, isForCelery: false }, message };
}

/** Its slots have bytes that no text would survive. */
export function endOf(name: string, { isOwed = false, expiresAtMs = 1e6 } = {}): SmallEnd {
  const run = { ...smallRunOf(name, isOwed ? { isOwed } : {}), status: { state: 'Succeeded' } };
  return { run, state: stateOf(2, new Uint8Array([0, 255, 128, 10, 13, 0, 200, 1])), expiresAtMs };
}

/** A write that builds on what the store has. */
export async function nextWrite(store: ObjectlessStore, parts: Partial<SmallWrite>): Promise<SmallWrite> {
  const from = (await store.look()).smallRevision;
  return { from, to: randomUUID(), nowMs: 1, adds: [], changes: [], ends: [], ledger: [], ...parts };
}

export async function writeSmall(store: ObjectlessStore, parts: Partial<SmallWrite>) {
  return store.writeSmall(await nextWrite(store, parts));
}
