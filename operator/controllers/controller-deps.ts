import type { Log } from '#core/base/log.ts';
import type { Timers } from '#core/base/timers.ts';
import type { ServerMemory } from '#core/connection/redis-memory.ts';
import type { Telemetry } from '#core/telemetry/telemetry.ts';
import type { KubeClient } from '#io/kube/client.ts';
import type { EventRecorder } from '#io/kube/event-recorder.ts';
import type { Verdict } from '../conditions/condition-list.ts';
import type { Config } from '../config.ts';
import type { ConnectionBoard } from '../connections/connection-board.ts';
import type { ConnectionRegistry } from '../connections/connection-registry.ts';
import type { HeldPods } from '../cost/held-pods.ts';
import type { RunCosts } from '../cost/run-costs.ts';
import type { Depths } from '../depths/depths.ts';
import type { BrokerFacts } from '../depths/broker-facts.ts';
import type { StalledQueues } from '../depths/stalled-queues.ts';
import type { RunHistory } from '../history/run-history.ts';
import type { EngineRegistry } from '../engines/engine-registry.ts';
import type { Controller, RunningController } from '../control/controller.ts';
import type { ObjectlessRuns } from '../objectless/objectless-runs.ts';
import type { AskedPools } from '../observed/asked-pools.ts';
import type { CanvasHolds } from '../observed/canvas-holds.ts';
import type { DeletedNamespaces } from '../observed/deleted-namespaces.ts';
import type { SilentWorker } from '../observed/silent-worker.ts';
import type { StuckPools } from '../observed/stuck-pools.ts';
import type { Reflectors } from '../observed/reflectors.ts';
import type { Share } from '../shares/share.ts';
import type { TermPorts } from '../term-ports.ts';

/**
 * The dependencies of every controller. They are made anew for each term as leader, so no state of an earlier term
 * remains.
 */
export interface ControllerDeps {
  readonly client: KubeClient;
  readonly reflectors: Reflectors;
  /** The namespaces in which this operator works. */
  readonly share: Share;
  readonly connections: ConnectionRegistry;
  readonly depths: Depths;
  /** Pools that cannot run their pods. */
  readonly stuckPools: StuckPools;
  /** Pools that start a pod so that canvases learn the routes of their app. */
  readonly askedPools: AskedPools;
  /** The bounds that queues for canvases have reached. */
  readonly canvasHolds: CanvasHolds;
  /** Queues with waiting messages that no worker takes. */
  readonly stalled: StalledQueues;
  /** Workers that have claimed messages and no longer renew their lease. */
  readonly silent: ConnectionBoard<readonly SilentWorker[]>;
  readonly deletedNamespaces: DeletedNamespaces;
  readonly brokerFacts: ConnectionBoard<BrokerFacts>;
  /** Why the store for large values of a connection does not work. */
  readonly valueStoreTroubles: ConnectionBoard<string>;
  /** The latest memory readings of each connection's Redis servers. */
  readonly redisMemory: ConnectionBoard<readonly ServerMemory[]>;
  /** The condition RedisMemoryAvailable of each connection's TaskQueues. */
  readonly redisMemoryVerdicts: ConnectionBoard<Verdict>;
  /** The engines that drive the runs, one for each connection. */
  readonly engines: EngineRegistry;
  /** Keeps ended runs findable, and estimates when others will end. */
  readonly history: RunHistory;
  /** What runs have cost so far. */
  readonly runCosts: Pick<RunCosts, 'shownOf'>;
  /** For which runs pools hold pods ahead. */
  readonly heldPods: Pick<HeldPods, 'note'>;
  /** The live runs that have no Workflow object. */
  readonly objectless: ObjectlessRuns;
  readonly ports: TermPorts;
  readonly events: EventRecorder;
  readonly log: Log;
  readonly config: Config;
  /** Milliseconds since 1970. */
  readonly nowMs: () => number;
  readonly timers: Timers;
  /** Default: nobody observes the operator. */
  readonly telemetry?: Telemetry | undefined;
  /** Aborts when the term as leader is over. Nothing may be written after that. */
  readonly term: AbortSignal;
}

/** A controller and the events that wake it. */
export interface ControllerSetup {
  readonly controller: Controller;
  /** How many objects are reconciled at once. */
  readonly concurrency: number;
  /**
   * Subscribes to every event after which an object has to be reconciled. Called once, before the first reconciliation.
   */
  wire(running: RunningController): void;
  /** Undoes `wire` and ends everything that the controller runs in the background. */
  close(): Promise<void>;
}
