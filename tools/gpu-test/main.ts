// `npm run test-gpu`: runs the suite `gpu` on this machine's NVIDIA GPU, with its own Python. It installs nothing.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { ROOT } from '../../scripts/command.ts';

const PACKAGES = ['torch', 'celery', 'redis', 'greenlet', 'numpy', 'pandas', 'pyarrow'];

/** The program's output. If it fails, the command ends with `advice`. */
function requireOutput(program: string, args: readonly string[], advice: string): string {
  const { status, stdout, stderr, error } = spawnSync(program, args, { encoding: 'utf8' });
  if (status === 0) return stdout.trim();
  console.error(`no test ran: ${advice} (${error?.message ?? `${stdout}${stderr}`.trim().split('\n').at(-1)})`);
  return process.exit(2);
}

const gpus = requireOutput(
  'nvidia-smi',
  ['--query-gpu=name,driver_version', '--format=csv,noheader'],
  "found no NVIDIA GPU on this machine; 'npm test -- gpu' runs the same tests on a stand-in",
);
requireOutput('redis-server', ['--version'], 'put redis-server on the PATH');
const python = requireOutput(
  'python3',
  ['-c', `import sys, ${PACKAGES.join(', ')}; torch.cuda.init(); print(sys.executable)`],
  `python3 needs ${PACKAGES.join(', ')}, and PyTorch must find the GPU`,
);
console.log(`testing on ${gpus}, with ${python}`);
// Some tests fill the GPU's memory, so files run one at a time.
const vitest = [join(ROOT, 'node_modules/.bin/vitest'), 'run', '--project', 'gpu', '--no-file-parallelism'];
const { status } = spawnSync(process.execPath, [...vitest, ...process.argv.slice(2)], {
  cwd: ROOT,
  stdio: 'inherit',
  env: { ...process.env, ARPEGGIO_TEST_GPU_PYTHON: python },
});
process.exitCode = status ?? 1;
