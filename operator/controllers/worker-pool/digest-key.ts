// Provides the key for the digests of connection Secrets. Anyone who may read Deployments sees those digests, and
// without the key cannot test a password against them.
import { SealKeyUnavailable } from '#io/sealing/seal-keys.ts';
import type { ControllerDeps } from '../controller-deps.ts';

type Deps = Pick<ControllerDeps, 'config' | 'sealKeys'>;

export class DigestKey {
  readonly #deps: Deps;

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  /** Resolves to undefined if there is no key. Rejects while that is unknown, because pods could be replaced in error. */
  async get(): Promise<string | undefined> {
    const { config, sealKeys } = this.#deps;
    try {
      return config.keySecret === undefined ? undefined : (await sealKeys.load()).toString('base64');
    } catch (error) {
      if (error instanceof SealKeyUnavailable) return undefined;
      throw error;
    }
  }
}
