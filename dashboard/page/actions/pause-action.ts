import { patchCommand } from '#core/reports/why/suggested-commands.ts';
import { arpeggioPath, patch } from '../connection/request.ts';
import type { Action } from './action.ts';

interface Pausable {
  readonly uid: string;
  readonly namespace: string;
  readonly name: string;
  readonly isPaused: boolean;
}

/** The dashboard action that pauses or resumes a TaskQueue or WorkerPool. While it is paused, workers take no tasks. */
export function pauseAction(
  resource: 'taskqueues' | 'workerpools',
  { uid, namespace, name, isPaused }: Pausable,
): Action {
  // Null removes the field, so that the object again matches a manifest that omits it.
  const spec = { paused: isPaused ? null : true };
  return {
    label: isPaused ? 'Resume' : 'Pause',
    command: patchCommand(resource, { namespace, name }, spec),
    run: async () => {
      await patch(arpeggioPath(resource, namespace, name), { metadata: { uid }, spec });
      return `${isPaused ? 'Resumed' : 'Paused'} ${resource === 'taskqueues' ? 'queue' : 'pool'} ${namespace}/${name}.`;
    },
  };
}
