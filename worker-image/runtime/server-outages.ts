// Turns the failure of a task into a lost attempt if a server of the pod has gone down. The message gets the marks of a
// worker's death, so an input that kills the server is found like one that kills a worker.
// `python/arpeggio_launcher/sidecars/lost_attempts.py` does the same for Celery workers.
import { markLost, type Loss } from '#core/celery/headers/redelivery.ts';
import { suspicionIn, suspicionOf } from '#core/celery/headers/suspicion.ts';
import { onLostHeader, type TaskMessage } from '#core/celery/task-message.ts';
import { serverDeathCause } from '#core/pools/server-checks.ts';
import type { Outcome } from '#core/tasks/execution/outcome.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import { tryUntilStored } from './try-until-stored.ts';
import type { ServerPorts, WorkerPorts } from './worker-ports.ts';

interface Outage {
  readonly death: string;
  /** The tags of the tasks that ran when it began. */
  readonly running: ReadonlySet<string>;
}

export class ServerOutages {
  readonly #ports: WorkerPorts;
  readonly #servers: ServerPorts;
  readonly #running = new Set<string>();
  #outage: Outage | undefined;

  constructor(ports: WorkerPorts, servers: ServerPorts) {
    this.#ports = ports;
    this.#servers = servers;
    servers.onChange(() => {
      if (servers.down === undefined) this.#outage = undefined;
      else if (servers.down.refuses && !servers.down.isStarting) this.#openOutage();
    });
  }

  /** Resolves to the outcome of the run, or to the one that replaces it. */
  async follow(delivery: Delivery, message: TaskMessage, run: Promise<Outcome>): Promise<Outcome> {
    this.#running.add(delivery.tag);
    try {
      const outcome = await run;
      const hasFailed = outcome.kind === 'Failed' || (outcome.kind === 'Retried' && !outcome.isBare);
      const server = hasFailed ? await this.#servers.findRefusing() : undefined;
      return server === undefined ? outcome : await this.#lose(delivery, message, serverDeathCause(server));
    } finally {
      this.#running.delete(delivery.tag);
    }
  }

  /** Puts the message at the front of its queue. */
  requeue(delivery: Delivery, loss: Loss): Promise<void> {
    const marked = { ...delivery, text: markLost(delivery.text, loss) ?? delivery.text };
    return tryUntilStored(this.#ports, () => this.#ports.consumer.requeue([marked]));
  }

  #openOutage(): Outage {
    return (this.#outage ??= { death: this.#ports.newId(), running: new Set(this.#running) });
  }

  async #lose({ tag, text }: Delivery, { task, id, headers }: TaskMessage, cause: string): Promise<Outcome> {
    if (headers.has(onLostHeader))
      return { kind: 'Lost', forbiddenBy: 'onLost', cause, message: `${cause}, and retry.onLost is Fail` };
    const { log, recordServerDeath } = this.#ports;
    const { death, running } = this.#openOutage();
    log.warn({ task, taskId: id, cause }, 'a task has lost its server, and will run again');
    const suspect = { death, earlierDeath: suspicionIn(text)?.death, cause };
    const worker = recordServerDeath && (await tryUntilStored(this.#ports, () => recordServerDeath(suspect)));
    const loss = { isDeath: running.size === 1 && running.has(tag), suspicion: suspicionOf(death, running.size) };
    return { kind: 'Requeued', loss: worker === undefined ? loss : { ...loss, worker } };
  }
}
