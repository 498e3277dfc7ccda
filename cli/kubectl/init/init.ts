// The `kubectl arpeggio init` command: runs the user's image in a temporary pod to inspect its Celery app, then prints
// or applies TaskQueues and WorkerPools for it.
import { plainLine } from '#core/base/plain-text.ts';
import { describeAppProtocol } from '#core/celery/describe-app-protocol.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { Unusable } from '../../exit-code.ts';
import { isSet, type Invocation, type CommandHandler } from '../invocation.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';
import { appManifests } from './app-manifests.ts';
import { applyApp, assertCanApply } from './apply-app.ts';
import type { StartMethod } from './inspection-pod.ts';
import { readInitOptions, type InitOptions } from './init-options.ts';
import type { InspectedApp } from './pool-sections.ts';
import { runInspectionPod, type InspectionOutcome } from './run-inspection-pod.ts';
import { warnOfSharedQueues } from './shared-queue-warnings.ts';

const shownLines = 20;

type PythonInvocation = Omit<StartMethod, 'namespaceChoosesUser'>;

/** The YAML goes to stdout, and everything else to stderr. */
export const initApp: CommandHandler = async (call) => {
  const options = readInitOptions(call);
  // By default these signals would end the process at once, and leave the pod behind.
  const ended = new AbortController();
  for (const signal of ['SIGTERM', 'SIGHUP']) process.once(signal, () => ended.abort());
  try {
    if (isSet(call, 'apply')) await assertCanApply(call, options);
    const found = await describeApp({ ...call, signal: AbortSignal.any([call.signal, ended.signal]) }, options);
    const manifests = appManifests(found, { ...options, namespace: call.cluster.namespace });
    await warnOfSharedQueues(call, manifests);
    if (isSet(call, 'apply')) return await applyApp(call, found, options);
    call.terminal.out(manifests);
    return pluginExitCodes.Succeeded;
  } catch (error) {
    if (ended.signal.aborted) return pluginExitCodes.Terminated;
    throw error;
  }
};

async function describeApp(call: Invocation, options: InitOptions): Promise<InspectedApp> {
  const { terminal } = call;
  const tried: (PythonInvocation & { readonly says: string; readonly log: readonly string[] })[] = [];
  for (const way of pythonInvocationsOf(options)) {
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
    `${options.pod.image} cannot start ${names} (${tried.at(-1)?.says}); specify the image's Python ` +
      'interpreter with --python, such as /app/.venv/bin/python',
  );
}

/**
 * Lists the ways to start Python, in the order in which they are tried. Docker's way comes first: the ENTRYPOINT gets
 * the command.
 */
function pythonInvocationsOf({ python, triesEntrypoint }: InitOptions): readonly PythonInvocation[] {
  return (python === undefined ? [['python'], ['python3']] : [python]).flatMap((each) =>
    (triesEntrypoint ? [true, false] : [false]).map((usesEntrypoint) => ({ python: each, usesEntrypoint })),
  );
}

async function runOnAnyCluster(
  call: Invocation,
  options: InitOptions,
  way: PythonInvocation,
): Promise<InspectionOutcome> {
  try {
    return await runInspectionPod(call, options, { ...way, namespaceChoosesUser: false });
  } catch (error) {
    if (!isKubeError(error, 'Forbidden') || !error.message.includes('security context constraint')) throw error;
    return runInspectionPod(call, options, { ...way, namespaceChoosesUser: true });
  }
}

function showLog({ terminal }: Invocation, log: readonly string[]): void {
  const lines = log.filter((line) => line.trim() !== '' && line !== describeAppProtocol.begun);
  for (const line of lines.slice(-shownLines)) terminal.err(`  | ${plainLine(line.slice(0, 300))}\n`);
}
