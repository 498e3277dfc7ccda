// The dialog that scales a WorkerPool from the pool's page.
import { useState, type SyntheticEvent } from 'react';
import { patchCommand } from '#core/reports/why/suggested-commands.ts';
import type { WorkerPool, WorkerPoolSpec } from '#core/resources/worker-pool/worker-pool.ts';
import { describeFailedAction, Problem } from '../connection/problem.ts';
import { arpeggioPath, patch, readJson } from '../connection/request.ts';
import { CopyCommand } from '../parts/copy-command.tsx';
import { actionStatus, Dialog } from './action-buttons.tsx';

interface ScaleFormProps {
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
  readonly spec: WorkerPoolSpec;
  readonly close: () => void;
}

/** Asks for the minimum and maximum replicas of an autoscaled pool, or the replica count of a fixed-size pool. */
export function ScaleForm({ namespace, name, uid, spec, close }: ScaleFormProps) {
  const [chosen] = useState({ namespace, name, uid });
  const { autoscaling, replicas = 1 } = spec;
  const [min, setMin] = useState(String(autoscaling?.minReplicas ?? 0));
  const [max, setMax] = useState(String(autoscaling?.maxReplicas ?? replicas));
  const [errorMessage, setErrorMessage] = useState('');
  const { path, change, command } = scaleRequestOf({ namespace, name, spec }, Number(min), Number(max));
  const save = (event: SyntheticEvent): void => {
    event.preventDefault();
    const saved = (): void => {
      actionStatus.set({ text: `Scaled pool ${namespace}/${name}.` });
      close();
    };
    patchChosen(chosen, path, change).then(saved, (error: unknown) => setErrorMessage(describeFailedAction(error)));
  };
  return (
    <Dialog title={`How many pods may ${name} have?`} close={close}>
      <form onSubmit={save} className="scale">
        {autoscaling === undefined ? null : <NumberField label="At least" value={min} change={setMin} />}
        <NumberField label={autoscaling === undefined ? 'Pods' : 'At most'} value={max} change={setMax} />
        {errorMessage === '' ? null : (
          <p className="refused" role="alert">
            {errorMessage}
          </p>
        )}
        <CopyCommand command={command} label="The same in a terminal" />
        <footer>
          <button type="button" onClick={close}>
            Close
          </button>
          <button type="submit" className="main">
            Scale
          </button>
        </footer>
      </form>
    </Dialog>
  );
}

/** The `scale` subresource ignores a UID in the patch, so the pool is read first. */
async function patchChosen(chosen: Omit<ScaleFormProps, 'close' | 'spec'>, path: string, spec: object): Promise<void> {
  const { namespace, name, uid } = chosen;
  const { metadata } = await readJson<WorkerPool>(arpeggioPath('workerpools', namespace, name));
  if (metadata.uid !== uid)
    throw new Problem(
      'Refused',
      `The pool ${name} was deleted and created again. Close this dialog, and check it first.`,
    );
  await patch(path, { metadata: { uid }, spec });
}

/**
 * Builds the patch and the equivalent command. A fixed-size pool uses the `scale` subresource, because a user may be
 * allowed to scale it without being allowed to edit it.
 */
function scaleRequestOf({ namespace, name, spec }: Omit<ScaleFormProps, 'close' | 'uid'>, min: number, max: number) {
  const pool = arpeggioPath('workerpools', namespace, name);
  if (spec.autoscaling === undefined) {
    const command = `kubectl scale workerpool ${name} -n ${namespace} --replicas ${max}`;
    return { path: `${pool}/scale`, change: { replicas: max }, command };
  }
  const change = { autoscaling: { minReplicas: min, maxReplicas: max } };
  return { path: pool, change, command: patchCommand('workerpools', { namespace, name }, change) };
}

interface NumberFieldProps {
  readonly label: string;
  readonly value: string;
  readonly change: (value: string) => void;
}

function NumberField({ label, value, change }: NumberFieldProps) {
  return (
    <label>
      {label}
      <input
        type="number"
        min={0}
        max={10_000}
        required
        value={value}
        onChange={(event) => {
          change(event.target.value);
        }}
      />
    </label>
  );
}
