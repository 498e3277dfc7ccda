// A stand-in for NVIDIA's libcuda.so.1 and libnvidia-ml.so.1, with the functions that Arpeggio's workers and NVIDIA's
// device plugin call. Every call reads the file that GPU_STAND_IN names, which `stand-in-driver.ts` writes:
//
//   CUDA NVML                                     what cuInit and every call of NVML do: a code, HANG or CRASH
//   UUID PERCENT MIB CODE MIG_DEVICES PROCESSES XID   one line for each GPU; its queries return CODE
//
// With the CODE of a firmware fault, only the temperature returns it, and the utilization is not supported.
#define NVML_NO_UNVERSIONED_FUNC_DEFS
#include <nvml.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { HANG = -1, CRASH = -2, MPS_SERVER_NOT_READY = 807, MAX_GPUS = 8, MAX_MIG_DEVICES = 7 };
static const unsigned long long MIB = 1 << 20, TOTAL_MIB = 40960, RESERVED_MIB = 600;

typedef struct { char uuid[64]; unsigned percent, mib, code, migDevices, processes, xid; } Gpu;
typedef struct { int cuda, nvml; unsigned count; Gpu gpus[MAX_GPUS]; } State;

// As in a container, only the GPUs that NVIDIA_VISIBLE_DEVICES lists exist, if it lists any.
static State readState(void) {
  State state = {0};
  const char *path = getenv("GPU_STAND_IN"), *visible = getenv("NVIDIA_VISIBLE_DEVICES");
  FILE *file = path ? fopen(path, "r") : NULL;
  if (!file) return state;
  Gpu gpu;
  if (fscanf(file, "%d %d", &state.cuda, &state.nvml) == 2)
    while (state.count < MAX_GPUS && fscanf(file, "%63s %u %u %u %u %u %u", gpu.uuid, &gpu.percent, &gpu.mib, &gpu.code,
                                            &gpu.migDevices, &gpu.processes, &gpu.xid) == 7)
      if (!visible || !strstr(visible, "GPU-") || strstr(visible, gpu.uuid)) state.gpus[state.count++] = gpu;
  fclose(file);
  return state;
}

static int act(int behaviour) {
  while (behaviour == HANG) pause();
  if (behaviour == CRASH) raise(SIGSEGV);
  return behaviour;
}

static int hasFirmwareFault(Gpu gpu) { return gpu.code == NVML_ERROR_RESET_REQUIRED || gpu.code == NVML_ERROR_NOT_SUPPORTED; }

int cuDriverGetVersion(int *version) { *version = CUDA_VERSION; return 0; }

// CUDA does not survive a fork. All devices share one primary context here.
static pid_t initializedIn;
static int contextReferences, stickyError;
#define NEED_INIT if (initializedIn != getpid()) return 3

// CUDA reads CUDA_VISIBLE_DEVICES up to the first entry that names no GPU. It shows only one MIG device. NVML ignores both.
static unsigned countForCuda(State state) {
  const char *entry = getenv("CUDA_VISIBLE_DEVICES");
  unsigned count = entry ? 0 : state.count;
  while (entry && count < state.count) {
    size_t length = strcspn(entry, ",");
    int exists = length && strspn(entry, "0123456789") == length && (unsigned)atoi(entry) < state.count;
    for (unsigned at = 0; at < state.count; at++)
      exists |= length > strlen("GPU-") && !strncmp(entry, state.gpus[at].uuid, length);
    if (!exists && !(state.gpus[0].migDevices && !strncmp(entry, "MIG-", strlen("MIG-")))) break;
    count++;
    entry = entry[length] ? entry + length + 1 : NULL;
  }
  return count && state.gpus[0].migDevices ? 1 : count;
}

