type Class = abstract new (...args: never[]) => object;

/**
 * Makes `instanceof` work across the ES module and CommonJS builds of the client. A program that loads it with both
 * `import` and `require` has two copies of each class, so instances are recognized by a registered symbol instead.
 */
export function shareInstanceOf(kind: Class, name: string): void {
  const mark = Symbol.for(`arpeggio.${name}`);
  Object.defineProperty(kind.prototype, mark, { value: true });
  Object.defineProperty(kind, Symbol.hasInstance, {
    value(this: Class, value: unknown): boolean {
      // A subclass inherits this function, and must keep the default behaviour.
      if (this !== kind) return Function.prototype[Symbol.hasInstance].call(this, value);
      return typeof value === 'object' && value !== null && mark in value;
    },
  });
}
