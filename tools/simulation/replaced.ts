/**
 * Monkey-patches a method on a prototype, to plant a bug in all objects of a class. The function that it returns
 * restores the real method.
 */
export function replaced<T extends object, K extends keyof T>(
  methods: T,
  name: K,
  instead: (real: T[K]) => T[K],
): () => void {
  const real = methods[name];
  methods[name] = instead(real);
  return () => void (methods[name] = real);
}
