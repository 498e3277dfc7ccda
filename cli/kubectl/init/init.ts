// The `kubectl arpeggio init` command: runs the user's image in a temporary pod to inspect its Celery app, then prints
// or applies TaskQueues and WorkerPools for it.
import { plainLine } from '#core/base/plain-text.ts';
import { descriptionTerms } from '#core/celery/description-terms.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { Unusable } from '../../exit-code.ts';
import { isSet, type Call, type Perform } from '../call.ts';
import { outcomes } from '../outcome.ts';
import { appManifests } from './app-manifests.ts';
import { applyApp, assertCanApply } from './apply-app.ts';
import type { Start } from './asking-pod.ts';
import { readInitOptions, type InitOptions } from './init-options.ts';
import type { FoundApp } from './pool-passages.ts';
import { runAskingPod, type Outcome } from './run-asking-pod.ts';

const shownLines = 20;

type Way = Omit<Start, 'namespaceChoosesUser'>;

/** The YAML goes to stdout, and everything else to stderr. */
export const initApp: Perform = async (call) => {
  const options = readInitOptions(call);
  // By default these signals would end the process at once, and leave the pod behind.
  const ended = new AbortController();
  for (const signal of ['SIGTERM', 'SIGHUP']) process.once(signal, () => ended.abort());
  try {
    if (isSet(call, 'apply')) await assertCanApply(call, options);
    const found = await describeApp({ ...call, signal: AbortSignal.any([call.signal, ended.signal]) }, options);
    if (isSet(call, 'apply')) return await applyApp(call, found, options);
    call.terminal.out(appManifests(found, { ...options, namespace: call.cluster.namespace }));
    return outcomes.Succeeded;
  } catch (error) {
    if (ended.signal.aborted) return outcomes.Terminated;
    throw error;
  }
};

async function describeApp(call: Call, options: InitOptions): Promise<FoundApp> {
  const { terminal } = call;
  const tried: (Way & { readonly says: string; readonly log: readonly string[] })[] = [];
  for (const way of waysOf(options)) {
    const how = `${way.python.join(' ')}${way.usesEntrypoint ? '' : ', without the ENTRYPOINT'}`;
    terminal.err(`running ${plainLine(options.pod.image)} in namespace ${call.cluster.namespace} (${how})\n`);
    const outcome = await runOnAnyCluster(call, options, way);
    if (outcome.is === 'Described') {
      const skipped = tried.find(({ python }) => python === way.python);
      if (skipped !== undefined) showLog(call, skipped.log);
      return { app: outcome.app, ...way, entrypointFailure: skipped?.says };
    }
    if (outcome.is === 'Failed') {
      showLog(call, outcome.log);
      throw new Unusable(`${options.pod.image}: ${outcome.says}`);
    }
    tried.push({ ...way, ...outcome });
  }
  const names = [...new Set(tried.map(({ python }) => python.join(' ')))].join(' or ');
  showLog(call, tried.at(-1)?.log ?? []);
  throw new Unusable(
    `${options.pod.image} cannot start ${names} (${tried.at(-1)?.says}); name its Python with --python, such as /app/.venv/bin/python`,
  );
}

/**
 * Lists the ways to start Python, in the order in which they are tried. Docker's way comes first: the ENTRYPOINT gets
 * the command.
 */
function waysOf({ python, triesEntrypoint }: InitOptions): readonly Way[] {
  return (python === undefined ? [['python'], ['python3']] : [python]).flatMap((each) =>
    (triesEntrypoint ? [true, false] : [false]).map((usesEntrypoint) => ({ python: each, usesEntrypoint })),
  );
}

async function runOnAnyCluster(call: Call, options: InitOptions, way: Way): Promise<Outcome> {
  try {
    return await runAskingPod(call, options, { ...way, namespaceChoosesUser: false });
  } catch (error) {
    if (!isKubeError(error, 'Forbidden') || !error.message.includes('security context constraint')) throw error;
    return runAskingPod(call, options, { ...way, namespaceChoosesUser: true });
  }
}

function showLog({ terminal }: Call, log: readonly string[]): void {
  const lines = log.filter((line) => line.trim() !== '' && line !== descriptionTerms.begun);
  for (const line of lines.slice(-shownLines)) terminal.err(`  | ${plainLine(line.slice(0, 300))}\n`);
}
