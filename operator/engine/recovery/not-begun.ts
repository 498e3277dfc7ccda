/**
 * Thrown when a run cannot start in this operator although nothing is wrong with the run or its store: another operator
 * leads, or the connection was closed in the meantime. The operator that leads then starts it.
 */
export class NotBegun extends Error {
  override readonly name = 'NotBegun';
}
