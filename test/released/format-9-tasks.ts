// The task with which `format-9-stages.ts` stores a binary result and its preview.
export function train(epochs: number): object {
  return { weights: new Float32Array([0.5, 1.5]), accuracy: epochs / 10 };
}
