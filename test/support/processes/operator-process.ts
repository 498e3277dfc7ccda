// Runs the operator as a child process and collects its log, for tests that need a real process, such as those of
// signals and health probes. `startTestOperator` runs it inside the test process instead.
import type { ChildProcess } from 'node:child_process';
import { createInterface } from 'node:readline';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { freePort } from '../../../tools/cluster/free-port.ts';
import { startBoundProcess } from './bound-process.ts';
import type { InstalledChart } from '../kubernetes/chart.ts';
import { outOfClusterEnvironment } from '../operator.ts';

type LogLine = { readonly level: string; readonly msg: string };

export type OperatorProcess = {
  readonly child: ChildProcess;
  readonly lines: readonly LogLine[];
  readonly hasLogged: (message: string) => boolean;
  readonly health: (path: string) => Promise<number>;
};

/** Starts `operator/main.ts` with the chart's environment and this pod name. The caller must stop it. */
export async function startOperatorProcess(
  chart: InstalledChart,
  podName: string,
  more: Readonly<Record<string, string>> = {},
): Promise<OperatorProcess> {
  const port = await freePort();
  const { child } = startBoundProcess([process.execPath, 'operator/main.ts'], {
    cwd: REPOSITORY,
    env: {
      ...outOfClusterEnvironment(chart),
      KUBECONFIG: chart.kubeconfigPath,
      ARPEGGIO_POD_NAME: podName,
      ARPEGGIO_HEALTH_PORT: String(port),
      ARPEGGIO_LOG_LEVEL: 'info',
      ...more,
    },
  });
  const lines: LogLine[] = [];
  createInterface({ input: child.stdout! }).on('line', (line) => lines.push(JSON.parse(line) as LogLine));
  return {
    child,
    lines,
    hasLogged: (message) => lines.some(({ msg }) => msg === message),
    health: async (path) => (await fetch(`http://127.0.0.1:${String(port)}${path}`)).status,
  };
}
