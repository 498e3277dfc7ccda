// Builds the link from a task attempt to the team's own log system, such as Loki, from a URL template in an annotation
// of the WorkerPool.
import { timeOf } from '../attempts/show/task-object.ts';
import { msOf } from '#core/base/iso-date.ts';
import { logLimits } from './stored-log.ts';

/** The annotation that holds the template. */
export const logUrlAnnotation = 'arpeggio.dev/log-url';

export interface LoggingPool {
  readonly metadata: { readonly name: string; readonly annotations?: Readonly<Record<string, string>> | undefined };
}

/** What is known about the attempt. */
export interface LogLinkContext {
  readonly namespace: string;
  readonly workflow?: string | undefined;
  readonly pool?: string | undefined;
  readonly pod?: string | undefined;
  readonly taskId?: string | undefined;
  readonly from?: string | undefined;
  readonly to?: string | undefined;
}

/** The pool of an attempt. Its pods are named `<pool>-<template>-<pod>`. */
export function poolOfAttempt<Pool extends LoggingPool>(
  pools: readonly Pool[],
  { pool, pod }: LogLinkContext,
): Pool | undefined {
  const name = pool ?? pod?.replace(/(?:-[a-z0-9]+)?-[a-z0-9]+$/, '');
  return pools.find(({ metadata }) => metadata.name === name);
}

/** If the pool of an attempt is unknown, a template is used only if all pools have the same one. */
export function logUrlTemplateFor(pools: readonly LoggingPool[], context: LogLinkContext): string | undefined {
  const pool = poolOfAttempt(pools, context);
  const templates = new Set((pool ? [pool] : pools).map(({ metadata }) => metadata.annotations?.[logUrlAnnotation]));
  return templates.size === 1 ? [...templates][0] : undefined;
}

/**
 * Fills in a template such as `https://logs.example/?pod={pod}&task={taskId}&from={from}&to={to}`. Other braces are
 * left alone, such as those of a Loki query.
 */
export function logLink(template: string, context: LogLinkContext, nowMs: number): string {
  const { namespace, workflow, pool, pod, taskId } = context;
  const from = context.from ?? timeOf(nowMs - logLimits.ageMs);
  const to = context.to ?? timeOf(nowMs);
  // Widen the range: times in a status are truncated to seconds, and the line about a failure is logged after the end.
  const fromMs = String(msOf(from) - 1_000);
  const toMs = String(msOf(to) + 5_000);
  const values: Readonly<Record<string, string | undefined>> = {
    namespace,
    workflow,
    pool,
    pod,
    taskId,
    from,
    to,
    fromMs,
    toMs,
  };
  return template.replaceAll(/\{(\w+)\}/g, (placeholder, name: string) =>
    Object.hasOwn(values, name) ? encodeURIComponent((values[name] ?? '').toWellFormed()) : placeholder,
  );
}
