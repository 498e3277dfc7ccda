// Renders actions such as Cancel or Pause as buttons, with a dialog for confirmation, progress and errors, and a line
// that says what was done. Also exports the modal dialog that forms use.
import { useEffect, useLayoutEffect, useRef, useState, type ReactNode } from 'react';
import { Observable, useObservable } from '../connection/observable.ts';
import { asProblem, describeFailedAction } from '../connection/problem.ts';
import { reloadAll } from '../connection/use-remote.ts';
import { CopyCommand } from '../parts/copy-command.tsx';
import { Collapsible } from '../parts/collapsible.tsx';
import type { Action } from './action.ts';
import { guardAgainstSecondClick } from './click-guard.ts';

interface ActionDialog {
  readonly action: Action;
  /** Undefined while the action is being prepared or is running. */
  readonly confirm?: () => void;
  readonly progress?: string;
  readonly error?: string;
}

// The dialog and the status belong to the whole page, because an action or a poll can remove the row of their button.
const openDialog = new Observable<ActionDialog | undefined>(undefined);
export const actionStatus = new Observable({ text: '' });

const STATUS_VISIBLE_MS = 15_000;

/** These actions replace each other, and share one button, so that it keeps the focus. */
const toggleLabels: ReadonlySet<string> = new Set(['Suspend', 'Pause', 'Resume']);

interface ActionButtonsProps {
  readonly actions: readonly Action[];
  readonly isDisabled?: boolean;
  /** Called when an action has ended. One that failed may have changed some of its targets. */
  readonly done?: (hasSucceeded: boolean) => void;
}

/**
 * One button for each action. A dialog confirms the actions that have a `question`, and shows the error if one fails.
 */
export function ActionButtons({ actions, isDisabled = false, done }: ActionButtonsProps) {
  const [isBusy, setBusy] = useState(false);
  const run = async (action: Action): Promise<void> => {
    setBusy(true);
    const hasSucceeded = await perform(action, () => void run(action));
    guardAgainstSecondClick();
    setBusy(false);
    reloadAll();
    done?.(hasSucceeded);
  };
  return (
    <div className="actions">
      {actions.map((action) => (
        <button
          key={toggleLabels.has(action.label) ? 'toggle' : action.label}
          type="button"
          disabled={isDisabled}
          // A disabled button would lose the focus.
          aria-disabled={isBusy || undefined}
          className={action.isDangerous === true ? 'danger' : undefined}
          // A key that is held down would switch a toggle back and forth.
          onKeyDown={(event) => event.repeat && event.key === 'Enter' && event.preventDefault()}
          onClick={() => isBusy || void (action.question === undefined ? run(action) : ask(action, run))}
        >
          {action.label}
        </button>
      ))}
    </div>
  );
}

/** Changes or closes the dialog of an action. Returns false if the user has closed it. */
function updateDialog(action: Action, dialog: ActionDialog | undefined): boolean {
  const isOpen = openDialog.get()?.action === action;
  if (isOpen) openDialog.set(dialog);
  return isOpen;
}

async function ask(action: Action, run: (action: Action) => Promise<void>): Promise<void> {
  openDialog.set({ action, progress: 'Counting…' });
  try {
    const prepared = action.prepare === undefined ? action : await action.prepare();
    updateDialog(action, { action: prepared, confirm: () => void run(prepared) });
  } catch (error) {
    updateDialog(action, { action, error: asProblem(error).message });
  }
}

/** Runs an action, and shows its progress and outcome. Resolves to whether it succeeded. */
async function perform(action: Action, retry: () => void): Promise<boolean> {
  const report = (progress: string): void => {
    if (!updateDialog(action, { action, progress })) actionStatus.set({ text: progress });
  };
  actionStatus.set({ text: '' });
  report(`${action.label}…`);
  try {
    actionStatus.set({ text: await action.run(report) });
    updateDialog(action, undefined);
    return true;
  } catch (error) {
    actionStatus.set({ text: '' });
    openDialog.set({ action, confirm: retry, error: describeFailedAction(error) });
    return false;
  }
}

/** The dialog of the current action, and the outcome of the last one. The shell renders this once. */
export function ActionFeedback() {
  const dialog = useObservable(openDialog);
  const status = useObservable(actionStatus);
  useEffect(() => {
    const timer = setTimeout(() => status.text === '' || actionStatus.set({ text: '' }), STATUS_VISIBLE_MS);
    return () => clearTimeout(timer);
  }, [status]);
  return (
    <>
      <p className="action-status" role="status">
        {status.text}
      </p>
      {dialog && <ConfirmDialog {...dialog} />}
    </>
  );
}

function ConfirmDialog({ action, confirm, progress, error }: ActionDialog) {
  const { label, question, note, command, isDangerous = false } = action;
  const isRunning = progress !== undefined && action.prepare === undefined;
  const close = (): void => {
    openDialog.set(undefined);
    if (isRunning) actionStatus.set({ text: progress });
  };
  return (
    <Dialog title={question ?? label} close={close}>
      {note === undefined ? null : <p className="note">{note}</p>}
      <ActionStatus error={error} progress={progress} />
      {command === undefined ? null : <EquivalentCommand command={command} />}
      <footer>
        <button type="button" onClick={close}>
          {isRunning ? 'Hide' : 'Close'}
        </button>
        <button
          type="button"
          className={isDangerous ? 'main main-danger' : 'main'}
          disabled={confirm === undefined}
          onClick={confirm}
        >
          {label}
        </button>
      </footer>
    </Dialog>
  );
}

function ActionStatus({ error, progress }: Record<'error' | 'progress', string | undefined>) {
  return (
    <>
      {progress === undefined ? null : (
        <p className="note" role="status">
          {progress}
        </p>
      )}
      {error === undefined ? null : (
        <p className="refused" role="alert">
          {error}
        </p>
      )}
    </>
  );
}

/** A longer command is collapsed, because nobody would read it. */
const MAX_INLINE_COMMAND_LENGTH = 400;

function EquivalentCommand({ command }: { readonly command: string }) {
  const title = 'The same in a terminal';
  if (command.length <= MAX_INLINE_COMMAND_LENGTH) return <CopyCommand command={command} label={title} />;
  return (
    <Collapsible title={title} isOpen={false}>
      <CopyCommand command={command} />
    </Collapsible>
  );
}

interface DialogProps {
  readonly title: string;
  readonly close: () => void;
  readonly children: ReactNode;
}

/** A modal dialog. The browser traps the focus inside it, and Escape closes it. */
export function Dialog({ title, close, children }: DialogProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  // Browsers restore the focus when a dialog is closed, but not when it is removed.
  const [opener] = useState(document.activeElement as HTMLElement | null);
  useEffect(() => () => opener?.focus(), [opener]);
  useLayoutEffect(() => {
    dialog.current?.showModal();
    guardAgainstSecondClick();
    return guardAgainstSecondClick;
  }, [title]);
  return (
    <dialog ref={dialog} aria-labelledby="question" onClose={close}>
      <h2 id="question">{title}</h2>
      {children}
    </dialog>
  );
}
