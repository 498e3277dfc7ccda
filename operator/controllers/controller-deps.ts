// The interfaces between the operator and its controllers: the dependencies that every controller gets, and what a
// controller's factory returns.
import type { AppBindings } from '#core/celery/wire-format.ts';
import type { Log } from '#core/base/log.ts';
import type { Timers } from '#core/base/timers.ts';
import type { ServerMemory } from '#core/connection/redis-memory.ts';
import type { RedisServerStatus } from '#core/resources/task-queue/redis-servers.ts';
import type { Telemetry } from '#core/reports/telemetry/telemetry.ts';
import type { PublishedDiagnoses } from '#core/reports/why/backlog/diagnoses-in-status.ts';
import type { KubeClient } from '#io/kube/client.ts';
import type { EventRecorder } from '#io/kube/event-recorder.ts';
import type { SealKeys } from '#io/sealing/seal-keys.ts';
import type { Verdict } from '../conditions/condition-list.ts';
import type { Config } from '../config.ts';
import type { ConnectionFindings } from '../connections/connection-findings.ts';
import type { ConnectionRegistry } from '../connections/connection-registry.ts';
import type { HeldPods } from '../reporting/cost/held-pods.ts';
import type { RunCosts } from '../reporting/cost/run-costs.ts';
import type { UnreadGpuUse } from '../reporting/cost/unread-gpu-use.ts';
import type { Depths } from '../maintenance/depths/depths.ts';
import type { BrokerFacts } from '../maintenance/depths/broker-facts.ts';
import type { StalledQueues } from '../maintenance/depths/stalled-queues.ts';
import type { RunHistory } from '../reporting/history/run-history.ts';
import type { EngineRegistry } from '../engine/registry/engine-registry.ts';
import type { Controller, RunningController } from '../control/controller.ts';
import type { Leadership } from '../control/leadership.ts';
import type { CanvasRunRegistry } from '../canvas-runs/canvas-run-registry.ts';
import type { ProbedPools } from '../observed/probed-pools.ts';
import type { CanvasQueueLimits } from '../observed/canvas-queue-limits.ts';
import type { CanvasBursts } from '../observed/canvas-bursts.ts';
import type { DeletedNamespaces } from '../observed/deleted-namespaces.ts';
import type { UnresponsiveWorker } from '../observed/diagnoses/unresponsive-worker.ts';
import type { ExpiredTasks } from '../observed/diagnoses/expired-tasks.ts';
import type { PoolOutcomes } from '../observed/releases/pool-outcomes.ts';
import type { StuckPools } from '../observed/diagnoses/stuck-pools.ts';
import type { Reflectors } from '../observed/reflectors.ts';
import type { Partition } from '../partitions/partition.ts';
import type { TermPorts } from '../term-ports.ts';

/**
 * The dependencies of every controller. They are created for each term as leader, so no state survives from an earlier
 * term.
 */
export interface ControllerDeps {
  readonly client: KubeClient;
  readonly reflectors: Reflectors;
  /** The partition: the namespaces in which this operator leads. */
  readonly partition: Partition;
  readonly connections: ConnectionRegistry;
  readonly depths: Depths;
  /** Pools that cannot run their pods. */
  readonly stuckPools: StuckPools;
  readonly expiredTasks: ExpiredTasks;
  readonly poolOutcomes: PoolOutcomes;
  /** Pools that start a pod so that the operator can query their app's task routes for sent canvases. */
  readonly probedPools: ProbedPools;
  /** The limits that canvas queues have reached. */
  readonly canvasQueueLimits: CanvasQueueLimits;
  readonly canvasBursts: CanvasBursts;
  /** Queues with waiting messages that no worker takes. */
  readonly stalled: StalledQueues;
  /** Workers that have claimed messages and no longer renew their lease. */
  readonly silent: ConnectionFindings<readonly UnresponsiveWorker[]>;
  readonly deletedNamespaces: DeletedNamespaces;
  readonly brokerFacts: ConnectionFindings<BrokerFacts>;
  /** The bindings that the Celery pools of a connection have reported. */
  readonly appBindings: ConnectionFindings<AppBindings>;
  /** Why the store for large values of a connection does not work. */
  readonly valueStoreProblems: ConnectionFindings<string>;
  /** The latest memory readings of each connection's Redis servers. */
  readonly redisMemory: ConnectionFindings<readonly ServerMemory[]>;
  /** The condition RedisMemoryAvailable of each connection's TaskQueues. */
  readonly redisMemoryVerdicts: ConnectionFindings<Verdict>;
  readonly redisServers: ConnectionFindings<RedisServerStatus[]>;
  /** What the attempts of tasks show about the backlogs of each connection's TaskQueues. */
  readonly queueDiagnoses: ConnectionFindings<ReadonlyMap<string, PublishedDiagnoses>>;
  /** The engines that drive the runs, one for each connection. */
  readonly engines: EngineRegistry;
  /** Records ended runs, and estimates when live runs will end. */
  readonly history: RunHistory;
  /** What runs have cost so far. */
  readonly runCosts: Pick<RunCosts, 'statusCostOf'>;
  /** The runs for which pools keep pods that `startAhead` has started. */
  readonly heldPods: Pick<HeldPods, 'setHolds'>;
  /** The GPU samples of pools that their status does not include yet. */
  readonly unreadGpuUse?: Pick<UnreadGpuUse, 'take'>;
  /** The live CanvasRuns: runs that have no Workflow object. */
  readonly canvasRuns: CanvasRunRegistry;
  readonly sealKeys: SealKeys;
  readonly ports: TermPorts;
  readonly events: EventRecorder;
  readonly log: Log;
  readonly config: Config;
  /** Milliseconds since 1970. */
  readonly nowMs: () => number;
  readonly timers: Timers;
  /** Default: no metrics or traces. */
  readonly telemetry?: Telemetry | undefined;
  /** Aborts when the term as leader is over. Nothing may be written after that. */
  readonly term: AbortSignal;
  readonly leadership: Leadership;
}

/** A controller and the events that wake it. */
export interface ControllerSetup {
  readonly controller: Controller;
  /** How many objects are reconciled concurrently. */
  readonly concurrency: number;
  /**
   * Subscribes to every event after which an object has to be reconciled. Called once, before the first reconciliation.
   */
  wire(running: RunningController): void;
  /** Undoes `wire` and ends everything that the controller runs in the background. */
  close(): Promise<void>;
}
