// The order of preference among worker pools that serve the same queue. The autoscaler assigns waiting work to pools in
// this order.

/** The facts that determine the rank of a pool. */
export interface OrderedPool {
  readonly name: string;
  /** RFC 3339. */
  readonly createdAt: string;
  readonly isFixed: boolean;
  readonly queueCount: number;
  /** `preference` in the pool's spec. */
  readonly preference: number;
}

/**
 * Work goes first to the pool with the highest preference. Ties go to pools of a fixed size, whose pods exist anyway,
 * then to pools that serve fewer queues and so have less other work, then to the older pool. The order is total, so
 * that every operator divides work in the same way.
 */
export function comparePools(one: OrderedPool, other: OrderedPool): number {
  return (
    other.preference - one.preference ||
    Number(other.isFixed) - Number(one.isFixed) ||
    one.queueCount - other.queueCount ||
    compareText(one.createdAt, other.createdAt) ||
    compareText(one.name, other.name)
  );
}

function compareText(one: string, other: string): number {
  return one < other ? -1 : Number(one > other);
}
