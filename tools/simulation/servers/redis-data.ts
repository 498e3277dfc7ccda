// The contents of one simulated Redis: runs, queues, results, cache and history, each in an in-memory store.
import { celeryPriority } from '#core/celery/celery-priority.ts';
import type { Destination } from '#core/runs/workflow/state/destination.ts';
import type { Publication } from '#io/brokers/broker.ts';
import type { NewPastRun } from '#io/history/redis/redis-history.ts';
import { MemoryRunStore } from '#io/runs/memory/memory-run-store.ts';
import { MemoryCacheStore } from '#io/cache/memory/memory-cache-store.ts';
import { MemoryJoinCounter } from '#io/values/memory/memory-join-counter.ts';
import { MemoryInquiries } from '../stores/memory-inquiries.ts';
import { MemoryCanvasRunStore } from '../stores/memory-canvas-run-store.ts';
import { FakeChords } from './fake-chords.ts';
import { FakeResults } from './fake-results.ts';
import { RecordingBroker } from './recording-broker.ts';

export interface RedisData {
  readonly runs: MemoryRunStore;
  readonly broker: RecordingBroker;
  readonly results: FakeResults;
  readonly chords: FakeChords;
  readonly cache: MemoryCacheStore;
  readonly joins: MemoryJoinCounter;
  readonly inquiries: MemoryInquiries;
  readonly objectless: MemoryCanvasRunStore;
  /** The history of ended runs, by UID. */
  readonly pastRuns: Map<string, NewPastRun>;
  /** The messages in the canvas queue, oldest first. */
  readonly canvases: string[];
}

/** `pushed` is called for every message that the run store puts into a queue, with the name of that queue. */
export function emptyData(nowMs: () => number, pushed: (message: string, queue: string) => void): RedisData {
  const broker = new RecordingBroker(nowMs);
  const push = (destination: Destination, message: string): void => {
    void broker.publish([publicationOf(destination, message)]);
    pushed(message, destination.queue);
  };
  const inquiries = new MemoryInquiries(nowMs);
  const runs = new MemoryRunStore({ push, nowMs });
  const results = new FakeResults();
  const chords = new FakeChords(nowMs);
  const objectless = new MemoryCanvasRunStore({
    nowMs,
    results: results.texts,
    hasRun: (uid) => runs.snapshot().runs.has(uid),
    expectChord: (id, size) => chords.expect(id, size),
  });
  return {
    runs,
    broker,
    inquiries,
    joins: new MemoryJoinCounter(runs),
    pastRuns: new Map(),
    results,
    chords,
    cache: new MemoryCacheStore({ nowMs }),
    objectless,
    canvases: [],
  };
}

export function publicationOf({ queue, priority }: Destination, text: string): Publication {
  return { queue, priority: celeryPriority(priority), text };
}
