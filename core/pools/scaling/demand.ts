// The demand for which a worker pool scales: the number of its tasks that are waiting, held back in the operator by
// backpressure, or in flight.

/** Work that needs worker capacity, counted in messages. */
export interface Demand {
  /** In the broker, and not claimed by any worker. */
  readonly waiting: number;
  /** Due, but held in the engine by backpressure, which keeps the queue in the broker short. */
  readonly held: number;
  /** Claimed by workers, and not finished. */
  readonly inFlight: number;
}

export function sumDemand(demand: Demand): number {
  return demand.waiting + demand.held + demand.inFlight;
}
