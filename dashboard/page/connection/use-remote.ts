// The dashboard's data-fetching hook. It loads a value from the server, reloads it on a timer or when a version
// changes, and keeps the last good value if a reload fails.
import { useCallback, useEffect, useRef, useState } from 'react';
import { asProblem, type Problem } from './problem.ts';
import { Poller } from './poller.ts';

export interface Remote<Value> {
  /** The last value that was loaded. It is retained when a later request fails. */
  readonly value?: Value;
  /** Why the latest request failed. */
  readonly problem?: Problem;
  readonly isLoading: boolean;
  readonly reload: () => void;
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

type RemoteState<Value> = { readonly key: string; readonly value?: Value; readonly problem?: Problem };

/**
 * Loads a value and keeps it fresh. `key` identifies the resource: when it changes, the old value is discarded
 * immediately. An undefined key loads nothing.
 */
export function useRemote<Value>(
  key: string | undefined,
  read: (signal: AbortSignal) => Promise<Value>,
  { version, everyMs }: RemoteOptions = {},
): Remote<Value> {
  const [state, setState] = useState<RemoteState<Value>>({ key: '' });
  const latestRead = useRef(read);
  latestRead.current = read;
  const pollerRef = useRef<Poller<Value>>(undefined);
  useEffect(() => {
    if (key === undefined) return undefined;
    const poller = new Poller<Value>((signal) => latestRead.current(signal), {
      done: (value) => setState({ key, value }),
      failed: (error) =>
        setState((before) => ({ ...(before.key === key ? before : {}), key, problem: asProblem(error) })),
    });
    pollerRef.current = poller;
    return () => poller.stop();
  }, [key]);
  const reload = useCallback(() => pollerRef.current?.refresh(), []);
  useEffect(reload, [key, version, reload]);
  useEffect(() => {
    if (everyMs === undefined) return undefined;
    const timer = setInterval(() => {
      if (!document.hidden) pollerRef.current?.refreshIfDue();
    }, everyMs);
    return () => {
      clearInterval(timer);
    };
  }, [everyMs]);
  const isCurrent = state.key === key;
  return { ...(isCurrent ? state : {}), isLoading: key !== undefined && !isCurrent, reload };
}
