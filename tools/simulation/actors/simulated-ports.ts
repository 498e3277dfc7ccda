import { defined } from '#core/base/defined.ts';
import type { ResultStore } from '#io/results/result-store.ts';
import { RunEngine } from '#operator/engine/run-engine.ts';
import type { TermPorts } from '#operator/term-ports.ts';
import type { Actor } from '../kernel/actor.ts';
import { Link } from '../kernel/link.ts';
import { canvasDepths, linkedCanvases, linkedCanvasRunStore } from '../sent/canvas-parts.ts';
import type { FakeRedis } from '../servers/fake-redis.ts';
import {
  failures,
  linkedCache,
  linkedPastRuns,
  linkedResults,
  linkedRunBroker,
  linkedRunStore,
} from '../servers/redis-ports.ts';
import type { OperatorSurroundings } from './operator-surroundings.ts';
import { RedisOpener, type SimulatedBroker } from './redis-opener.ts';

/**
 * Builds the ports (IO interfaces) that a simulated operator passes to each term: run store, results, broker and
 * engine. They reach the fake Redis over links that inject latency and faults.
 */
export class SimulatedPorts {
  readonly opener: RedisOpener;
  readonly #actor: Actor;
  readonly #around: OperatorSurroundings;
  #tokens = 0;

  constructor(actor: Actor, around: OperatorSurroundings) {
    [this.#actor, this.#around] = [actor, around];
    const { timeline, home, broker } = around;
    const linkTo = (server: FakeRedis): Link => this.#linkTo(server, failures.runs);
    this.opener = new RedisOpener({ timeline, actor, home, broker, linkTo, brokerOver: () => this.#broker() });
  }

  ofTerm(): TermPorts {
    const { home, timeline } = this.#around;
    return {
      ...this.#depths(),
      open: this.opener.open,
      engineOn: (...args) => this.#engineOn(...args),
      canvasRunStoreOn: () => Promise.resolve(linkedCanvasRunStore(home, this.#linkTo(home, failures.broker))),
      resultsOn: () => this.#results(),
      pastRuns: linkedPastRuns(home, this.#linkTo(home, failures.broker)),
      newToken: () => `${this.#actor.name} ${timeline.nowMs} ${(this.#tokens += 1)}`,
    };
  }

  /** In a world without a pool, the depths of task queues are not read. */
  #depths(): Pick<TermPorts, 'readDepths' | 'pollIntervalMs'> {
    const { pool, broker, sentTasks } = this.#around;
    const linkTo = (server: FakeRedis): Link => this.#linkTo(server, failures.broker);
    if (pool !== undefined) return pool.termPorts(this.#actor, linkTo);
    if (sentTasks !== undefined) return canvasDepths(broker, linkTo(broker));
    return {
      pollIntervalMs: Infinity,
      readDepths: () => Promise.resolve({ waiting: new Map(), held: new Map(), leases: [] }),
    };
  }

  #broker(): SimulatedBroker {
    const { pool, broker, revoke, sentTasks } = this.#around;
    const link = this.#linkTo(broker, failures.broker);
    return {
      ...(sentTasks && linkedRunBroker(broker, link, this.#around, 'Starter')),
      ...pool?.brokerOver(link),
      revoke: (ids) => link.call('revoke', () => revoke(ids)),
      openCanvases: () => linkedCanvases(broker, this.#linkTo(broker, failures.broker), sentTasks ?? []),
    };
  }

  #results(): ResultStore {
    const { home, hints } = this.#around;
    return linkedResults(home, this.#linkTo(home, failures.results), hints.subscriptionOf(this.#actor));
  }

  #engineOn(...[connection, options, revoked]: Parameters<TermPorts['engineOn']>): RunEngine {
    const { timeline, home, broker, chance, clockOffsetMs, pool, ports, store: witness } = this.#around;
    const { log, isLeading, payloadLimits, memory } = options;
    const toHome = this.#linkTo(home, failures.runs);
    const engine = new RunEngine(
      ports({
        ...{ log, isLeading, payloadLimits, ...defined({ memory, revoked }) },
        store: linkedRunStore(home, toHome, { client: this.#actor, witness }),
        results: this.#results(),
        cache: linkedCache(home, toHome),
        broker: linkedRunBroker(broker, this.#linkTo(broker, failures.broker), this.#around),
        clock: timeline.clockOf(this.#actor, clockOffsetMs),
        newTag: () => `tag-${chance.between(0, 1e15).toString(36)}`,
        // Workers without pods do not report their slots, so the world supplies the capacity.
        capacityOf: pool === undefined ? this.#around.capacityOf : (queue) => options.capacityOf(connection, queue),
      }),
    );
    return tellingSettings(engine, this.#around.asked);
  }

  #linkTo(server: FakeRedis, failure: (why: string) => Error): Link {
    const { timeline, faults, chance, latencyMs, effects } = this.#around;
    return new Link({ timeline, faults, chance, latencyMs, client: this.#actor, server, failure, witness: effects });
  }
}

/** Passes the settings of every run through `intercept`, when it begins and when it is reconfigured. */
function tellingSettings(engine: RunEngine, asked: OperatorSurroundings['asked']): RunEngine {
  const begin = engine.begin.bind(engine);
  engine.begin = async (order) => {
    const driver = await begin({ ...order, settings: asked(order.settings) });
    if (driver === undefined || Object.hasOwn(driver, 'configure')) return driver;
    const configure = driver.configure.bind(driver);
    driver.configure = (settings) => configure(asked(settings));
    return driver;
  };
  return engine;
}
