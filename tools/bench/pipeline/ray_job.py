"""Ray Data's side of the row `pipeline`. Prints the seconds from the start of the first batch to the last result.

Each stage is a pool of actors, all of which have started before the first batch.
"""

from __future__ import annotations

import logging
import sys
import time
from typing import Any, Callable

import numpy as np
import pipeline_stages as stages
import ray


class Actor:
    def __init__(self, stage: Callable[[list[Any]], list[Any]]) -> None:
        self._stage = stage

    def __call__(self, batch: dict[str, Any]) -> dict[str, Any]:
        since = batch['since'] if 'since' in batch else np.full(len(batch['id']), time.time())
        return {'since': since, 'id': np.array(self._stage(batch['id'].tolist()))}


def seconds_for(items: int, decoders: int) -> float:
    dataset = ray.data.range(items, override_num_blocks=max(1, items // stages.BATCH_SIZE)).materialize()
    # Ray would fuse neighbouring stages that request equal resources.
    for stage, size, cpus in ((stages.decode, decoders, 0.01), (stages.infer, 1, 0.02), (stages.save, 1, 0.03)):
        actors = ray.data.ActorPoolStrategy(size=size)
        dataset = dataset.map_batches(
            Actor, fn_constructor_args=[stage], batch_size=stages.BATCH_SIZE, compute=actors, num_cpus=cpus
        )
    saved, first, last = [], float('inf'), 0.0
    for batch in dataset.iter_batches(batch_size=None):
        saved += batch['id'].tolist()
        first, last = min(first, batch['since'].min()), time.time()
    if sorted(saved) != list(range(items)):
        raise ValueError(f'Ray Data has saved {len(saved)} items instead of the numbers below {items}')
    return last - first


ray.init(
    address='local',
    include_dashboard=False,
    logging_level=logging.ERROR,
    object_store_memory=500 << 20,
    _node_ip_address='127.0.0.1',
    _temp_dir=sys.argv[3],
)
context = ray.data.DataContext.get_current()
context.enable_progress_bars = False
context.wait_for_min_actors_s = 120
seconds = seconds_for(int(sys.argv[1]), int(sys.argv[2]))
ray.shutdown()
sys.stdout.write(f'seconds: {seconds}\n')
