import { createHash } from 'node:crypto';
import { objectlessUidMark as mark } from '#io/sent-canvases/run-names.ts';
import { connectionKeyOf, type ConnectionRef } from '../connections/connection-state.ts';

/** The last eight digits of the UIDs of all runs that a connection keeps. Namespaces may share a Redis, and its sweeps. */
export function tagOf(ref: ConnectionRef): string {
  return createHash('sha256').update(connectionKeyOf(ref)).digest('hex').slice(0, 8);
}

/** The UID for a new run without an object. `chance` gives a random number in [0, 1). */
export function newObjectlessUid(tag: string, chance: () => number): string {
  const digits = (count: number): string =>
    Math.floor(chance() * 16 ** count)
      .toString(16)
      .padStart(count, '0');
  return `${digits(8)}-${digits(4)}-${mark}-8${digits(3)}-${digits(4)}${tag}`;
}

/** Undefined for the UID of an object. */
export function tagIn(uid: string): string | undefined {
  return uid.slice(14, 18) === mark ? uid.slice(-8) : undefined;
}
