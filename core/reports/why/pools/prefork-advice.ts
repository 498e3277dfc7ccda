// Advice for the two errors that PyTorch raises in the processes of Celery's prefork pool. `why` and `init` give it.

export const cudaForkError = 'Cannot re-initialize CUDA in forked subprocess';

export const cudaForkAdvice =
  'Use CUDA only in worker_process_init and in tasks, and set the variable PYTORCH_NVML_BASED_CUDA_CHECK=1 if an ' +
  "import calls torch.cuda.is_available(). Or, from Celery 5.7 on, set worker_pool_start_method = 'spawn' in the " +
  'app. Both keep time limits, which celery.pool: solo or threads would not';

/** Returns what to do if the text contains one of these errors. */
export function preforkAdviceFor(text: string): string | undefined {
  if (text.includes(cudaForkError)) return cudaForkAdvice;
  return text.includes('daemonic processes are not allowed to have children')
    ? 'To let tasks start processes, as a DataLoader does, set celery.allowChildProcesses: true in the WorkerPool'
    : undefined;
}

export function withPreforkAdvice(text: string): string {
  const advice = preforkAdviceFor(text);
  return advice === undefined ? text : `${text.replace(/\.$/, '')}. ${advice}`;
}
