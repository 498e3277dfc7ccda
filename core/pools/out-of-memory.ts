// What the operator and both kinds of worker agree on, so that a batch that runs out of GPU memory runs again in halves.

/**
 * Header of a batch that a worker may split. It holds the task's name, because applications copy a task's headers to
 * other tasks.
 */
export const maySplitHeader = 'arpeggio_may_split';

/**
 * Matches the message of an error for lack of GPU memory, also as a pattern in Python. Classes cannot tell: JAX and
 * ONNX Runtime have one for all errors, and redis-py has an `OutOfMemoryError` too.
 */
export const gpuOutOfMemory: RegExp = new RegExp(
  [
    // PyTorch's allocator, and CUDA's own error as PyTorch, ONNX Runtime and CuPy report it.
    '(CUDA|HIP|XPU|MPS backend|CUDA error:|CUDA failure 2:|cudaErrorMemoryAllocation:) out of memory',
    'CUDA_ERROR_OUT_OF_MEMORY|CU(BLAS|DNN)_STATUS_ALLOC_FAILED',
    // CuPy's allocator, JAX and TensorFlow.
    'Out of memory (allocating|while trying to allocate) [0-9]|OOM when allocating tensor',
    // ONNX Runtime's arena, without and with `gpu_mem_limit`.
    'Failed to allocate memory for requested buffer|is smaller than requested bytes of',
  ].join('|'),
);
