// The layout around every page of the dashboard: a sidebar with the menu, the namespace and theme selectors, the
// connection state and the signed-in user.
import { useEffect, useRef, type ReactNode } from 'react';
import type { Session } from '../../messages.ts';
import { pageHref, type Route } from '../address/routes.ts';
import { replaceQuery } from '../address/use-route.ts';
import { useObservable } from '../connection/observable.ts';
import { storeToken, token } from '../connection/token.ts';
import { ConnectionState, DisconnectedBanner } from './connection-state.tsx';
import { Logo } from './logo.tsx';
import { Menu, pageTitleOf } from './menu.tsx';
import { OperatorBanner } from './operator-banner.tsx';
import { chooseTheme, theme, themes } from './theme.ts';

interface ShellProps {
  readonly session: Session;
  readonly route: Route;
  readonly namespace: string;
  readonly choose: (namespace: string) => void;
  readonly children: ReactNode;
}

export function Shell({ session, route, namespace, choose, children }: ShellProps) {
  const main = useRef<HTMLElement>(null);
  const { page } = route;
  useEffect(() => {
    document.title = `${pageTitleOf(page)} · Arpeggio`;
  }, [page]);
  return (
    <div className="shell">
      <button type="button" className="skip" onClick={() => main.current?.focus()}>
        Skip to the content
      </button>
      <header className="side">
        <a className="brand" href={pageHref('overview', {}, { namespace })}>
          <Logo /> <span>Arpeggio</span>
        </a>
        <NamespaceSelect session={session} route={route} namespace={namespace} choose={choose} />
        <Menu page={page} namespace={namespace} />
        <footer className="side-foot">
          <ConnectionState />
          <ThemeSelect />
          <CurrentUser session={session} />
        </footer>
      </header>
      <main ref={main} tabIndex={-1}>
        <DisconnectedBanner />
        <OperatorBanner />
        {children}
      </main>
    </div>
  );
}

function NamespaceSelect({ session, route, namespace, choose }: Omit<ShellProps, 'children'>) {
  if (session.namespaces.length < 2) return <p className="one-namespace">{session.namespaces[0] ?? 'no namespace'}</p>;
  return (
    <label className="namespace">
      <span className="unseen">Namespace</span>
      <select
        value={namespace}
        onChange={(event) => {
          choose(event.target.value);
          replaceQuery(route, { namespace: event.target.value });
        }}
      >
        <option value="">All namespaces</option>
        {session.namespaces.map((name) => (
          <option key={name}>{name}</option>
        ))}
      </select>
    </label>
  );
}

function ThemeSelect() {
  const selected = useObservable(theme);
  return (
    <label className="theme">
      <span className="unseen">Colours</span>
      <select
        value={selected}
        onChange={(event) => {
          chooseTheme(themes.find((name) => name === event.target.value) ?? 'system');
        }}
      >
        <option value="system">System colours</option>
        <option value="light">Light</option>
        <option value="dark">Dark</option>
      </select>
    </label>
  );
}

function CurrentUser({ session }: { readonly session: Session }) {
  const bearer = useObservable(token);
  return (
    <p className="who">
      <span className="clip" title={session.user}>
        {session.user.replace(/^system:serviceaccount:[^:]*:/, '')}
      </span>
      {bearer === '' ? null : (
        <button
          type="button"
          className="quiet"
          onClick={() => {
            storeToken('');
          }}
        >
          Sign out
        </button>
      )}
    </p>
  );
}
