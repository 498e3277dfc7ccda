// Reads the operator's key from its Secret, and writes it back if the Secret loses it. The chart creates that Secret
// empty, and the first operator writes the key. Other entries are earlier keys, which only open what they have sealed.
import { randomBytes } from 'node:crypto';
import type { Log } from '#core/base/log.ts';
import { fieldManager } from '../kube/apply.ts';
import type { KubeClient } from '../kube/client.ts';
import { isKubeError } from '../kube/kube-error.ts';
import type { KubeObject } from '../kube/object.ts';
import { collectionPath, objectPath, resources } from '../kube/resource.ts';
import { processTimers, sleepUnlessAborted } from '../process-timers.ts';
import { idOf, SealKeyUnavailable, type Keys, type SealKeys } from './seal-keys.ts';

/** How soon a watch is opened again after it has ended or failed, and how long the server keeps it open. */
const watchTimes = { reopenMs: 500, retryMs: 5_000, timeoutSeconds: 300 } as const;

interface Secret {
  readonly metadata: KubeObject['metadata'] & {
    readonly managedFields?: readonly { readonly manager: string; readonly fieldsV1?: object }[];
  };
  readonly data?: Readonly<Record<string, string>>;
}

export class KeySecret {
  readonly #client: KubeClient;
  readonly #name: { readonly namespace: string; readonly name: string };
  readonly #path: string;
  /** The Secret as it was last read. */
  #last: Secret | undefined;

  constructor(client: KubeClient, config: { readonly namespace: string; readonly keySecret?: string }) {
    this.#client = client;
    this.#name = { namespace: config.namespace, name: config.keySecret ?? 'arpeggio-operator-key' };
    this.#path = objectPath(resources.secrets, this.#name);
  }

  /** The `KeySource` of the data API. */
  async read(): Promise<Keys> {
    const { data = {} } = await this.#get().catch((error: unknown) => this.#fail(error));
    return data['key'] ? keysOf(data) : this.#fail('no operator has written it yet');
  }

  /** The `KeySource` of an operator, which goes on with the keys that it has whatever happens to the Secret. */
  async readAndRepair(held: Keys | undefined, log: Log): Promise<Keys> {
    try {
      return await this.#repair(held);
    } catch (error) {
      if (isKubeError(error, 'Conflict')) return this.readAndRepair(held, log);
      // An admission webhook that is down fails the first write, and must not stop pools or canvases.
      const isWriteFailed = this.#last !== undefined && isKubeError(error, 'ServerFailed');
      if (held === undefined) return this.#fail(isWriteFailed ? error.message : error);
      log.warn({ ...this.#name, err: error }, 'could not read or restore the key Secret; using the key in memory');
      return held;
    }
  }

  /** Reloads `keys` after each change of the Secret, and at intervals while it cannot be watched. */
  async watch(keys: SealKeys, signal: AbortSignal): Promise<void> {
    const { namespace, name } = this.#name;
    const query = { watch: true, fieldSelector: `metadata.name=${name}`, timeoutSeconds: watchTimes.timeoutSeconds };
    const path = collectionPath(resources.secrets, namespace);
    for (;;) {
      let pauseMs: number = watchTimes.reopenMs;
      try {
        for await (const _event of this.#client.watch({ path, query, signal })) await keys.reload();
      } catch {
        pauseMs = watchTimes.retryMs;
      }
      if (!(await sleepUnlessAborted(processTimers, pauseMs, signal))) return;
      // A new watch does not report a deletion that came before it.
      await keys.reload();
    }
  }

  async #repair(held: Keys | undefined): Promise<Keys> {
    const { metadata, data = {} } = await this.#get().catch((error: unknown) => this.#recreate(error));
    const added = entriesToAdd(data, held);
    if (Object.keys(added).length > 0) {
      const body = JSON.stringify({ metadata: { resourceVersion: metadata.resourceVersion }, data: added });
      const contentType = 'application/merge-patch+json';
      await this.#client.call({ method: 'PATCH', path: this.#path, query: { fieldManager }, contentType, body });
    }
    return keysOf({ ...data, ...added });
  }

  async #get(): Promise<Secret> {
    return (this.#last = JSON.parse(await this.#client.call({ method: 'GET', path: this.#path })) as Secret);
  }

  /**
   * Creates the empty Secret as its installer did, and under that field manager, so that the installer's next apply has
   * no conflict. It uses server-side apply, because RBAC cannot limit a POST to a name.
   */
  async #recreate(error: unknown): Promise<Secret> {
    if (this.#last === undefined || !isKubeError(error, 'NotFound')) throw error;
    const { labels, annotations, managedFields = [] } = this.#last.metadata;
    const installer = managedFields.find(({ fieldsV1 = {} }) => 'f:metadata' in fieldsV1);
    await this.#client.call({
      method: 'PATCH',
      path: this.#path,
      query: { fieldManager: installer?.manager ?? fieldManager },
      contentType: 'application/apply-patch+yaml',
      body: JSON.stringify({ apiVersion: 'v1', kind: 'Secret', metadata: { ...this.#name, labels, annotations } }),
    });
    return this.#get();
  }

  #fail(cause: unknown): never {
    const why = isKubeError(cause) && !cause.retryable ? cause.message : cause;
    if (typeof why !== 'string') throw cause;
    throw new SealKeyUnavailable(
      `the Secret ${this.#name.namespace}/${this.#name.name} has no usable key for sealing arguments (${why}); ` +
        'restore it from a backup, or run helm upgrade, which creates it and the roles that may use it',
    );
  }
}

function keysOf({ key = '', ...earlier }: Readonly<Record<string, string>>): Keys {
  return [Buffer.from(key, 'base64'), ...Object.values(earlier).map((each) => Buffer.from(each, 'base64'))];
}

/** Earlier keys return only together with the one in use, so that an administrator can remove them. */
function entriesToAdd(data: Readonly<Record<string, string>>, held: readonly Buffer[] = []): Record<string, string> {
  const key = data['key'] ? {} : { key: (held[0] ?? randomBytes(32)).toString('base64') };
  const lacks = (each: Buffer, entries: object): boolean => !Object.values(entries).includes(each.toString('base64'));
  const lost = held[0] && lacks(held[0], data) ? held.filter((each) => lacks(each, { ...data, ...key })) : [];
  const earlier = lost.map((each) => [`earlier-${idOf(each).toString('hex')}`, each.toString('base64')] as const);
  return { ...key, ...Object.fromEntries(earlier) };
}
