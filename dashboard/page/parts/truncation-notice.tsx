interface TruncationNoticeProps {
  readonly shown: number;
  /** Maximum number of items that are read from each namespace. */
  readonly limit: number;
  /** The shell command that lists all items. */
  readonly command: string;
}

/** A notice below a list that has reached its limit, which says that there may be more items. */
export function TruncationNotice({ shown, limit, command }: TruncationNoticeProps) {
  if (shown < limit) return null;
  return (
    <p className="faint">
      The page shows up to {limit.toLocaleString('en')} entries per namespace. To list all of them, run:{' '}
      <code>{command}</code>
    </p>
  );
}
