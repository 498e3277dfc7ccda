/**
 * Monkey-patches a method on a prototype, to plant a bug in all objects of a class. The function that it returns
 * restores the real method.
 */
export function patchMethod<T extends object, K extends keyof T>(
  methods: T,
  name: K,
  wrap: (real: T[K]) => T[K],
): () => void {
  const real = methods[name];
  methods[name] = wrap(real);
  return () => void (methods[name] = real);
}