int cuInit(unsigned flags) {
  if (initializedIn && initializedIn != getpid()) return 3;
  State state = readState();
  if (state.cuda) return act(state.cuda);
  for (unsigned at = 0; at < state.count; at++)
    if (state.gpus[at].code && !hasFirmwareFault(state.gpus[at])) return 999;
  if (!countForCuda(state)) return 100;
  initializedIn = getpid();
  return 0;
}

int cuDevicePrimaryCtxGetState(int device, unsigned *flags, int *isActive) {
  NEED_INIT;
  *isActive = !device && contextReferences;
  return 0;
}

int cuDevicePrimaryCtxRetain(void **context, int device) {
  NEED_INIT;
  *context = &contextReferences;
  contextReferences++;
  return 0;
}

int cuDevicePrimaryCtxRelease_v2(int device) { NEED_INIT; contextReferences--; return 0; }
// A context that a library creates for itself is current only in the thread that has created it.
static __thread void *ownContext, *pushedContext;
int cuCtxCreate_v2(void **context, unsigned flags, int device) { NEED_INIT; *context = ownContext = &ownContext; return 0; }
int cuCtxGetCurrent(void **context) { NEED_INIT; *context = pushedContext ? pushedContext : ownContext; return 0; }
int cuCtxPushCurrent_v2(void *context) { NEED_INIT; pushedContext = context; return 0; }
int cuCtxPopCurrent_v2(void **context) { NEED_INIT; pushedContext = NULL; return 0; }
int cuThreadExchangeStreamCaptureMode(int *mode) { NEED_INIT; return 0; }

// Under MPS, the fault of one client kills the contexts of all others. The state then has the code of that server.
int cuStreamQuery(void *stream) {
  NEED_INIT;
  if (!stickyError && getenv("CUDA_MPS_PIPE_DIRECTORY") && readState().cuda == MPS_SERVER_NOT_READY) stickyError = 700;
  return stickyError;
}

// Not of CUDA: the stand-in for PyTorch calls it in place of a kernel that faults.
void standInFault(int code) { stickyError = code; }

int cuDeviceGetCount(int *count) {
  NEED_INIT;
  *count = countForCuda(readState());
  return 0;
}

int cuGetErrorName(int code, const char **name) {
  switch (code) {
    case 100: *name = "CUDA_ERROR_NO_DEVICE"; break;
    case 700: *name = "CUDA_ERROR_ILLEGAL_ADDRESS"; break;
    case 710: *name = "CUDA_ERROR_ASSERT"; break;
    case 803: *name = "CUDA_ERROR_SYSTEM_DRIVER_MISMATCH"; break;
    case 807: *name = "CUDA_ERROR_MPS_SERVER_NOT_READY"; break;
    default: *name = "CUDA_ERROR_UNKNOWN";
  }
  return 0;
}

// A handle is no pointer: its low byte is the GPU's index plus 1, and the next the MIG device's index plus 1.
static nvmlDevice_t handleOf(unsigned index, unsigned mig) {
  return (nvmlDevice_t){(void *)(uintptr_t)(mig << 8 | (index + 1))};
}
static unsigned indexOf(nvmlDevice_t device) { return ((uintptr_t)device.handle & 255) - 1; }
static unsigned migOf(nvmlDevice_t device) { return (uintptr_t)device.handle >> 8; }

#define READ_STATE State state = readState(); if (state.nvml) return act(state.nvml)
#define FIND_GPU READ_STATE; if (indexOf(device) >= state.count) return NVML_ERROR_INVALID_ARGUMENT; \
  Gpu gpu = state.gpus[indexOf(device)]
#define QUERY_GPU FIND_GPU; if (gpu.code && !hasFirmwareFault(gpu)) return gpu.code

const char *nvmlErrorString(nvmlReturn_t code) {
  if (code == NVML_ERROR_LIB_RM_VERSION_MISMATCH) return "Driver/library version mismatch";
  if (code == NVML_ERROR_RESET_REQUIRED) return "GPU requires reset";
  return code == NVML_ERROR_GPU_IS_LOST ? "GPU is lost" : "Unknown Error";
}

