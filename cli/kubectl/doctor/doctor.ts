import { plainLine } from '#core/base/plain-text.ts';
import { errorText } from '#core/base/error-text.ts';
import type { TaskQueue } from '#core/resources/task-queue.ts';
import type { WorkerPool } from '#core/resources/worker-pool.ts';
import { canvasBound } from '#core/why/canvas-bound.ts';
import type { Why } from '#core/why/why.ts';
import { poolTrouble } from '#core/why/why-pool.ts';
import { queueTrouble } from '#core/why/why-queue.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { isSet, type Call } from '../call.ts';
import { byNamespace, kinds, listAll, surroundingsOf, type Kind } from '../objects.ts';
import { outcomes } from '../outcome.ts';
import { printValue } from '../print-objects.ts';
import { inTypedContext } from '../typed-context.ts';
import { dataApiAnswers, operatorRuns, resourcesAreThere, rightsAreThere, serverAnswers } from './checks.ts';
import type { Finding } from './finding.ts';

const marks = { Good: '✔', Bad: '✘', Unknown: '?' } as const;
const colours = { Good: 'green', Bad: 'red', Unknown: 'yellow' } as const;

/** `doctor`: whether Arpeggio works here, and for this caller. The exit code is 1 if something is wrong. */
export async function examine(call: Call): Promise<number> {
  const findings: Finding[] = [await attempt('API server', () => serverAnswers(call))];
  if (findings[0]?.state === 'Good') {
    findings.push(
      ...(await Promise.all([
        attempt('resources', () => resourcesAreThere(call)),
        attempt('operator', () => operatorRuns(call)),
        attempt('data API', () => dataApiAnswers(call)),
        attempt('your rights', () => rightsAreThere(call)),
      ])),
      ...(await troubles(call)),
    );
  }
  const shown = findings.map((finding) => inTypedContext(call, finding));
  if (!printValue(call, shown)) for (const finding of shown) print(call, finding);
  return findings.some(({ state }) => state === 'Bad') ? outcomes.Failed : outcomes.Succeeded;
}

async function attempt(about: string, check: () => Promise<Omit<Finding, 'about'>>): Promise<Finding> {
  try {
    return { about, ...(await check()) };
  } catch (error) {
    return unanswered(about, error);
  }
}

function unanswered(about: string, error: unknown): Finding {
  if (!isKubeError(error)) throw error;
  return { about, state: error.code === 'Forbidden' ? 'Unknown' : 'Bad', sentence: errorText(error) };
}

/** The queues and pools that do not work. Whoever pauses one or wants no pods has decided so. */
async function troubles(call: Call): Promise<readonly Finding[]> {
  const aroundIn = byNamespace(
    await surroundingsOf(call, isSet(call, 'allNamespaces') ? undefined : call.cluster.namespace),
  );
  const found = await Promise.all([
    troublesOf(call, 'queue', listAll<TaskQueue & KubeObject>(call, kinds.queue), (queue) =>
      queue.spec.paused === true ? undefined : (queueTrouble(queue) ?? canvasBound(queue)),
    ),
    troublesOf(call, 'pool', listAll<WorkerPool & KubeObject>(call, kinds.pool), (pool) =>
      pool.spec.paused === true || pool.spec.replicas === 0
        ? undefined
        : poolTrouble(pool, aroundIn(pool.metadata.namespace)),
    ),
  ]);
  return found.flat();
}

async function troublesOf<T extends KubeObject>(
  call: Call,
  kind: Kind,
  listed: Promise<readonly T[]>,
  troubleOf: (object: T) => Why | undefined,
): Promise<readonly Finding[]> {
  try {
    return (await listed).flatMap((object) => {
      const { name, namespace = '' } = object.metadata;
      const about = `${kind}/${name}${isSet(call, 'allNamespaces') ? ` in ${namespace}` : ''}`;
      const why = troubleOf(object);
      // Whoever wrote a maxRunning wants canvases to wait, and still has to hear that they do.
      const state: Finding['state'] = why?.cause === 'MaxRunning' ? 'Good' : 'Bad';
      return why === undefined ? [] : [{ about, state, ...why }];
    });
  } catch (error) {
    // That Arpeggio is not installed has been said.
    return isKubeError(error, 'NotFound') ? [] : [unanswered(`${kind}s`, error)];
  }
}

function print({ terminal }: Call, { about, state, sentence, command }: Finding): void {
  const word = terminal.style(colours[state], `${marks[state]} ${state.padEnd(7)}`);
  terminal.out(`${word}  ${about}: ${plainLine(sentence)}\n`);
  if (command !== undefined) terminal.out(`            Try: ${plainLine(command)}\n`);
}
