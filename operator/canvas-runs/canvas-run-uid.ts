// Generates and recognizes the UIDs of CanvasRuns (runs that have no Workflow object). They are shaped like Kubernetes
// UIDs, but contain a fixed marker and end in a tag that identifies the run's connection.
import { createHash } from 'node:crypto';
import { canvasRunUidMarker as mark } from '#io/worker-driven-runs/run-names.ts';
import { connectionKeyOf, type ConnectionRef } from '../connections/connection-state.ts';

/**
 * The last eight digits of the UIDs of all of a connection's runs. Namespaces may share a Redis, so garbage collection
 * needs to know whose run a UID is.
 */
export function connectionTagOf(ref: ConnectionRef): string {
  return createHash('sha256').update(connectionKeyOf(ref)).digest('hex').slice(0, 8);
}

/** Generates the UID of a new CanvasRun. `random` returns a random number in [0, 1). */
export function newCanvasRunUid(tag: string, random: () => number): string {
  const digits = (count: number): string =>
    Math.floor(random() * 16 ** count)
      .toString(16)
      .padStart(count, '0');
  return `${digits(8)}-${digits(4)}-${mark}-8${digits(3)}-${digits(4)}${tag}`;
}

/** The connection tag in a CanvasRun's UID. Undefined for the UID of a Kubernetes object. */
export function connectionTagIn(uid: string): string | undefined {
  return uid.slice(14, 18) === mark ? uid.slice(-8) : undefined;
}
