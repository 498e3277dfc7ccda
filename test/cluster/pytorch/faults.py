"""The app of `examples/pytorch`, with faults that the test switches on through files beside the checkpoints."""

import ctypes
import os
import time

import tasks
from tasks import CHECKPOINTS, app  # noqa: F401
from torch import AcceleratorError
from torch.optim.optimizer import register_optimizer_step_post_hook

POD = os.environ['ARPEGGIO_POD_NAME']
CUDA_ERROR_ASSERT = 710
embed = tasks.Encoder.embed


def embed_on_stand_in(encoder, texts):
    """The example's bad item causes a device-side assert of the stand-in driver, and every later call then fails."""
    os.environ['GPU_STAND_IN'] = str(CHECKPOINTS / 'driver-state')
    driver = ctypes.CDLL(str(CHECKPOINTS / 'libcuda.so.1'))
    driver.cuInit(0)
    driver.cuDevicePrimaryCtxRetain(ctypes.byref(ctypes.c_void_p()), 0)
    if 404 in texts and (CHECKPOINTS / 'asserts').exists():
        driver.standInFault(CUDA_ERROR_ASSERT)
    if driver.cuStreamQuery(None):
        raise AcceleratorError('CUDA error: device-side assert triggered')
    return embed(encoder, texts)


tasks.Encoder.embed = embed_on_stand_in


@register_optimizer_step_post_hook
def slow_down(optimizer, *_):
    """Slows a training down from its eleventh epoch, which follows the first checkpoint."""
    optimizer.steps = getattr(optimizer, 'steps', 0) + 1
    if optimizer.steps > 30 and (CHECKPOINTS / 'slow').exists():
        (CHECKPOINTS / 'training').write_text(POD)
        time.sleep(0.5)
