import { afterEach, describe, expect, test } from 'vitest';
import { KubeError } from '#io/kube/kube-error.ts';
import type { RowChange } from '../../../../dashboard/server/changes/cluster-rows.ts';
import { RowStream, type RowStreamOptions } from '../../../../dashboard/server/changes/row-stream.ts';
import type { CachedRow } from '../../../../dashboard/server/rows/topic-reflectors.ts';
import type { Change } from '../../../../dashboard/messages.ts';
import { ManualClock, settle } from '../../../support/fixtures/manual-clock.ts';

/** The Workflows of a cluster, as the server holds them. */
class Workflows {
  readonly #rows = new Map<string, CachedRow>();
  readonly #listeners = new Set<(change: RowChange) => void>();

  put(name: string, namespace = 'shop', state = 'Running'): void {
    const rowText = JSON.stringify({ uid: name, state });
    this.#rows.set(name, { metadata: { name, namespace, uid: name }, rowText });
    for (const tell of this.#listeners) tell({ topic: 'workflows', uid: name, namespace, text: rowText });
  }
  remove(name: string, namespace = 'shop'): void {
    this.#rows.delete(name);
    for (const tell of this.#listeners) tell({ topic: 'workflows', uid: name, namespace });
  }
  list(): CachedRow[] {
    return [...this.#rows.values()];
  }
  size(): number {
    return this.#rows.size;
  }
  namespaces(): string[] {
    return [...new Set(this.list().map(({ metadata }) => metadata.namespace ?? ''))];
  }
  subscribe(_topic: string, listener: (change: RowChange) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }
}

afterEach(() => settle());

/** Opens a stream of a user who may see the namespaces in `allowed`. */
function open(workflows: Workflows, options: Partial<RowStreamOptions> = {}, allowed = ['shop']) {
  const clock = new ManualClock();
  const events: Change<'workflows'>[] = [];
  const stop = new AbortController();
  const stream = new RowStream({
    rows: workflows,
    rights: {
      scopeOf: (_caller, _right, namespaces) =>
        Promise.resolve({ isWhole: false, namespaces: new Set(namespaces.filter((name) => allowed.includes(name))) }),
    },
    caller: { user: 'ann', uid: '', groups: [], extra: {} },
    topics: ['workflows'],
    namespace: undefined,
    isTokenStillValid: () => Promise.resolve(true),
    send: (event) => Promise.resolve(void events.push(JSON.parse(event) as Change<'workflows'>)),
    timers: { nowMs: () => clock.nowMs(), after: (ms, call) => clock.after(ms, call), random: () => 0 },
    signal: stop.signal,
    ...options,
  });
  const ended = stream.run().catch((error: unknown) => error);
  return { clock, events, ended, stop: () => stop.abort(new Error('the page is gone')) };
}

const uids = ({ rows }: Change<'workflows'>): string[] => rows.map(({ uid }) => uid);

describe("the dashboard server's stream of live table updates", () => {
  test('sends all rows first, in parts of 2,000', async () => {
    const workflows = new Workflows();
    for (let n = 0; n < 4_500; n += 1) workflows.put(`w${n}`);
    const { events, stop } = open(workflows);
    await settle();
    expect(events.map(({ isWhole, rows }) => [isWhole, rows.length])).toEqual([
      [true, 2_000],
      [false, 2_000],
      [false, 500],
    ]);
    stop();
  });

  test('sends an empty list too, so that the page drops its old rows', async () => {
    const { events, stop } = open(new Workflows());
    await settle();
    expect(events).toEqual([{ topic: 'workflows', isWhole: true, rows: [], gone: [] }]);
    stop();
  });

  test('sends only the last state of a row that changed several times within 300 ms', async () => {
    const workflows = new Workflows();
    workflows.put('a');
    workflows.put('b');
    const { clock, events, stop } = open(workflows);
    await settle();
    workflows.put('a', 'shop', 'Finalizing');
    await settle();
    await clock.advance(200);
    workflows.put('a', 'shop', 'Succeeded');
    workflows.remove('b');
    await clock.advance(99);
    expect(events).toHaveLength(1);
    await clock.advance(1);
    expect(events.slice(1)).toEqual([
      { topic: 'workflows', isWhole: false, rows: [{ uid: 'a', state: 'Succeeded' }], gone: ['b'] },
    ]);
    stop();
  });

  test('sends nothing from a namespace that the user may not read, and at once includes a new namespace that the user may read', async () => {
    const workflows = new Workflows();
    workflows.put('a');
    workflows.put('hidden', 'bank');
    const { clock, events, stop } = open(workflows, {}, ['shop', 'new']);
    await settle();
    workflows.put('hidden', 'bank', 'Failed');
    await clock.advance(1_000);
    expect(events.map(uids)).toEqual([['a']]);
    workflows.put('b', 'new');
    await settle();
    await clock.advance(300);
    expect(events.slice(1).map((event) => [event.isWhole, uids(event)])).toEqual([[true, ['a', 'b']]]);
    stop();
  });
});

describe("a browser that reads the dashboard's live updates too slowly", () => {
  test('gets all rows again instead of an unbounded backlog of changes', async () => {
    const workflows = new Workflows();
    workflows.put('a');
    const events: Change<'workflows'>[] = [];
    let room = Promise.withResolvers<undefined>();
    const send = async (event: string): Promise<void> => {
      events.push(JSON.parse(event) as Change<'workflows'>);
      await room.promise;
    };
    const { clock, stop } = open(workflows, { send });
    await settle();
    // 5,000 others came and went while the page took nothing.
    for (let n = 0; n < 5_000; n += 1) {
      workflows.put(`brief${n}`);
      workflows.remove(`brief${n}`);
    }
    room.resolve(undefined);
    room = Promise.withResolvers();
    room.resolve(undefined);
    await clock.advance(300);
    expect(events.map((event) => [event.isWhole, uids(event), event.gone])).toEqual([
      [true, ['a'], []],
      [true, ['a'], []],
    ]);
    stop();
  });
});

describe("the dashboard server rechecks the user's token every minute during a stream of live updates", () => {
  test('and ends the stream when the token is no longer valid', async () => {
    let isGood = true;
    const { clock, ended } = open(new Workflows(), { isTokenStillValid: () => Promise.resolve(isGood) });
    await settle();
    await clock.advance(61_000);
    isGood = false;
    await clock.advance(61_000);
    expect(await ended).toBeUndefined();
  });

  test('and detects an invalid token even while new namespaces appear more often than once a minute', async () => {
    let isGood = true;
    const workflows = new Workflows();
    const { clock, ended, stop } = open(workflows, { isTokenStillValid: () => Promise.resolve(isGood) });
    await settle();
    isGood = false;
    let hasEnded = false;
    void ended.then(() => (hasEnded = true));
    for (let n = 0; n < 4; n += 1) {
      workflows.put(`w${n}`, `namespace-${n}`);
      await settle();
      await clock.advance(40_000);
    }
    expect(hasEnded).toBe(true);
    stop();
  });

  test('and keeps the stream open if the API server does not answer', async () => {
    let asked = 0;
    const isTokenStillValid = (): Promise<boolean> => {
      asked += 1;
      return Promise.reject(new KubeError('Unreachable', 'no answer'));
    };
    const workflows = new Workflows();
    const { clock, events, stop } = open(workflows, { isTokenStillValid });
    await settle();
    await clock.advance(70_000);
    expect(asked).toBeGreaterThan(1);
    workflows.put('a');
    await settle();
    await clock.advance(70_000);
    expect(events.some((event) => uids(event).includes('a'))).toBe(true);
    stop();
  });
});
