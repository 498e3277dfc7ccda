// Renders the panels of Arpeggio's Grafana dashboard as one HTML page of uPlot charts, from data that `npm run board`
// has queried from Prometheus.
import { readFileSync } from 'node:fs';
import type { Panel } from '../../scripts/generated/grafana-dashboard.ts';
import type { Line } from './panel-lines.ts';

export interface DrawnPanel extends Panel {
  readonly row: string;
  readonly lines: readonly Line[];
}

const style = `
body { display: grid; grid-template-columns: 620px 620px; gap: 4px 16px; margin: 12px; font-family: sans-serif }
h2 { grid-column: 1 / 3; margin: 8px 0 0; font-size: 18px; border-bottom: 1px solid #ccc }
.u-title { font-size: 14px } .u-legend { font-size: 11px }`;

const chartScript = `
const colours = ['#0072b2', '#d55e00', '#009e73', '#cc79a7', '#e69f00', '#56b4e9', '#000000'];
const units = {
  short: (n) => n,
  s: (n) => n + ' s',
  ops: (n) => n + '/s',
  percentunit: (n) => Math.round(n * 100) + ' %',
  bytes: (n) => Math.round(n / 1e6) + ' MB',
};
for (const [at, { row, title, unit, lines }] of panels.entries()) {
  if (row !== panels[at - 1]?.row) document.body.appendChild(document.createElement('h2')).textContent = row;
  const series = lines.map(({ label }, n) => ({ label, stroke: colours[n % colours.length], points: { show: false } }));
  new uPlot({
    title: lines.length === 0 ? title + ' (no data)' : title, width: 620, height: 150, legend: { live: false },
    scales: { y: { range: (_, least, most) => [0, most * 1.1 || 1] } },
    axes: [{ size: 30, values: '{HH}:{mm}' }, { size: 64, values: (_, ticks) => ticks.map(units[unit]) }],
    series: [{}, ...series],
  }, [times, ...lines.map(({ values }) => values)], document.body);
}`;

/** Returns a self-contained page, with the data and the chart library inlined. */
export function buildBoardPage(times: readonly number[], panels: readonly DrawnPanel[]): string {
  // Escape `<`, so that no label can close the script element.
  const data = JSON.stringify({ times, panels }).replaceAll('<', '\\u003c');
  return `<!doctype html><meta charset="utf-8"><title>Arpeggio</title>
<style>${readLibrary('uPlot.min.css')}${style}</style>
<body><script>${readLibrary('uPlot.iife.min.js')}</script>
<script>const { times, panels } = ${data};${chartScript}</script>`;
}

function readLibrary(file: string): string {
  return readFileSync(new URL(import.meta.resolve(`uplot/dist/${file}`)), 'utf8');
}
