// Provides the key for the digests of connection Secrets. Anyone who may read Deployments sees those digests, and
// without the key cannot test a password against them. The chart creates an empty Secret, and the operator fills it.
import { isKubeError } from '#io/kube/kube-error.ts';
import { ensureKey, readKeySecret, type KeySecret } from '#io/sealing/key-secret.ts';
import type { ControllerDeps } from '../controller-deps.ts';

const retryAfterMs = 60_000;

type Deps = Pick<ControllerDeps, 'client' | 'config' | 'log' | 'nowMs'>;

export class DigestKey {
  readonly #deps: Deps;
  #key: Promise<string | undefined> | undefined;
  #retryAtMs = Infinity;

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  /** Resolves to undefined if there is no key. Rejects while that is unknown, because pods could be replaced in error. */
  get(): Promise<string | undefined> {
    if (this.#key === undefined || this.#deps.nowMs() >= this.#retryAtMs) {
      this.#retryAtMs = Infinity;
      this.#key = this.#readOrCreate();
    }
    return this.#key;
  }

  async #readOrCreate(): Promise<string | undefined> {
    const { client, config, log, nowMs } = this.#deps;
    if (config.keySecret === undefined) return undefined;
    const name = { namespace: config.namespace, name: config.keySecret };
    let secret: KeySecret | undefined;
    try {
      secret = await readKeySecret(client, name);
      return await ensureKey(client, secret);
    } catch (error) {
      // An admission webhook that is down fails the write, and must not stop pools from scaling.
      const isWriteFailed = secret !== undefined && isKubeError(error, 'ServerFailed');
      if (!isWriteFailed && (!isKubeError(error) || error.retryable)) {
        this.#retryAtMs = -Infinity;
        throw error;
      }
      this.#retryAtMs = nowMs() + retryAfterMs;
      log.warn(
        { ...name, err: error },
        'the operator cannot use its key Secret, so even a label on a connection Secret replaces workers: create ' +
          'the Secret and allow get and patch on it, as the chart does',
      );
      return undefined;
    }
  }
}
