/** Splits `shop.tasks.add` into `shop.tasks.` and `add`. A name without a module, or that ends in a dot, is not split. */
export function splitTaskName(task: string): readonly [module: string, func: string] {
  const start = task.endsWith('.') ? 0 : task.lastIndexOf('.') + 1;
  return [task.slice(0, start), task.slice(start)];
}

/** The name of a task without its module. */
export function functionNameOf(task: string): string {
  return splitTaskName(task)[1];
}
