import { useState, type SyntheticEvent } from 'react';
import type { Problem } from '../connection/problem.ts';
import { storeToken } from '../connection/token.ts';
import { CopyCommand } from '../parts/copy-command.tsx';
import { Logo } from '../shell/logo.tsx';

/**
 * The dashboard's sign-in form, which asks for a Kubernetes token. The token is stored only for this tab, and is sent
 * only to the dashboard's server.
 */
export function SignInPage({ problem }: { readonly problem: Problem | undefined }) {
  const [text, setText] = useState('');
  const signIn = (event: SyntheticEvent): void => {
    event.preventDefault();
    storeToken(text.trim());
  };
  return (
    <main className="alone sign-in">
      <Logo />
      <h1>Arpeggio</h1>
      <p>Sign in with a token of your Kubernetes account. The dashboard uses the permissions of that account.</p>
      <form onSubmit={signIn}>
        <label htmlFor="token">Token</label>
        <input
          id="token"
          type="password"
          autoComplete="off"
          spellCheck={false}
          autoFocus
          value={text}
          aria-describedby={problem === undefined ? undefined : 'refused'}
          onChange={(event) => {
            setText(event.target.value);
          }}
        />
        {problem === undefined ? null : (
          <p id="refused" className="refused" role="alert">
            {problem.kind === 'SignedOut'
              ? 'The cluster does not accept this token. It may have expired.'
              : problem.message}
          </p>
        )}
        <button type="submit" className="main" disabled={text.trim() === ''}>
          Sign in
        </button>
      </form>
      <CopyCommand
        label="A token for a service account"
        command="kubectl create token NAME -n NAMESPACE --duration 8h"
      />
    </main>
  );
}
