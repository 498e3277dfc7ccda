import { useRef, useState } from 'react';

/** Shows a shell command, with a button that copies it to the clipboard. */
export function CopyCommand({ command, label }: { readonly command: string; readonly label?: string }) {
  const [isCopied, setCopied] = useState(false);
  const text = useRef<HTMLElement>(null);
  const select = (): void => {
    if (text.current !== null) getSelection()?.selectAllChildren(text.current);
  };
  const copy = (): void => {
    // The Clipboard API is unavailable over plain HTTP. Select the text instead, so that the user can copy it.
    if (!isSecureContext) {
      select();
      return;
    }
    void navigator.clipboard.writeText(command).then(() => {
      setCopied(true);
      setTimeout(() => {
        setCopied(false);
      }, 1_500);
    }, select);
  };
  return (
    <div className="command">
      {label === undefined ? null : <span className="command-label">{label}</span>}
      <code tabIndex={0} ref={text}>
        {command}
      </code>
      <button type="button" className="quiet" onClick={copy}>
        {isCopied ? 'Copied' : 'Copy'}
      </button>
    </div>
  );
}
