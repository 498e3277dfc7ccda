// A pool of test clusters that have the chart installed, from which `lender.ts` serves the test files. A returned
// cluster is reset to its initial objects, and stopped if it stays idle.
import { errorText } from '#core/base/error-text.ts';
import { startClusterWithChart, type ClusterWithChart } from '../chart.ts';
import { snapshotWhenSettled, restoreObjects, type StoredObjects } from './stored-objects.ts';

/** After this time, an idle cluster has used about as much CPU time as starting a new one would. */
const KEPT_MS = 400_000;

export interface StockedCluster {
  readonly cluster: ClusterWithChart;
  readonly whenNew: StoredObjects;
}

interface Returned {
  /** Resolves when the cluster has been reset, or to undefined if that failed and it was stopped. */
  readonly asNew: Promise<StockedCluster | undefined>;
  readonly expiry: NodeJS.Timeout;
}

/** Starts clusters on demand. Each has one user at a time. */
export class ClusterStock {
  readonly #returned: Returned[] = [];
  readonly #running = new Set<ClusterWithChart>();

  async take(): Promise<StockedCluster> {
    // Take the most recently returned, so that surplus clusters expire.
    for (let next = this.#returned.pop(); next !== undefined; next = this.#returned.pop()) {
      clearTimeout(next.expiry);
      const stocked = await next.asNew;
      if (stocked !== undefined) return stocked;
    }
    return this.#start();
  }

  giveBack(stocked: StockedCluster): void {
    const expire = (): void => {
      this.#returned.splice(this.#returned.indexOf(returned), 1);
      void this.#stop(stocked.cluster);
    };
    const returned: Returned = { asNew: this.#renew(stocked), expiry: setTimeout(expire, KEPT_MS).unref() };
    this.#returned.push(returned);
  }

  async close(): Promise<void> {
    const returned = this.#returned.splice(0);
    for (const { expiry } of returned) clearTimeout(expiry);
    await Promise.all(returned.map(({ asNew }) => asNew));
    await Promise.all([...this.#running].map((cluster) => this.#stop(cluster)));
  }

  async #start(): Promise<StockedCluster> {
    const cluster = await startClusterWithChart();
    this.#running.add(cluster);
    try {
      return { cluster, whenNew: await snapshotWhenSettled(cluster.storeUrl) };
    } catch (error) {
      await this.#stop(cluster);
      throw error;
    }
  }

  async #renew(stocked: StockedCluster): Promise<StockedCluster | undefined> {
    try {
      await restoreObjects(stocked.cluster.storeUrl, stocked.whenNew);
      await stocked.cluster.api.expect('GET', '/readyz');
      return stocked;
    } catch (error) {
      console.warn(`a cluster is not used again: ${errorText(error)}`);
      await this.#stop(stocked.cluster);
      return undefined;
    }
  }

  async #stop(cluster: ClusterWithChart): Promise<void> {
    this.#running.delete(cluster);
    await cluster.stop();
  }
}
