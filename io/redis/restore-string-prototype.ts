// Undoes a slowdown of all string methods that loading ioredis 6 causes.

/**
 * ioredis declares a class that extends `String`, for which V8 turns `String.prototype` into a dictionary. V8 then no
 * longer inlines methods such as `charCodeAt`, and scanning JSON takes three times as long. Enumerating an object makes
 * V8 convert its prototypes back. Call this after ioredis has loaded. It changes nothing that a program can see.
 */
export function restoreStringPrototype(): void {
  for (const _key in Object.create(String.prototype)) break;
}
