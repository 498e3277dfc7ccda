// Reads the memory controller of the container's cgroup, of version 1 or 2. `python/arpeggio_launcher/cgroup.py` does
// the same for Celery workers.
import { readFileSync } from 'node:fs';
import type { MemoryReading } from '#core/tasks/attempts/event-batch.ts';

const versions = [
  {
    line: /^\d+:memory:(.*)$/m,
    root: '/sys/fs/cgroup/memory',
    events: 'memory.oom_control',
    limit: 'memory.limit_in_bytes',
    used: /^total_(?:rss|shmem) (\d+)$/gm,
  },
  {
    line: /^0::(.*)$/m,
    root: '/sys/fs/cgroup',
    events: 'memory.events',
    limit: 'memory.max',
    used: /^(?:anon|shmem) (\d+)$/gm,
  },
] as const;

type Controller = (typeof versions)[number] & { readonly folder: string };

export class Cgroup {
  readonly #read: (path: string) => string;
  #found: Controller | undefined;

  /** `read` returns the text of a file, or '' if there is none. */
  constructor(read: (path: string) => string = readFileOrEmpty) {
    this.#read = read;
  }

  /** How many processes of this cgroup the OOM killer has killed. */
  oomKills(): number {
    const controller = this.#controller();
    return (controller && this.#killsIn(controller)) ?? 0;
  }

  limitBytes(): number | undefined {
    const controller = this.#controller();
    const bytes = Number(controller && this.#read(`${controller.folder}/${controller.limit}`));
    return bytes > 0 && bytes < 2 ** 60 ? bytes : undefined;
  }

  /** Undefined if the container has no memory limit. */
  memory(): MemoryReading | undefined {
    const controller = this.#controller();
    const limitBytes = this.limitBytes();
    if (controller === undefined || limitBytes === undefined) return undefined;
    const lines = [...this.#read(`${controller.folder}/memory.stat`).matchAll(controller.used)];
    const usedBytes = lines.reduce((sum, [, bytes]) => sum + Number(bytes), 0);
    return usedBytes > 0 ? { usedBytes, limitBytes } : undefined;
  }

  /** A container sees its own cgroup as the root, although `/proc` may name its whole path. */
  #controller(): Controller | undefined {
    this.#found ??= versions
      .flatMap((version) => {
        const path = version.line.exec(this.#read('/proc/self/cgroup'))?.[1];
        return (path === undefined ? [] : [version.root + path, version.root]).map((folder) => ({
          ...version,
          folder,
        }));
      })
      .find((each) => this.#killsIn(each) !== undefined);
    return this.#found;
  }

  #killsIn({ folder, events }: Controller): number | undefined {
    const kills = /^oom_kill (\d+)$/m.exec(this.#read(`${folder}/${events}`))?.[1];
    return kills === undefined ? undefined : Number(kills);
  }
}

function readFileOrEmpty(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}
