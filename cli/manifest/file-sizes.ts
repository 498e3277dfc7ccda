// Size limits for the files that the CLI reads, and the error message for a file that exceeds one.
import { limits } from '#core/base/limits.ts';

const mebibyte = 1024 * 1024;

/**
 * More than five times the largest object that a cluster accepts. Parsing YAML takes up to a hundred times its size in
 * memory.
 */
export const maxManifestBytes = 8 * mebibyte;
/** Celery's JSON of a canvas is many times larger than the Workflow that it is converted to. */
export const maxCanvasFileBytes = limits.storedCanvasBytes;
/** A pulled run includes the results of its tasks. This is the maximum length of a string in Node. */
export const maxPulledRunBytes = 511 * mebibyte;

/** The error message for a file that is too large. The caller prepends the file's name. */
export function tooLargeText(maxBytes: number): string {
  const advice = 'check that it is the right file, split it, or let a task load large data';
  return (
    `is larger than ${maxBytes / mebibyte} MiB, and a cluster rejects Workflows above ${limits.specBytes / 1024} ` +
    `KiB; ${advice}`
  );
}
