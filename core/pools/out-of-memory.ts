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
    '(CUDA|HIP|XPU|MPS backend|(CUDA|HIP)( driver)? error:|CUDA failure 2:|cudaErrorMemoryAllocation:?) out of memory',
    // The same from CTranslate2, and so faster-whisper, from Triton and from PyCUDA.
    String.raw`(CUDA failed with error|\[CUDA\]:|cuMem\w+ failed:) out of memory`,
    // The names of the errors of the driver and of NVIDIA's libraries. cuDNN 9 has renamed its own.
    'CUDA_ERROR_OUT_OF_MEMORY|CU[A-Z]+(_STATUS)?_ALLOC_FAILED|CUDNN_STATUS_INTERNAL_ERROR_DEVICE_ALLOCATION_FAILED',
    // PyTorch with `cudaMallocAsync`, and on a MIG device, where it fails to collect the figures for its own message.
    'Allocation on device|NVML_SUCCESS == r INTERNAL ASSERT FAILED at .*CUDACachingAllocator',
    // CuPy's allocator, JAX and TensorFlow.
    'Out of memory (allocating|while trying to allocate) [0-9]|OOM when allocating tensor',
    String.raw`failed to allocate memory\s+\[`,
    // PaddlePaddle and faiss.
    'Out of memory error on GPU|cudaMalloc error out of memory',
    // ONNX Runtime's arena, without and with `gpu_mem_limit`.
    'Failed to allocate memory for requested buffer|is smaller than requested bytes of',
  ].join('|'),
);
