// A pool of test clusters that have the chart installed, from which `lender.ts` serves the test files. A returned
// cluster is reset to its initial objects, and stopped if it stays idle.
import { errorText } from '#core/base/error-text.ts';
import { startClusterWithChart, type ClusterWithChart } from '../kubernetes/chart.ts';
import { snapshotWhenSettled, restoreSnapshot, type EtcdSnapshot } from './etcd-snapshot.ts';

/** After this time, an idle cluster has used about as much CPU time as starting a new one would. */
const IDLE_TIMEOUT_MS = 400_000;

export interface ReusableCluster {
  readonly cluster: ClusterWithChart;
  readonly initialObjects: EtcdSnapshot;
}

interface IdleCluster {
  /** Resolves when the cluster has been reset, or to undefined if that failed and it was stopped. */
  readonly afterReset: Promise<ReusableCluster | undefined>;
  readonly expiry: NodeJS.Timeout;
}

/** Starts clusters on demand. Each has one user at a time. */
export class ReusableClusters {
  readonly #idle: IdleCluster[] = [];
  readonly #running = new Set<ClusterWithChart>();

  async take(): Promise<ReusableCluster> {
    // Take the most recently returned, so that surplus clusters expire.
    for (let next = this.#idle.pop(); next !== undefined; next = this.#idle.pop()) {
      clearTimeout(next.expiry);
      const reusable = await next.afterReset;
      if (reusable !== undefined) return reusable;
    }
    return this.#start();
  }

  release(reusable: ReusableCluster): void {
    const expire = (): void => {
      this.#idle.splice(this.#idle.indexOf(idle), 1);
      void this.#stop(reusable.cluster);
    };
    const idle: IdleCluster = {
      afterReset: this.#reset(reusable),
      expiry: setTimeout(expire, IDLE_TIMEOUT_MS).unref(),
    };
    this.#idle.push(idle);
  }

  async close(): Promise<void> {
    const idle = this.#idle.splice(0);
    for (const { expiry } of idle) clearTimeout(expiry);
    await Promise.all(idle.map(({ afterReset: asNew }) => asNew));
    await Promise.all([...this.#running].map((cluster) => this.#stop(cluster)));
  }

  async #start(): Promise<ReusableCluster> {
    const cluster = await startClusterWithChart();
    this.#running.add(cluster);
    try {
      return { cluster, initialObjects: await snapshotWhenSettled(cluster.storeUrl) };
    } catch (error) {
      await this.#stop(cluster);
      throw error;
    }
  }

  async #reset(reusable: ReusableCluster): Promise<ReusableCluster | undefined> {
    try {
      await restoreSnapshot(reusable.cluster.storeUrl, reusable.initialObjects);
      await reusable.cluster.api.expect('GET', '/readyz');
      return reusable;
    } catch (error) {
      console.warn(`a cluster is not used again: ${errorText(error)}`);
      await this.#stop(reusable.cluster);
      return undefined;
    }
  }

  async #stop(cluster: ClusterWithChart): Promise<void> {
    this.#running.delete(cluster);
    await cluster.stop();
  }
}
