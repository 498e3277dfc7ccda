// A step of `npm run demo` that runs the ML example a second time, to show the result cache, a GPU pod that starts in
// advance, and the cost of a run.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '../cluster/kube-api.ts';
import { ROOT } from '../../scripts/command.ts';
import type { Kubectl } from './kubectl.ts';
import { isAllAtZero, emptyObservation, observe } from './observation.ts';
import type { Verdict } from './expectations.ts';
import { watchWorkflows } from './run-examples.ts';

const workflow = 'ml-pipeline-again';
const TIMEOUT_MS = 180_000;

/** Waits until all pools are at zero, applies the Workflow under a new name, and prints what it and the GPU pool do. */
export async function runPipelineAgain(
  kubectl: Kubectl,
  namespace: string,
  print: (line: string) => void,
): Promise<Verdict> {
  await until('every pool at zero', TIMEOUT_MS, async () =>
    isAllAtZero(await observe(kubectl, namespace, emptyObservation)),
  );
  const first = readFileSync(join(ROOT, 'examples/ml-pipeline/workflow.yaml'), 'utf8');
  await kubectl.run(['apply', '-n', namespace, '-f', '-'], first.replace('name: ml-pipeline', `name: ${workflow}`));
  const seen = await watchWorkflows(kubectl, namespace, {
    withinMs: TIMEOUT_MS,
    tell: (line) => {
      if (line.startsWith(`workflow ${workflow} `) || line.startsWith('pool gpu ')) print(line);
    },
  });
  // The workers' last attempt events arrive after the run has ended. Until then the cost may show no GPU time.
  const settled = ['wait', `workflow/${workflow}`, '--for=jsonpath={.status.cost.settled}=true', '--timeout=60s'];
  const hasCost = await kubectl.run([...settled, '-n', namespace]).then(
    () => true,
    () => false,
  );
  print(`\n${await kubectl.run(['get', 'workflows', 'ml-pipeline', workflow, '-n', namespace, '-o', 'wide'])}`);
  const { state, cached } = seen.workflows.get(workflow) ?? {};
  return {
    workflow,
    says: 'Succeeded, with its four batches from the cache, and shows what it cost',
    kept: state === 'Succeeded' && cached === 4 && hasCost,
  };
}
