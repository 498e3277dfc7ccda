// Shortens a list of tasks or files for a comment of `kubectl arpeggio init`.

const maxNames = 3;

export function firstNames(names: readonly string[]): string {
  return names.slice(0, maxNames).join(', ') + (names.length > maxNames ? ` and ${names.length - maxNames} more` : '');
}
