// Prints the errors and warnings found in manifests to the terminal, and collapses long series of similar ones into a
// count.
import { formatFinding, type Finding } from '../manifest/finding.ts';
import type { Terminal } from '../show/terminal.ts';

/** Maximum number of findings shown that differ only in their values. The others are counted. */
const maxSimilarShown = 5;

/** Prints one line for each finding. */
export function showFindings(findings: readonly Finding[], terminal: Terminal): void {
  const kinds = Map.groupBy(findings, similarityKeyOf);
  const hidden = new Set([...kinds.values()].flatMap((alike) => alike.slice(maxSimilarShown)));
  for (const finding of findings) if (!hidden.has(finding)) show(finding, formatFinding(finding), terminal);
  for (const alike of kinds.values()) {
    const more = alike.length - maxSimilarShown;
    const last = alike[maxSimilarShown - 1];
    if (more <= 0 || last === undefined) continue;
    show(
      last,
      `${last.severity}: ${more} more similar to the one at ${last.file}:${last.line}:${last.column}; arpeggio ` +
        'check -o json lists all',
      terminal,
    );
  }
}

function show({ severity }: Finding, text: string, terminal: Terminal): void {
  const mark = `${severity}:`;
  terminal.err(`${text.replace(mark, () => terminal.style(severity === 'error' ? 'red' : 'yellow', mark))}\n`);
}

/**
 * The key by which similar findings are grouped: the message without the names, numbers and strings that come from the
 * file.
 */
function similarityKeyOf({ severity, message }: Finding): string {
  return `${severity} ${message.replaceAll(/"(?:[^"\\]|\\.)*"|\S*[\d_/[\]{}]\S*/g, '')}`;
}
