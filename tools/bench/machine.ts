// Describes the hardware and software on which the benchmark runs, for the header of its report.
import { execFileSync } from 'node:child_process';
import { cpus, totalmem } from 'node:os';
import { quickestBinary } from '../cluster/prebuilt.ts';

export type Machine = {
  readonly cpu: string;
  readonly cores: number;
  readonly memoryGb: number;
  readonly node: string;
  readonly redis: string;
  readonly kubernetes: string;
};

/** Installs Kubernetes if it is not cached, because its version depends on how it could be installed. */
export async function describeMachine(): Promise<Machine> {
  const controlPlane = await quickestBinary('api');
  return {
    cpu: cpus()[0]?.model.trim() ?? 'unknown',
    cores: cpus().length,
    memoryGb: Math.round(totalmem() / 1e9),
    node: process.versions.node,
    redis: versionOf('redis-server', ['--version'], /v=(\S+)/),
    kubernetes: versionOf(controlPlane, ['kube-apiserver', '--version'], /v(\d[\d.]*)/),
  };
}

function versionOf(program: string, args: readonly string[], pattern: RegExp): string {
  return pattern.exec(execFileSync(program, args, { encoding: 'utf8' }))?.[1] ?? 'unknown';
}
