// Follows the state of the pod's servers from inside the pod, because the kubelet reports a crash seconds late.
// `python/arpeggio_launcher/sidecars/watch.py` does the same for Celery workers.
import { setTimeout as sleep } from 'node:timers/promises';
import { serverTimes, type DownServer, type ServerCheck } from '#core/pools/server-checks.ts';
import type { ServerPorts, WorkerLog } from '../runtime/worker-ports.ts';
import { passesProbe, refusesConnections } from './probe-server.ts';

export class ServerWatch implements ServerPorts {
  readonly #checks: readonly ServerCheck[];
  readonly #log: WorkerLog;
  readonly #down = new Map<string, DownServer>();
  readonly #listeners: (() => void)[] = [];

  constructor(checks: readonly ServerCheck[], log: WorkerLog) {
    this.#checks = checks;
    this.#log = log;
    for (const { name, port } of checks) this.#down.set(name, { name, port, refuses: true, isStarting: true });
    for (const check of checks) void this.#follow(check);
  }

  get down(): DownServer | undefined {
    return this.#down.values().next().value;
  }

  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  async findRefusing(): Promise<string | undefined> {
    return (await this.#findRefusingNow()) ?? sleep(serverTimes.exitMs).then(() => this.#findRefusingNow());
  }

  async #findRefusingNow(): Promise<string | undefined> {
    for (const check of this.#checks) if (await this.#refuses(check)) return check.name;
    return undefined;
  }

  async #refuses(check: ServerCheck): Promise<boolean> {
    const refuses = await refusesConnections(check);
    if (refuses) this.#markDown(check, true);
    return refuses;
  }

  async #follow(check: ServerCheck): Promise<never> {
    let failures = 0;
    let probeAtMs = 0;
    for (;;) {
      if (!(await this.#refuses(check)) && (this.#down.has(check.name) || performance.now() >= probeAtMs)) {
        const before = this.#down.get(check.name);
        probeAtMs = performance.now() + check.periodSeconds * 1_000;
        failures = (await passesProbe(check)) ? 0 : failures + 1;
        // A task may have found the port closed since the probe got its answer.
        if (before === this.#down.get(check.name)) this.#applyProbe(check, failures);
      }
      await sleep(serverTimes.checkMs, undefined, { ref: false });
    }
  }

  #applyProbe(check: ServerCheck, failures: number): void {
    const { name, failureThreshold } = check;
    if (failures === 0 && this.#down.delete(name)) {
      this.#log.info({ server: name }, 'a server of this pod is ready');
      for (const listener of this.#listeners) listener();
    } else if (failures >= failureThreshold || this.#down.has(name)) this.#markDown(check, false);
  }

  #markDown({ name, port }: ServerCheck, refuses: boolean): void {
    const before = this.#down.get(name);
    this.#down.set(name, { name, port, refuses, isStarting: before?.isStarting === true });
    if (before === undefined)
      this.#log.warn({ server: name, port, refuses }, 'this pod takes no tasks until its server is ready again');
    if (before?.refuses !== refuses) for (const listener of this.#listeners) listener();
  }
}
