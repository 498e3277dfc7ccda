// Removes from the worker container of a followed Deployment what cannot work in a WorkerPool, whose launcher names the
// worker, connects it and stops it.
import { defined } from '#core/base/defined.ts';
import { hasWorkerName } from '#core/celery/command-line/worker-settings.ts';
import { celeryVariables } from '#core/resources/worker-pool/celery-worker.ts';
import type { WorkerPoolSpec } from '#core/resources/worker-pool/worker-pool.ts';
import type { Changed } from './workload-security.ts';
import { commandsOf, maxParsedLength, type Container } from './workload-template.ts';

/** Celery reads its options from variables too. These would contradict the pool, which has no option to override them. */
const contradictingVariable =
  /^(ARPEGGIO_.*|REMAP_SIGTERM|CELERY_WORKER_(AUTOSCALE|BEAT|PURGE|EXCLUDE_QUEUES|DETACH))$/;

export function adaptWorker(container: Container, own: WorkerPoolSpec): Changed<Container> {
  const {
    command: _command,
    args: _args,
    startupProbe,
    livenessProbe,
    readinessProbe,
    lifecycle,
    ...others
  } = container;
  const { preStop, postStart } = { ...lifecycle };
  const probes = Object.entries(defined({ livenessProbe, readinessProbe }))
    .filter(([field]) => !(field in own))
    .map(([field, probe]) => ({ field, probe, why: whyProbeFails(container, probe.exec?.command) }));
  const variables = (container.env ?? []).map((variable) => ({ variable, why: whyReplaced(variable.name, own) }));
  return {
    value: {
      ...others,
      ...Object.fromEntries(probes.flatMap(({ field, probe, why }) => (why === undefined ? [[field, probe]] : []))),
      ...(postStart && { lifecycle: { postStart } }),
      env: variables.flatMap(({ variable, why }) => (why === undefined ? [variable] : [])),
    },
    changes: [
      ...probes.map(({ field, why }) => why && `the ${field} is left out, because ${why}`),
      startupProbe && "the startupProbe is replaced by the pool's, which waits until the worker is online",
      preStop && 'the preStop hook is left out, because the pool lets running tasks finish itself',
      ...variables.map(({ variable, why }) => why && `the variable ${variable.name} ${why}`),
    ].filter((change) => change !== undefined),
  };
}

function whyProbeFails(container: Container, words: readonly string[] = []): string | undefined {
  const command = words.join(' ').slice(0, maxParsedLength);
  if (/celery.*\b(inspect|status|ping)\b/s.test(command))
    return 'it asks Celery through the broker, as celery inspect does; the pool restarts a hung worker itself';
  if (/\b(pgrep|pidof|ps)\b.*celery/s.test(command))
    return "it looks for Celery's command line, which the pool replaces";
  if (commandsOf(container).some((each) => hasWorkerName(command, each)))
    return 'it has the name that --hostname gives the worker, and the pool names each worker celery@POD';
  return /\.pid\b/.test(command) ? 'the pool writes no pidfile' : undefined;
}

function whyReplaced(name: string, { celery }: WorkerPoolSpec): string | undefined {
  if (name === 'CELERY_RESULT_BACKEND' && celery?.keep?.includes('ResultBackend') === true) return undefined;
  if (celeryVariables.some((each) => each === name)) return "comes from the connection of the pool's queues";
  return contradictingVariable.test(name) ? 'is left out, because it would contradict the pool' : undefined;
}
