// The dashboard's data-fetching hooks. They load a value from the server, and reload it on a timer, when a version
// changes, and after an action. `Loaded` shows the result.
import { useCallback, useEffect, useRef, useState } from 'react';
import { readResultOf, type ReadResult } from '#core/base/read-result.ts';
import { Observable, useObservable } from './observable.ts';
import { asProblem, type Problem } from './problem.ts';
import { Poller } from './poller.ts';

export type Read<Value> = ReadResult<Value, Problem>;

export interface Remote<Value> {
  /** Undefined while the first request is running. */
  readonly result: Read<Value> | undefined;
  /** The value of `result`, if it has one. It may be incomplete, so it proves neither "none" nor a total. */
  readonly value: Value | undefined;
  readonly reload?: () => void;
}

export function remoteOf<Value>(result: Read<Value> | undefined): Remote<Value> {
  return { result, value: result !== undefined && 'value' in result ? result.value : undefined };
}

export const reloadCount = new Observable(0);

/** Reloads every value on the page, because an action can change any of them. */
export function reloadAll(): void {
  reloadCount.set(reloadCount.get() + 1);
}

export interface RemoteOptions {
  /** The value is reloaded when this changes. An example is the object's row in the live list. */
  readonly version?: unknown;
  /**
   * The polling interval, which is stretched if the server is slow. If absent, the value is reloaded only when
   * `version` changes.
   */
  readonly everyMs?: number | undefined;
}

/** `useRead` for a request that returns its whole value or fails. */
export function useRemote<Value>(
  key: string | undefined,
  read: (signal: AbortSignal) => Promise<Value>,
  options?: RemoteOptions,
): Required<Remote<Value>> {
  return useRead(key, async (signal) => readResultOf(await read(signal)), options);
}

/**
 * Loads a value and keeps it fresh. `key` identifies the resource: when it changes, the old value is discarded
 * immediately. An undefined key loads nothing.
 */
export function useRead<Value>(
  key: string | undefined,
  read: (signal: AbortSignal) => Promise<Read<Value>>,
  { version, everyMs }: RemoteOptions = {},
): Required<Remote<Value>> {
  const [state, setState] = useState<{ readonly key: string; readonly result: Read<Value> }>();
  const latestRead = useRef(read);
  latestRead.current = read;
  const pollerRef = useRef<Poller<Read<Value>>>(undefined);
  useEffect(() => {
    if (key === undefined) return undefined;
    let lastSuccess: Read<Value> | undefined;
    const done = (latest: Read<Value>): void => {
      if (latest.state !== 'Failed') lastSuccess = latest;
      setState({ key, result: withStaleValue(latest, lastSuccess) });
    };
    const failed = (error: unknown): void => done(failedRead(error));
    const poller = new Poller((signal) => latestRead.current(signal), { done, failed });
    pollerRef.current = poller;
    return () => poller.stop();
  }, [key]);
  const reload = useCallback(() => pollerRef.current?.refresh(), []);
  useEffect(reload, [key, version, reload, useObservable(reloadCount)]);
  useEffect(() => {
    if (everyMs === undefined) return undefined;
    const timer = setInterval(() => {
      if (!document.hidden) pollerRef.current?.refreshIfDue();
    }, everyMs);
    return () => {
      clearInterval(timer);
    };
  }, [everyMs]);
  return { ...remoteOf(state?.key === key ? state?.result : undefined), reload };
}

export function failedRead(error: unknown): Read<never> {
  const problem = asProblem(error);
  return { state: problem.kind === 'Missing' ? 'Gone' : 'Failed', error: problem };
}

/** After a failed reload, the last value stays and is marked as old, unless the user may no longer see it. */
function withStaleValue<Value>(latest: Read<Value>, last: Read<Value> | undefined): Read<Value> {
  if (latest.state !== 'Failed' || last === undefined || !('value' in last)) return latest;
  const { kind, message } = latest.error;
  if (kind === 'SignedOut' || kind === 'Denied') return latest;
  return readResultOf(last.value, [`This is not up to date. ${message}`, ...missingFrom(last)]);
}

/** A sentence for each reason why a read is not complete. */
export function missingFrom(result: Read<unknown> | undefined): readonly string[] {
  if (result === undefined || result.state === 'Complete') return [];
  return result.state === 'Partial' ? result.missing : [result.error.message];
}

/** Why a server could not answer. A user who may not make an optional lookup needs no warning on every page. */
export function outageOf(result: Read<unknown> | undefined): readonly string[] {
  return result?.state === 'Failed' && result.error.kind === 'Unreachable' ? [result.error.message] : [];
}
