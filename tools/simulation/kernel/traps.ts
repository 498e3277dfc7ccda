// Keeps the simulation deterministic: while a world runs, any use of real clocks, timers or random numbers throws.
import crypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';
import timers from 'node:timers';
import timersPromises from 'node:timers/promises';

/** The sources of real time and randomness. */
const forbidden: readonly (readonly [object: object, name: string])[] = [
  [globalThis, 'setTimeout'],
  [globalThis, 'setInterval'],
  [globalThis, 'setImmediate'],
  [timers, 'setTimeout'],
  [timers, 'setInterval'],
  [timers, 'setImmediate'],
  [timersPromises, 'setTimeout'],
  [timersPromises, 'setImmediate'],
  [Math, 'random'],
  [performance, 'now'],
  [Date, 'now'],
  [crypto, 'randomUUID'],
  [crypto, 'randomBytes'],
  [globalThis.crypto, 'randomUUID'],
  [process, 'hrtime'],
];

export class Trapped extends Error {}

const RealDate = Date;

/** Allows a date for a given time, which is only arithmetic, but not `new Date()`, which reads the clock. */
class TrappedDate extends RealDate {
  constructor(...args: ConstructorParameters<typeof RealDate> | []) {
    if (args.length === 0) throw new Trapped('new Date() was called inside a simulated world');
    super(...args);
  }
}

/**
 * Makes every use of real time or randomness throw until the returned function is called. Use it only in a thread that
 * does nothing else.
 */
export function setTraps(): () => void {
  const before = forbidden.map(([object, name]) => Object.getOwnPropertyDescriptor(object, name));
  for (const [object, name] of forbidden) {
    const value = (): never => {
      throw new Trapped(`${name} was called inside a simulated world`);
    };
    Object.defineProperty(object, name, { value, configurable: true, writable: true });
  }
  globalThis.Date = TrappedDate as DateConstructor;
  syncBuiltinESMExports();
  return () => {
    forbidden.forEach(([object, name], index) => {
      const descriptor = before[index];
      if (descriptor === undefined) Reflect.deleteProperty(object, name);
      else Object.defineProperty(object, name, descriptor);
    });
    globalThis.Date = RealDate;
    syncBuiltinESMExports();
  };
}