nvmlReturn_t nvmlInit_v2(void) { READ_STATE; return NVML_SUCCESS; }
nvmlReturn_t nvmlInit(void) { return nvmlInit_v2(); }
nvmlReturn_t nvmlShutdown(void) { return NVML_SUCCESS; }
nvmlReturn_t nvmlDeviceGetCount_v2(unsigned *count) { READ_STATE; *count = state.count; return NVML_SUCCESS; }

nvmlReturn_t nvmlDeviceGetHandleByIndex_v2(unsigned index, nvmlDevice_t *handle) {
  nvmlDevice_t device = *handle = handleOf(index, 0);
  QUERY_GPU;
  return NVML_SUCCESS;
}

nvmlReturn_t nvmlDeviceGetHandleByUUID(const char *uuid, nvmlDevice_t *device) {
  READ_STATE;
  for (unsigned at = 0; at < state.count; at++)
    if (!strcmp(uuid, state.gpus[at].uuid)) return nvmlDeviceGetHandleByIndex_v2(at, device);
  return NVML_ERROR_NOT_FOUND;
}

nvmlReturn_t nvmlDeviceGetUUID(nvmlDevice_t device, char *uuid, unsigned length) {
  FIND_GPU;
  if (migOf(device)) snprintf(uuid, length, "MIG-%s-%u", gpu.uuid + strlen("GPU-"), migOf(device) - 1);
  else snprintf(uuid, length, "%s", gpu.uuid);
  return NVML_SUCCESS;
}

nvmlReturn_t nvmlDeviceGetName(nvmlDevice_t device, char *name, unsigned length) {
  snprintf(name, length, "NVIDIA A100-SXM4-40GB");
  return NVML_SUCCESS;
}

nvmlReturn_t nvmlDeviceGetUtilizationRates(nvmlDevice_t device, nvmlUtilization_t *rates) {
  QUERY_GPU;
  if (gpu.migDevices || gpu.code) return NVML_ERROR_NOT_SUPPORTED;
  *rates = (nvmlUtilization_t){.gpu = gpu.percent};
  return NVML_SUCCESS;
}

nvmlReturn_t nvmlDeviceGetTemperature(nvmlDevice_t device, nvmlTemperatureSensors_t sensor, unsigned *celsius) {
  FIND_GPU;
  *celsius = 40;
  return gpu.code;
}

nvmlReturn_t nvmlDeviceGetMemoryInfo_v2(nvmlDevice_t device, nvmlMemory_v2_t *memory) {
  QUERY_GPU;
  if (memory->version != nvmlMemory_v2) return NVML_ERROR_ARGUMENT_VERSION_MISMATCH;
  if (gpu.migDevices && !migOf(device)) return NVML_ERROR_NO_PERMISSION;
  *memory = (nvmlMemory_v2_t){.version = nvmlMemory_v2, .total = TOTAL_MIB * MIB, .reserved = RESERVED_MIB * MIB,
                              .free = (TOTAL_MIB - RESERVED_MIB - gpu.mib) * MIB, .used = gpu.mib * MIB};
  return NVML_SUCCESS;
}

nvmlReturn_t nvmlDeviceGetMemoryInfo(nvmlDevice_t device, nvmlMemory_t *memory) {
  nvmlMemory_v2_t v2 = {.version = nvmlMemory_v2};
  nvmlReturn_t code = nvmlDeviceGetMemoryInfo_v2(device, &v2);
  *memory = (nvmlMemory_t){.total = v2.total, .free = v2.free, .used = v2.used + v2.reserved};
  return code;
}

nvmlReturn_t nvmlDeviceGetComputeRunningProcesses_v3(nvmlDevice_t device, unsigned *count, nvmlProcessInfo_t *infos) {
  QUERY_GPU;
  *count = gpu.processes;
  return gpu.processes ? NVML_ERROR_INSUFFICIENT_SIZE : NVML_SUCCESS;
}

