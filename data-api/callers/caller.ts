// Reads the identity of a user (name, UID, groups and extra attributes) from the headers that the Kubernetes API server
// adds when it proxies a request to the data API.
import type { Caller } from '#io/kube/caller.ts';

/** The lower-case names of the identity headers. In each list, the first header that is present counts. */
export interface CallerHeaders {
  readonly user: readonly string[];
  readonly uid: readonly string[];
  readonly groups: readonly string[];
  /** The prefixes of the headers with extra attributes. */
  readonly extraPrefixes: readonly string[];
}

type Headers = Readonly<Record<string, readonly string[] | undefined>>;

/**
 * Returns undefined if the headers name no user. Use it only for requests that are verified to come from the API
 * server.
 */
export function callerFromHeaders(headers: Headers, names: CallerHeaders): Caller | undefined {
  const [user = ''] = firstOf(headers, names.user);
  if (user === '') return undefined;
  const extra = Object.entries(headers).flatMap(([name, values = []]) => {
    const prefix = names.extraPrefixes.find((each) => name.startsWith(each));
    return prefix === undefined ? [] : [[decodeExtraKey(name.slice(prefix.length)), values] as const];
  });
  const [uid = ''] = firstOf(headers, names.uid);
  return { user, uid, groups: firstOf(headers, names.groups), extra: Object.fromEntries(extra) };
}

function firstOf(headers: Headers, names: readonly string[]): readonly string[] {
  return names.map((name) => headers[name] ?? []).find((values) => values.length > 0) ?? [];
}

/**
 * Decodes the key of an extra attribute. It is percent-encoded, because it may contain characters that header names may
 * not.
 */
function decodeExtraKey(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
