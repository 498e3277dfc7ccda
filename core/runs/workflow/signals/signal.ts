// The stored form of a signal: what a user or an app sent to one `wait` step of a run, and who sent it.

import type { JsonText } from '#core/base/json-text.ts';
import type { Plan } from '#core/runs/canvas/plan.ts';
import type { ExpandedMaps } from '#core/runs/workflow/state/expanded-map.ts';
import { slotOf } from '#core/runs/workflow/state/layout.ts';
import { memberOf } from '#core/runs/workflow/state/map-instance.ts';

export interface Signal {
  /** Null if the sender rejected the step. */
  readonly value: JsonText;
  /** The reason for a rejection, which makes the step fail. */
  readonly failure?: string;
  readonly sender: string;
  /** Whether Kubernetes authenticated the sender. */
  readonly verified: boolean;
  readonly note?: string;
  /** When it was accepted, in epoch milliseconds by the clock of the run's Redis. */
  readonly atMs: number;
  readonly round: number;
  /** With `keepSignal`, whose key has no attempt: the pass for which it was sent, from 1. */
  readonly pass?: number;
}

/** The signals of a run, by `signalKeyOf`. */
export type Signals = ReadonlyMap<string, Signal>;

/**
 * The step that a signal is for, and its index in each map and loop around it, the outermost first. A state slot cannot
 * serve as the address, because an early signal may arrive before the slot exists.
 */
export interface SignalAddress {
  readonly step: number;
  readonly positions: readonly number[];
}

export function signalKeyOf({ step, positions }: SignalAddress): string {
  return [step, ...positions].join('.');
}

export function addressOfSignal(key: string): SignalAddress {
  const [step = 0, ...positions] = key.split('.').map(Number);
  return { step, positions };
}

/** Undefined while a map or loop around the step has not begun. */
export function slotOfSignal(plan: Plan, maps: ExpandedMaps, { step, positions }: SignalAddress): number | undefined {
  const member = memberOf(plan, maps, step, positions);
  return member === undefined ? undefined : slotOf(plan, maps, step, member);
}

export function withoutSignals(signals: Signals | undefined, keys: readonly string[]): Signals | undefined {
  if (signals === undefined || keys.length === 0) return signals;
  const remaining = new Map(signals);
  for (const key of keys) remaining.delete(key);
  return remaining;
}
