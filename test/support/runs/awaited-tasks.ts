// Diagnostics for a test whose run does not end in time. For each task that the run still waits for, it reports whether
// the message is in its queue and which worker holds it.
import { decodeOpenParts } from '#core/tasks/attempts/open-parts.ts';
import type { OperatorBroker } from '#io/brokers/operator-broker.ts';
import type { ResultStore } from '#io/results/result-store.ts';
import { readAttemptEvents } from '#operator/engine/ports/attempt-events.ts';
import type { RunHandle } from '#operator/engine/run/run-handle.ts';
import { outstandingOf, type Outstanding } from '#operator/engine/run/outstanding.ts';

interface Servers {
  readonly broker: OperatorBroker;
  readonly results: ResultStore;
}

/** Returns text for the test's error: the states of the run's steps, then one entry for each outstanding task. */
export async function describeAwaitedTasks(driver: RunHandle, servers: Servers): Promise<string> {
  const lines = await Promise.all(outstandingOf(driver).map((each) => describeStep(each, servers)));
  return [`its states are ${driver.run.view.evaluation.states.join(', ')}`, ...lines].join('\n');
}

async function describeStep({ driver, slot, step, attempt, id, messageId }: Outstanding, servers: Servers) {
  const [event] = await readAttemptEvents(servers, [id]);
  const [fields = new Map<string, string>()] = (await servers.results.openParts?.([id])) ?? [];
  const message = await describeMessage(messageId, driver.run.queueOf(slot) ?? '', servers.broker);
  const parts = (decodeOpenParts(fields) ?? []).map(async (part) => {
    return `  a task of its replacement: ${await describeMessage(part.id, part.queue, servers.broker)}`;
  });
  const head = `step ${step}, attempt ${attempt}, last noted as ${event?.attempt ?? 'nothing'}: ${message}`;
  return [head, ...(await Promise.all(parts))].join('\n');
}

async function describeMessage(id: string, queue: string, broker: OperatorBroker): Promise<string> {
  const ids = new Set([id]);
  const { waiting } = await broker.readDepths({ queues: [queue], podUids: [] });
  const presence = (await broker.find(queue, ids)).has(id) ? 'may be in' : 'is not in';
  const { holders, workers } = await broker.queryWorkers(ids);
  const holder = holders.has(id) ? `${holders.get(id)} has it` : workers.ok ? 'no worker has it' : workers.error;
  return `${id} ${presence} queue ${queue} (waiting: ${waiting.get(queue) ?? 'unknown'}); ${holder}`;
}
