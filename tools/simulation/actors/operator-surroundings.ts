import type { Log } from '#core/base/log.ts';
import type { TaskHolders } from '#io/brokers/task-holders.ts';
import type { KubeClient } from '#io/kube/client.ts';
import type { KubeEventInput } from '#io/kube/event-recorder.ts';
import type { Lease } from '#io/kube/lease.ts';
import type { RunPorts } from '#operator/engine/ports/run-ports.ts';
import type { RunSettings } from '#operator/engine/ports/run-settings.ts';
import type { Chance } from '../kernel/chance.ts';
import type { Faults } from '../kernel/faults.ts';
import type { LinkOptions, Server } from '../kernel/link.ts';
import type { Timeline } from '../kernel/timeline.ts';
import type { PoolPorts } from '../pools/pool-ports.ts';
import type { FakeApiServer } from '../servers/fake-api-server.ts';
import type { FakeRedis } from '../servers/fake-redis.ts';
import type { StoreWitness } from '../servers/redis-ports.ts';
import type { HintChannel } from './hint-channel.ts';

/** What an operator process finds around it. */
export interface OperatorSurroundings {
  readonly timeline: Timeline;
  readonly faults: Faults;
  readonly chance: Chance;
  readonly namespace: string;
  readonly home: FakeRedis;
  readonly broker: FakeRedis;
  readonly hints: HintChannel;
  readonly api: FakeApiServer;
  readonly apiServer: Server;
  readonly latencyMs: number;
  readonly showResults: boolean;
  readonly clockOffsetMs: number;
  readonly effects: LinkOptions['witness'];
  readonly store: StoreWitness;
  readonly log: Log;
  readonly noted: (note: KubeEventInput) => void;
  /** Told when a term begins or gains namespaces, and before it ends. */
  readonly began: () => void;
  readonly ended: () => void;
  /** The Lease that the gate gets; planted bugs stand between. */
  readonly lease: (lease: Lease) => Lease;
  /** Places for tasks of a queue at live workers; undefined while that is not known. */
  readonly capacityOf: (queue: string) => number | undefined;
  /** Asks workers to stop what they run. */
  readonly revoke: (ids: ReadonlySet<string>) => void;
  /** Workers are asked what they hold. */
  readonly ask: (ids: ReadonlySet<string>) => TaskHolders;
  /** Told what the engine is asked for; answers what it makes of that. */
  readonly asked: (settings: RunSettings) => RunSettings;
  /** The ports that the engine gets; planted bugs stand between. */
  readonly ports: (ports: RunPorts) => RunPorts;
  /** The same for the client of the API server. */
  readonly kube: (client: KubeClient) => KubeClient;
  /** Present where the operator scales a pool: then it follows queues, pools, Deployments and pods at the API server. */
  readonly pool?: PoolPorts | undefined;
  /** The tasks of the canvases that Celery clients send. Undefined if they send none. */
  readonly sentTasks: readonly string[] | undefined;
}
