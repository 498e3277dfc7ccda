// Reads the PromQL of the chart's alert rules and Grafana dashboard, so that tests can check it against the metrics
// that Arpeggio exports.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { withoutVariables } from '../../tools/grafana-preview/panel-lines.ts';

const files = join(import.meta.dirname, '..', '..', 'charts', 'arpeggio', 'files');

export const alertsFile = join(files, 'alerts.yaml');

export interface Alert {
  readonly alert: string;
  readonly expr: string;
  readonly annotations: { readonly summary: string };
}

export function readAlerts(): readonly Alert[] {
  const { groups } = load(readFileSync(alertsFile, 'utf8')) as { groups: { rules: Alert[] }[] };
  return groups.flatMap(({ rules }) => rules);
}

interface BoardPanel {
  readonly title: string;
  readonly targets?: readonly { readonly expr: string }[];
}

/** The queries of the Grafana dashboard, with its variables substituted as Grafana would. */
export function readBoardQueries(): readonly string[] {
  const text = readFileSync(join(files, 'grafana-dashboard.json'), 'utf8');
  const { panels } = JSON.parse(text) as { panels: BoardPanel[] };
  return panels.flatMap(({ targets = [] }) => targets.map(({ expr }) => expr)).map(withoutVariables);
}
