// An in-memory `ValueStore`, which holds task results that are too large for Redis. For local runs and tests.
import { pathOf, type ValueLocation, type ValueStore } from '../value-store.ts';

export class MemoryValueStore implements ValueStore {
  readonly url = 'memory://values';
  readonly #objects: Map<string, Buffer>;

  /** `objects`: the stored values by path, for callers that want to read them or to simulate their loss. */
  constructor(objects: Map<string, Buffer> = new Map()) {
    this.#objects = objects;
  }

  put(location: ValueLocation, content: Buffer): Promise<void> {
    this.#objects.set(pathOf(location), content);
    return Promise.resolve();
  }

  get(location: ValueLocation): Promise<Buffer | undefined> {
    const content = this.#objects.get(pathOf(location));
    return Promise.resolve(content && Buffer.from(content));
  }

  removeRun(run: string): Promise<void> {
    for (const path of this.#objects.keys()) if (path.startsWith(`${run}/`)) this.#objects.delete(path);
    return Promise.resolve();
  }
}
