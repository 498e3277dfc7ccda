// Evaluates Kubernetes label selectors for the simulation's fake API server.

type Labels = Readonly<Record<string, string>>;

/** Whether the labels match every term of the selector: `a=b`, `a!=b`, `a` or `!a`. */
export function isSelected(labels: Labels | undefined, selector: string): boolean {
  return selector
    .split(',')
    .filter((part) => part !== '')
    .every((part) => meets(labels ?? {}, part));
}

function meets(labels: Labels, part: string): boolean {
  const [, key = '', op = '', value = ''] = /^(!?[^=!]+)(==?|!=)?(.*)$/.exec(part) ?? [];
  if (op === '') return key.startsWith('!') ? !(key.slice(1) in labels) : key in labels;
  return (labels[key] === value) === (op !== '!=');
}
