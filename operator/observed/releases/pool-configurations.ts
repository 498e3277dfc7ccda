// Reads the ConfigMaps and Secrets of a pool's template when the result cache asks, and remembers with which of their
// contents each pod started. The operator may get these objects, but not watch them.
import { createHmac } from 'node:crypto';
import { errorText } from '#core/base/error-text.ts';
import type { Timers } from '#core/base/timers.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { keyOf } from '#io/kube/object.ts';
import type { SealKeys } from '#io/sealing/seal-keys.ts';
import type { Pod } from '../observed-objects.ts';
import type { Reflectors } from '../reflectors.ts';
import { appSourcesOf, readSource, type TemplateSource } from './template-sources.ts';

/** A pod that has started since a reading causes the next one sooner. */
const maxAgeMs = 2_000;
/** Begun runs must continue while the API server is silent, so they wait no longer for a reading. */
const maxWaitMs = 10_000;
const overdue = { problem: "the API server does not respond to the read of a pool's ConfigMaps and Secrets" };

interface Deps {
  readonly client: Pick<KubeClient, 'call'>;
  readonly reflectors: Pick<Reflectors, 'deployments' | 'pods'>;
  readonly sealKeys: Pick<SealKeys, 'load'>;
  readonly timers: Pick<Timers, 'nowMs' | 'after'>;
}

/** A keyed digest of the data, which is empty for a template without sources, or why it is not known. */
export type Configuration = { readonly digest?: string; readonly problem?: string };

/** `starts` has the digest with which each pod started, by `startIdOf`. It is empty if those contents were never read. */
type Contents = Configuration & { readonly starts: ReadonlyMap<string, string> };

interface Reading {
  readonly atMs: number;
  readonly sources: readonly TemplateSource[];
  readonly startIds: ReadonlySet<string>;
  readonly contents: Promise<Contents>;
  /** Undefined if the contents are overdue. */
  readonly timely: Promise<Contents | undefined>;
}

export class PoolConfigurations {
  readonly #deps: Deps;
  readonly #readings = new Map<string, Reading>();
  readonly #overdue = new Set<Promise<Contents>>();

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  /** The configuration that the pool's next pod would get, provided that all of `pods` have it too. */
  async of(pool: WorkerPool, pods: readonly Pod[]): Promise<Configuration> {
    const sources = appSourcesOf(this.#deps.reflectors.deployments.get(keyOf(pool)));
    if (sources.length === 0) return { digest: '' };
    const started = pods.filter(hasStarted);
    const contents = this.#overdue.size > 0 ? undefined : await this.#readingOf(pool, sources, started).timely;
    if (contents === undefined) return overdue;
    const { starts, ...configuration } = contents;
    const old = started.find((pod) => starts.get(startIdOf(pod)) !== configuration.digest);
    if (configuration.digest === undefined || old === undefined) return configuration;
    const advice = `restart the pods of WorkerPool ${pool.metadata.name}`;
    return { problem: `pod ${old.metadata.name} started before one of its ConfigMaps or Secrets changed; ${advice}` };
  }

  #readingOf(pool: WorkerPool, sources: readonly TemplateSource[], asked: readonly Pod[]): Reading {
    const { reflectors, timers } = this.#deps;
    const last = this.#readings.get(keyOf(pool));
    const isRecent = last?.sources === sources && timers.nowMs() < last.atMs + maxAgeMs;
    if (isRecent && asked.every((pod) => last.startIds.has(startIdOf(pod)))) return last;
    for (const key of this.#readings.keys()) if (!reflectors.deployments.get(key)) this.#readings.delete(key);
    const pods = reflectors.pods.group(keyOf(pool)).filter(hasStarted);
    const contents = this.#read(pool.metadata.namespace, sources, pods, last);
    const startIds = new Set(pods.map(startIdOf));
    const reading = { atMs: timers.nowMs(), sources, startIds, contents, timely: this.#unlessOverdue(contents) };
    this.#readings.set(keyOf(pool), reading);
    return reading;
  }

  #unlessOverdue(contents: Promise<Contents>): Reading['timely'] {
    return new Promise((resolve) => {
      const stop = this.#deps.timers.after(maxWaitMs, () => {
        this.#overdue.add(contents);
        resolve(undefined);
      });
      void contents.then(resolve).then(() => {
        stop();
        this.#overdue.delete(contents);
      });
    });
  }

  async #read(namespace: string, sources: Reading['sources'], pods: readonly Pod[], last?: Reading): Promise<Contents> {
    const { client, sealKeys } = this.#deps;
    const known = (await last?.contents)?.starts ?? new Map<string, string>();
    try {
      const found = await Promise.all(sources.map((source) => readSource(client, namespace, source)));
      // With the names in the digest, nobody can test a guess by putting it into another Secret.
      const text = JSON.stringify([namespace, sources, found.map((each) => each?.data)]);
      const hmac = createHmac('sha256', await sealKeys.load());
      const digest = hmac.update(text).digest('hex');
      const writtenAtMs = Math.max(...found.map((each) => each?.writtenAtMs ?? 0));
      const digestOf = (pod: Pod): string => (Math.min(...startTimesOf(pod)) > writtenAtMs ? digest : '');
      return {
        digest,
        starts: new Map(pods.map((pod) => [startIdOf(pod), known.get(startIdOf(pod)) ?? digestOf(pod)])),
      };
    } catch (error) {
      return {
        problem: `the operator cannot compare a pool's ConfigMaps and Secrets: ${errorText(error)}`,
        starts: known,
      };
    }
  }
}

/** Each container gets its variables when it starts, which may be long after the pod was created. */
function startTimesOf({ status }: Pod): readonly number[] {
  const containers = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  return containers.flatMap(({ state }) => Date.parse((state?.running ?? state?.terminated)?.startedAt ?? '') || []);
}

function hasStarted(pod: Pod): boolean {
  return startTimesOf(pod).length > 0;
}

function startIdOf(pod: Pod): string {
  return `${pod.metadata.uid} ${startTimesOf(pod).join()}`;
}
