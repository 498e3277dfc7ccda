// Starts a small canvas as a worker-driven run, whose workers send each next step. The client records the run in Redis,
// and publishes its first tasks directly to their queues, without going through the operator.
//
// For that it needs the canvas queue's `DirectRule`, which the operator stores in Redis. The rule lists the queues
// whose workers can drive a run, and says under which keys to record the run. It is separate from the traffic rules
// (each TaskQueue's settings, such as its limits), which are read only to check that the queue still accepts canvases.
// Without a `DirectRule`, the canvas is sent to the operator.
import { randomUUID } from 'node:crypto';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { TaskMessageDraft } from '#core/celery/task-message.ts';
import type { Connection } from '#core/connection/connection.ts';
import { RULE_CACHE_MS, type DirectRoutes, type DirectRule } from '#core/runs/worker-driven/direct-rule.ts';
import { DirectPlanner } from '#core/runs/worker-driven/direct-planner.ts';
import { canvasRunUidOf, workflowNameOf } from '#io/worker-driven-runs/run-names.ts';
import { takesCanvases } from '#core/queues/traffic/traffic-rules.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { RecordWriter } from '#io/worker-driven-runs/redis/record-writer.ts';
import type { ClientMessage } from './client-message.ts';
import type { ClientRedis } from './client-redis.ts';

export interface DirectPorts {
  readonly connection: Connection;
  readonly canvasQueue: string;
  /** The Redis that has the `DirectRule` and the traffic rules, and the Redis that stores results. */
  readonly rules: ClientRedis;
  readonly results: ClientRedis;
  /** Rejects if the message may not have reached its queue. */
  readonly publish: (message: ClientMessage) => Promise<void>;
}

interface DirectSending {
  readonly planner: DirectPlanner;
  readonly records: RecordWriter;
}

type RuleReading = DirectSending | 'Leaving' | undefined;

export class DirectSender {
  readonly #ports: DirectPorts;
  #cached: { readonly direct: Promise<RuleReading>; readonly readAtMs: number } | undefined;

  constructor(ports: DirectPorts) {
    this.#ports = ports;
  }

  /**
   * Resolves to false if nothing was sent, because the canvas has to go to the operator. Rejects if the queue has
   * `spec.leaving`: unlike Celery, this client cannot run a canvas without Arpeggio.
   */
  async send({ draft, text, queue }: ClientMessage, mayReuseId: boolean): Promise<boolean> {
    const direct = await this.#direct();
    if (direct === undefined) return false;
    if (direct === 'Leaving')
      throw new Error(
        `no TaskQueue accepts canvases on the queue ${queue} of this broker, because kubectl arpeggio leave has ` +
          'closed it; kubectl arpeggio leave --undo opens it again',
      );
    // An earlier run with this id may have become a Workflow. Only the operator can see that it still has the name.
    if (mayReuseId) return false;
    const { planner, records } = direct;
    const uid = canvasRunUidOf(planner.rule.uidTag, randomUUID());
    const servesHighestFirst = this.#ports.connection.amqp !== undefined;
    const context = { uid, servesHighestFirst, nowMs: Date.now(), newId: randomUUID, origin: 'arpeggio-client' };
    const run = planner.plan(draft, context);
    if (run === undefined) return false;
    const { meta, chords, drafts } = run;
    const name = workflowNameOf(draft.id);
    const reusedIds = meta.steps.flatMap(({ id }) => id ?? []);
    const verdict = await records.add({ name, meta, message: text, reusedIds, chords }).catch((error: unknown) => {
      // The lost reply may have been `Added`. The operator then finds the name taken, and its audit starts the canvas.
      this.#cached = { direct: Promise.resolve(undefined), readAtMs: performance.now() };
      return error;
    });
    if (verdict !== 'Added') return false;
    const published = await Promise.allSettled(drafts.map((each) => this.#ports.publish(messageOf(each))));
    // Once one member of a group is sent, the run has started, and the operator's audit sends the others.
    if (!published.every((each) => each.status === 'rejected')) return true;
    // The caller learns that the canvas was not sent, so the audit must not start it.
    await records.remove(name).catch(() => undefined);
    throw published[0]?.reason;
  }

  /**
   * Stops the workers from continuing a canvas, even while no operator runs. Never rejects, because the revoke itself
   * follows.
   */
  async cancel(id: string): Promise<void> {
    const direct = await this.#direct();
    if (typeof direct === 'object') await direct.records.request(workflowNameOf(id), 'Cancel').catch(() => false);
  }

  #direct(): Promise<RuleReading> {
    const readAtMs = performance.now();
    // An account that may not read the rule sends its canvases to the operator.
    if (this.#cached === undefined || readAtMs - this.#cached.readAtMs > RULE_CACHE_MS)
      this.#cached = { direct: this.#read().catch(() => undefined), readAtMs };
    return this.#cached.direct;
  }

  async #read(): Promise<RuleReading> {
    const { connection, canvasQueue, rules, results } = this.#ports;
    const keys = new BrokerKeys(connection.keyPrefix);
    const [traffic, [ruleText, routesText, leaving]] = await Promise.all([
      rules.client.hget(keys.traffic, canvasQueue),
      rules.client.hmget(keys.directRule(canvasQueue), 'rule', 'routes', 'leaving'),
    ]);
    if (typeof leaving === 'string') return 'Leaving';
    if (!takesCanvases(traffic ?? '') || typeof ruleText !== 'string' || typeof routesText !== 'string')
      return undefined;
    const rule = JSON.parse(ruleText) as DirectRule;
    if ((rule.version as number) !== 1) return undefined;
    return {
      planner: new DirectPlanner(rule, JSON.parse(routesText) as DirectRoutes),
      records: new RecordWriter({ ...rule, client: results.client }, rule.taskQueue),
    };
  }
}

function messageOf(draft: TaskMessageDraft): ClientMessage {
  return {
    draft,
    queue: draft.queue,
    priority: draft.priority ?? 0,
    text: encodeTaskMessage(draft),
    isForOperator: false,
  };
}
