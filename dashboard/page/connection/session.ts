// The React context for the signed-in user's session, and the permission checks that decide which action buttons to
// show.
import { createContext, useContext } from 'react';
import type { Session } from '../../messages.ts';

export const SessionContext = createContext<Session>({ user: '', namespaces: [], version: '' });

export type ChangeableKind = keyof NonNullable<Session['mayChange']>;

/** Whether the user may change objects of a kind. If the server sent no permissions, the page lets the user try. */
export function useMayChange(kind: ChangeableKind, namespace: string): boolean {
  return mayChangeIn(useContext(SessionContext), kind, namespace);
}

export function mayChangeIn({ mayChange }: Session, kind: ChangeableKind, namespace: string): boolean {
  return mayChange?.[kind]?.includes(namespace) ?? mayChange === undefined;
}
