// `npm run board`: previews Arpeggio's Grafana dashboard without Grafana. It sends every panel's query to a Prometheus,
// and draws the last half hour in an HTML file.
import { mkdirSync, writeFileSync } from 'node:fs';
import { errorText } from '#core/base/error-text.ts';
import { dashboardRows } from '../../scripts/generated/grafana-dashboard.ts';
import { buildBoardPage, type DrawnPanel } from './board-page.ts';
import { linesOf, withoutVariables, type Series } from './panel-lines.ts';

const PAGE = 'dist/board.html';
const USAGE = `usage: npm run board -- URL
  Sends every query of the board for Grafana to the Prometheus at this URL, such as http://localhost:9090, and draws the
  last half hour in ${PAGE}. It shows without a Grafana whether the queries find anything.`;
const STEP_SECONDS = 10;
const STEPS = 180;

async function queryRange(
  prometheus: string,
  expression: string,
  times: readonly number[],
): Promise<readonly Series[]> {
  const query = withoutVariables(expression);
  const range = { start: String(times[0]), end: String(times.at(-1)), step: String(STEP_SECONDS) };
  const response = await fetch(`${prometheus.replace(/\/$/, '')}/api/v1/query_range`, {
    method: 'POST',
    body: new URLSearchParams({ query, ...range }),
    signal: AbortSignal.timeout(30_000),
  });
  if (!response.ok) throw new Error(`it answers ${response.status} to ${query}: ${await response.text()}`);
  return ((await response.json()) as { data: { result: Series[] } }).data.result;
}

async function draw(prometheus: string): Promise<void> {
  const now = Math.floor(Date.now() / 1_000);
  const times = Array.from({ length: STEPS + 1 }, (_, at) => now - (STEPS - at) * STEP_SECONDS);
  const drawn: DrawnPanel[] = [];
  for (const [row, panels] of Object.entries(dashboardRows)) {
    for (const panel of panels) {
      const queried = panel.queries.map(async ([query, legend]) =>
        linesOf(await queryRange(prometheus, query, times), legend, times),
      );
      const lines = (await Promise.all(queried)).flat();
      if (lines.length === 0) console.log(`no data: ${panel.title}`);
      drawn.push({ ...panel, row, lines });
    }
  }
  mkdirSync('dist', { recursive: true });
  writeFileSync(PAGE, buildBoardPage(times, drawn));
  console.log(`${PAGE} has ${drawn.length} panels`);
}

const [url = '', ...extraArgs] = process.argv.slice(2);
if (/^https?:\/\//.test(url) && extraArgs.length === 0) {
  await draw(url).catch((error: unknown) => {
    console.error(`cannot draw the board from ${url}: ${errorText(error)}`);
    process.exitCode = 1;
  });
} else {
  console.log(USAGE);
  process.exitCode = url === '--help' ? 0 : 2;
}