nvmlReturn_t nvmlDeviceGetMigMode(nvmlDevice_t device, unsigned *current, unsigned *pending) {
  QUERY_GPU;
  *current = *pending = NVML_DEVICE_MIG_ENABLE;
  return gpu.migDevices ? NVML_SUCCESS : NVML_ERROR_NOT_SUPPORTED;
}

nvmlReturn_t nvmlDeviceGetMaxMigDeviceCount(nvmlDevice_t device, unsigned *count) {
  QUERY_GPU;
  *count = gpu.migDevices ? MAX_MIG_DEVICES : 0;
  return NVML_SUCCESS;
}

nvmlReturn_t nvmlDeviceGetMigDeviceHandleByIndex(nvmlDevice_t device, unsigned index, nvmlDevice_t *mig) {
  QUERY_GPU;
  *mig = handleOf(indexOf(device), index + 1);
  return index < gpu.migDevices ? NVML_SUCCESS : NVML_ERROR_NOT_FOUND;
}

// Only the device plugin calls the rest.

nvmlReturn_t nvmlDeviceGetMinorNumber(nvmlDevice_t device, unsigned *minor) { *minor = indexOf(device); return NVML_SUCCESS; }

nvmlReturn_t nvmlDeviceGetPciInfo_v3(nvmlDevice_t device, nvmlPciInfo_t *pci) {
  *pci = (nvmlPciInfo_t){.bus = 0xe0 + indexOf(device)};
  snprintf(pci->busId, sizeof pci->busId, "00000000:%02X:00.0", pci->bus);
  return NVML_SUCCESS;
}

nvmlReturn_t nvmlDeviceGetCudaComputeCapability(nvmlDevice_t device, int *major, int *minor) {
  *major = 8, *minor = 0;
  return NVML_SUCCESS;
}

nvmlReturn_t nvmlDeviceGetTopologyCommonAncestor(nvmlDevice_t one, nvmlDevice_t other, nvmlGpuTopologyLevel_t *level) {
  *level = NVML_TOPOLOGY_SYSTEM;
  return NVML_SUCCESS;
}

nvmlReturn_t nvmlDeviceGetNvLinkState(nvmlDevice_t device, unsigned link, nvmlEnableState_t *isActive) {
  return NVML_ERROR_NOT_SUPPORTED;
}

nvmlReturn_t nvmlDeviceGetSupportedEventTypes(nvmlDevice_t device, unsigned long long *types) {
  *types = nvmlEventTypeXidCriticalError;
  return NVML_SUCCESS;
}

nvmlReturn_t nvmlEventSetCreate(nvmlEventSet_t *set) { set->handle = calloc(MAX_GPUS, sizeof(unsigned)); return NVML_SUCCESS; }
nvmlReturn_t nvmlEventSetFree(nvmlEventSet_t set) { free(set.handle); return NVML_SUCCESS; }
nvmlReturn_t nvmlDeviceRegisterEvents(nvmlDevice_t device, unsigned long long types, nvmlEventSet_t set) { return NVML_SUCCESS; }

// The set remembers the last Xid of each GPU, so that it reports each once.
nvmlReturn_t nvmlEventSetWait_v2(nvmlEventSet_t set, nvmlEventData_t *event, unsigned timeoutMs) {
  unsigned *reported = (unsigned *)set.handle;
  for (unsigned waitedMs = 0; waitedMs < timeoutMs; waitedMs += 200, usleep(200000)) {
    State state = readState();
    for (unsigned at = 0; at < state.count; at++) {
      unsigned xid = state.gpus[at].xid, earlier = reported[at];
      reported[at] = xid;
      if (!xid || xid == earlier) continue;
      *event = (nvmlEventData_t){handleOf(at, 0), nvmlEventTypeXidCriticalError, xid, -1, -1};
      return NVML_SUCCESS;
    }
  }
  return NVML_ERROR_TIMEOUT;
}
