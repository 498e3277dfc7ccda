// How a worker of either runtime checks a results Redis that is not the server with its lease.

/** The lease reports `lacksResults` once a ping has had no reply for `withinMs`. */
export const resultsPing = { everyMs: 2_000, withinMs: 8_000 } as const;
