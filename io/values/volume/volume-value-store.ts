// The `ValueStore` on a PersistentVolume that all workers mount: task results that are too large for Redis become
// files, with one folder per run.
import { randomUUID } from 'node:crypto';
import { access, chmod, mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { volumeErrorAdvice, type ValueVolume } from '#core/connection/value-volume.ts';
import { isRunName, pathOf, ValueStoreFailure, type ValueLocation, type ValueStore } from '../value-store.ts';

export interface VolumeValueStoreOptions {
  readonly address: ValueVolume;
  /** The folder where the volume is mounted. */
  readonly mountPath: string;
}

export class VolumeValueStore implements ValueStore {
  readonly url: string;
  readonly #options: VolumeValueStoreOptions;

  constructor(options: VolumeValueStoreOptions) {
    this.url = options.address.url;
    this.#options = options;
  }

  /** Writes a temporary file and renames it, so that readers never see a partial value. */
  async put(location: ValueLocation, content: Buffer): Promise<void> {
    const path = this.#pathOf(pathOf(location));
    const tempPath = `${path}.${randomUUID()}`;
    await this.#wrapErrors(async () => {
      await this.#makeFolders(location.run);
      try {
        await writeFile(tempPath, content, { flag: 'wx', flush: true });
        await rename(tempPath, path);
      } catch (error) {
        await rm(tempPath, { force: true }).catch(() => undefined);
        throw error;
      }
    });
  }

  get(location: ValueLocation): Promise<Buffer | undefined> {
    return this.#wrapErrors(async () => {
      try {
        return await readFile(this.#pathOf(pathOf(location)));
      } catch (error) {
        if (codeOf(error) !== 'ENOENT') throw error;
        await access(this.#options.mountPath);
        return undefined;
      }
    });
  }

  async removeRun(run: string): Promise<void> {
    if (!isRunName(run)) return;
    await this.#wrapErrors(async () => {
      await access(this.#options.mountPath);
      await rm(this.#pathOf(run), { recursive: true, force: true, maxRetries: 3 });
    });
  }

  /**
   * Creates the folders writable for all: each pool may run as a different user, and all of them store and delete
   * values.
   */
  async #makeFolders(run: string): Promise<void> {
    const { address, mountPath } = this.#options;
    let path = mountPath;
    for (const part of [...address.folder.split('/').filter((each) => each !== ''), run]) {
      path = join(path, part);
      try {
        await mkdir(path);
      } catch (error) {
        if (codeOf(error) !== 'EEXIST') throw error;
        continue;
      }
      // An SMB share, such as Azure Files, refuses this. There, the permissions are the same in all folders.
      await chmod(path, 0o777).catch(() => undefined);
    }
  }

  #pathOf(name: string): string {
    return join(this.#options.mountPath, this.#options.address.folder, name);
  }

  async #wrapErrors<T>(call: () => Promise<T>): Promise<T> {
    try {
      return await call();
    } catch (error) {
      if (error instanceof ValueStoreFailure) throw error;
      const { says, isRefusal } = volumeErrorAdvice[codeOf(error) ?? ''] ?? { says: 'does not work', isRefusal: false };
      const volume = `the volume of the PersistentVolumeClaim ${this.#options.address.claim}`;
      throw new ValueStoreFailure(`${volume} ${says} (${(error as Error).message})`, { isRefusal, cause: error });
    }
  }
}

function codeOf(error: unknown): string | undefined {
  return (error as { readonly code?: string }).code;
}
