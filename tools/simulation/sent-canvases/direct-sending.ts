// Simulates a client that sends a canvas directly to the workers, bypassing the operator. It makes the same calls in
// the same order as `sdk/broker/direct-sender.ts`.
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { TaskMessageDraft } from '#core/celery/task-message.ts';
import { DirectPlanner } from '#core/runs/worker-driven/direct-planner.ts';
import { canvasRunUidOf, workflowNameOf } from '#io/worker-driven-runs/run-names.ts';
import type { Actor } from '../kernel/actor.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import { epochMs } from '../kernel/timeline.ts';
import { Link } from '../kernel/link.ts';
import { canvasQueue } from '../queue-names.ts';
import type { FakeRedis } from '../servers/fake-redis.ts';
import { linkErrors, publishAs } from '../servers/redis-ports.ts';
import type { WorldContext } from '../world-context.ts';
import { drawUuid } from './sent-canvas.ts';

/**
 * Resolves to false if the canvas has to go to the operator. A failed publish simulates a client that dies after it has
 * added the record.
 */
export async function sendDirectly(
  draft: TaskMessageDraft,
  { world, client, chance }: { readonly world: WorldContext; readonly client: Actor; readonly chance: SeededRandom },
): Promise<boolean> {
  const { home, broker, timeline, faults, swarm } = world;
  const stored = home.data.objectless.data.records.rules.get(canvasQueue);
  if (stored === undefined) return false;
  const planner = new DirectPlanner({ ...stored.rule, prefix: '', indexPrefix: '' }, stored.routes);
  const newId = (): string => drawUuid(chance);
  const uid = canvasRunUidOf(stored.rule.uidTag, newId());
  const nowMs = Math.floor(epochMs + timeline.nowMs);
  const run = planner.plan(draft, { uid, servesHighestFirst: false, nowMs, newId, origin: 'client' });
  if (run === undefined) return false;
  const { meta, chords, drafts } = run;
  const reusedIds = meta.steps.flatMap(({ id }) => id ?? []);
  const record = { name: workflowNameOf(draft.id), meta, message: encodeTaskMessage(draft), reusedIds, chords };
  const linkTo = (server: FakeRedis): Link =>
    new Link({ timeline, faults, chance, client, server, latencyMs: swarm.latencyMs, failure: linkErrors.broker });
  const verdict = await linkTo(home)
    .call('add record', () => home.change(({ objectless }) => objectless.records.add(record, canvasQueue)))
    .catch(() => undefined);
  if (verdict !== 'Added') return false;
  const first = drafts.map((each) => ({
    queue: each.queue,
    priority: each.priority ?? 0,
    text: encodeTaskMessage(each),
  }));
  await linkTo(broker)
    .call('publish first', () => publishAs('Client', broker, first))
    .catch(() => undefined);
  return true;
}
