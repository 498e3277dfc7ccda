interface Samples {
  readonly tenant: string;
  readonly points: readonly (readonly [x: number, y: number])[];
}

/** The line `y = slope * x`, with its mean squared error on the samples. */
interface Model extends Samples {
  readonly slope: number;
  readonly loss: number;
  readonly epochs: number;
}

const learningRate = 0.05;

export function fetch_samples(tenant: string): Samples {
  return { tenant, points: [1, 2, 3].map((x) => [x, 2 * x]) };
}

export function start_model(samples: Samples): Model {
  return modelOf(samples, 0, 0);
}

export function close_source(tenant: string): string {
  return `closed the source of ${tenant}`;
}

/** One step of gradient descent. Each pass of the loop gets the model of the pass before. */
export function train_epoch(model: Model): Model {
  const gradient = mean(model.points.map(([x, y]) => 2 * x * (model.slope * x - y)));
  return modelOf(model, model.slope - learningRate * gradient, model.epochs + 1);
}

export function release_model({ tenant, epochs }: Model): { released: string; epochs: number } {
  return { released: tenant, epochs };
}

function modelOf({ tenant, points }: Samples, slope: number, epochs: number): Model {
  return { tenant, points, slope, epochs, loss: mean(points.map(([x, y]) => (slope * x - y) ** 2)) };
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}
