interface ArgumentsProps {
  readonly args?: string | undefined;
  readonly kwargs?: string | undefined;
}

/** Shows the positional and keyword arguments of a task message as JSON. Renders nothing if they could not be read. */
export function Arguments({ args, kwargs }: ArgumentsProps) {
  if (args === undefined && kwargs === undefined) return null;
  return (
    <pre className="arguments" tabIndex={0} aria-label="Arguments">
      {[args, kwargs].filter((text) => text !== undefined).join('\n')}
    </pre>
  );
}
