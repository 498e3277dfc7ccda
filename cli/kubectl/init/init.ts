// The `kubectl arpeggio init` command: runs the user's image in a temporary pod to inspect its Celery app, then prints
// or applies TaskQueues and WorkerPools for it.
import { Unusable } from '../../exit-code.ts';
import { readConnectionSecret } from '../connection-secret.ts';
import { isSet, textOption, type Invocation, type CommandHandler } from '../invocation.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';
import { appManifests } from './app-manifests.ts';
import { applyApp, assertCanApply } from './apply-app.ts';
import { describeApp } from './describe-app.ts';
import { convertWorkload } from './from/init-from.ts';
import { readInitOptions } from './init-options.ts';
import { warnOfSharedQueues } from './shared-queue-warnings.ts';

/** The YAML goes to stdout, and everything else to stderr. */
export const initApp: CommandHandler = async (call) => {
  const from = textOption(call, 'from');
  // By default these signals would end the process at once, and leave the pod behind.
  const ended = new AbortController();
  for (const signal of ['SIGTERM', 'SIGHUP']) process.once(signal, () => ended.abort());
  try {
    const stoppable = { ...call, signal: AbortSignal.any([call.signal, ended.signal]) };
    if (from === undefined) return await initImage(stoppable);
    const { manifests, instructions } = await convertWorkload(stoppable, from);
    await warnOfSharedQueues(call, manifests);
    call.terminal.out(manifests);
    call.terminal.err(instructions);
    return pluginExitCodes.Succeeded;
  } catch (error) {
    if (ended.signal.aborted) return pluginExitCodes.Terminated;
    throw error;
  }
};

async function initImage(call: Invocation): Promise<number> {
  const options = readInitOptions(call);
  if (isSet(call, 'apply')) await assertCanApply(call, options);
  const secret = await readConnectionSecret(call.cluster, options.connection);
  if (secret.is === 'Invalid') throw new Unusable(secret.problem);
  const found = await describeApp(call, options);
  const manifests = appManifests(found, { ...options, namespace: call.cluster.namespace });
  await warnOfSharedQueues(call, manifests);
  if (isSet(call, 'apply')) return applyApp(call, found, options);
  call.terminal.out(manifests);
  return pluginExitCodes.Succeeded;
}
