// What the dashboard shows instead of content: an empty state, a failed request, or a loading skeleton.
import type { ReactNode } from 'react';
import type { Problem, ProblemKind } from '../connection/problem.ts';
import { CopyCommand } from './copy-command.tsx';

interface NoticeProps {
  readonly title: string;
  readonly children?: ReactNode;
  readonly tone?: 'plain' | 'bad' | 'held';
}

/** An empty state. It says why there is nothing to show, and what to do about it. */
export function Notice({ title, children, tone = 'plain' }: NoticeProps) {
  return (
    <div className={`notice notice-${tone}`} role={tone === 'bad' ? 'alert' : 'status'}>
      <h2>{title}</h2>
      {children}
    </div>
  );
}

const titles: Readonly<Record<ProblemKind, string>> = {
  SignedOut: 'You are signed out',
  Denied: 'You may not see this',
  Missing: 'Not found',
  Refused: 'The cluster refused this',
  Unreachable: 'Not connected',
};

interface ProblemNoticeProps {
  readonly problem: Problem;
  /** A shell command that shows the same data, or helps to diagnose the problem. */
  readonly command?: string | undefined;
  readonly retry?: () => void;
}

export function ProblemNotice({ problem, command, retry }: ProblemNoticeProps) {
  return (
    <Notice title={titles[problem.kind]} tone={problem.kind === 'Missing' ? 'plain' : 'bad'}>
      <p>{problem.message}</p>
      {command === undefined ? null : <CopyCommand command={command} label="The same in a terminal" />}
      {retry === undefined ? null : (
        <button type="button" onClick={retry}>
          Try again
        </button>
      )}
    </Notice>
  );
}

/** Grey placeholder lines for content that is loading. */
export function Loading({ what }: { readonly what: string }) {
  return (
    <div className="loading" role="status">
      <span className="unseen">Loading {what}…</span>
      <span className="bone" />
      <span className="bone" />
      <span className="bone" />
    </div>
  );
}
