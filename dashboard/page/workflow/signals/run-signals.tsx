// The section of a run's page that lists the signals that it waits for, and those that it has received, with their senders.
import { useState } from 'react';
import type { SignalStatus, WaitingFor, WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { signalTitleOf } from '#core/reports/why/runs/why-signal.ts';
import { useMayChange } from '../../connection/session.ts';
import { reloadAll } from '../../connection/use-remote.ts';
import { RelativeTime } from '../../parts/relative-time.tsx';
import { StateIcon } from '../../parts/state-icon.tsx';
import { SignalForm } from './signal-form.tsx';

export function RunSignals({ workflow }: { readonly workflow: Workflow }) {
  const { waitingFor = [], signals = [] } = workflow.status ?? {};
  const maySignal = useMayChange('signals', workflow.metadata.namespace);
  // The form keeps the wait for which it was opened, even if the run moves on to another pass meanwhile.
  const [chosen, setChosen] = useState<WaitingFor>();
  const close = (): void => {
    setChosen(undefined);
    reloadAll();
  };
  const rows = waitingFor.map((awaited) => (
    <li key={signalTitleOf(awaited)}>
      <StateIcon state="WaitingForSignal" />
      <AwaitedText {...awaited} />
      {maySignal ? (
        <button type="button" onClick={() => setChosen(awaited)}>
          Send signal
        </button>
      ) : (
        <span className="faint">You need the role arpeggio-signal to send it</span>
      )}
    </li>
  ));
  return (
    <>
      <SignalList signals={signals} waitingRows={rows} />
      {chosen && <SignalForm workflow={workflow} awaited={chosen} close={close} />}
    </>
  );
}

function AwaitedText(awaited: WaitingFor) {
  return (
    <p>
      <strong>{signalTitleOf(awaited)}</strong> began to wait <RelativeTime time={awaited.since} />
      {awaited.expiresAt === undefined ? null : (
        <>
          . Without it, the step fails <RelativeTime time={awaited.expiresAt} />
        </>
      )}
    </p>
  );
}

interface SignalListProps {
  readonly signals: WorkflowStatus['signals'];
  readonly waitingRows?: readonly React.ReactNode[];
}

/** The page of a past run uses it too. The newest signal comes first. */
export function SignalList({ signals = [], waitingRows = [] }: SignalListProps) {
  if (signals.length + waitingRows.length === 0) return null;
  return (
    <section className="signals" aria-labelledby="signals">
      <h2 id="signals">Signals</h2>
      <ul>
        {waitingRows}
        {signals.toReversed().map((each, at) => (
          <li key={at}>
            <StateIcon
              state={
                each.rejected === true
                  ? 'Rejected'
                  : each.choice === 'false' || each.unused === 'Dropped'
                    ? 'Cancelled'
                    : 'Succeeded'
              }
            />
            <p>
              <strong>{signalTitleOf(each)}</strong> {outcomeOf(each)} by <bdi>{each.sender}</bdi>
              {each.verified ? null : <span className="tone-held"> (unverified)</span>} <RelativeTime time={each.at} />
              {each.note === undefined ? null : <q>{each.note}</q>}
            </p>
          </li>
        ))}
      </ul>
    </section>
  );
}

function outcomeOf({ rejected, choice, unused }: SignalStatus): string {
  if (unused === 'Dropped') return 'was dropped unused after it was sent';
  if (rejected === true) return 'was rejected';
  return choice === undefined ? 'was sent' : `was answered with ${choice}`;
}
