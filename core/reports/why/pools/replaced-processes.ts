// Part of `kubectl arpeggio why`: how often the pods of a WorkerPool have replaced a process, and after which task.
import { logOptionsOf } from '../suggested-commands.ts';
import { pluralize, type ObservedPool, type Why } from '../why.ts';

export function describeReplacedProcesses(pool: ObservedPool): Why | undefined {
  const { metadata, status } = pool;
  const { replacedProcesses: pods = [] } = status ?? {};
  if (pods[0] === undefined) return undefined;
  const { pod, task, cudaError, at } = pods[0];
  const total = pods.reduce((sum, { count }) => sum + count, 0);
  const cause =
    cudaError === undefined
      ? `${task} did not stop after a cancel or its timeLimit`
      : `${task} ended with a dead ${cudaError.startsWith('CUDA_') ? 'CUDA context' : 'vLLM engine'} (${cudaError})`;
  return {
    sentence: `a process was replaced ${pluralize(total, 'time')}, last at ${at} in pod ${pod}, because ${cause}`,
    command: `kubectl logs -n ${metadata.namespace} ${pod} ${logOptionsOf(pool)}`.trim(),
  };
}
