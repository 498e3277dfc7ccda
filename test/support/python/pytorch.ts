// Provides a Python with PyTorch for the CPU, Celery and a small pretrained model. It downloads about 500 MB once, so
// only the full test run and the benchmark use it.
import { createHash } from 'node:crypto';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInstaller } from '../../../tools/cluster/command.ts';
import { withLock } from '../../../tools/cluster/lock.ts';
import { withRetries } from '../../../tools/cluster/retry.ts';
import { condaPackages } from '../../../tools/cluster/conda-packages.ts';

const MODEL = 'sentence-transformers/all-MiniLM-L6-v2';
const STEP_TIMEOUT_MS = 10 * 60_000;

/** PyPI's build of PyTorch for Linux brings gigabytes of CUDA libraries. */
const FROM_CONDA = ['python=3.12', 'pip', 'pytorch-cpu=2.13.0'];
const FROM_PYPI = [
  'celery[redis]==5.7.0',
  'transformers==5.23.0',
  'sentence-transformers==6.4.0',
  // The HTTP client of version 2 raises OverflowError if `HF_HUB_ETAG_TIMEOUT` is very large.
  'huggingface-hub==1.33.0',
  // In a pod, the interpreter does not find the time zones of its own folder.
  'tzdata==2026.6',
];

const DOWNLOAD_MODEL = `
import sys
from huggingface_hub import snapshot_download
snapshot_download(sys.argv[1], allow_patterns=["*.json", "model.safetensors"], local_dir=sys.argv[2])`;

export interface PyTorchInstallation {
  /** Contains the interpreter, its libraries and the model, so a pod needs only this folder mounted. */
  readonly folder: string;
  readonly python: string;
  /** The folder of all-MiniLM-L6-v2, for `transformers` and `sentence_transformers`. */
  readonly model: string;
}

/** The first call installs it in the cache folder, under a lock. */
export async function pythonWithPyTorch(): Promise<PyTorchInstallation> {
  const key = createHash('sha256').update([...FROM_CONDA, ...FROM_PYPI, MODEL].join('\n'));
  const folder = await condaPackages(`pytorch-${key.digest('hex').slice(0, 12)}`, FROM_CONDA);
  const python = join(folder, 'bin', 'python');
  const model = join(folder, 'model');
  const run = (...args: string[]): Promise<string> => runInstaller(python, args, STEP_TIMEOUT_MS);
  const completeMarker = join(model, 'whole');
  await withLock(`${folder}.lock`, async () => {
    if (existsSync(completeMarker)) return;
    await withRetries('pip install', () => run('-m', 'pip', 'install', '--quiet', ...FROM_PYPI));
    await withRetries(`downloading ${MODEL}`, () => run('-c', DOWNLOAD_MODEL, MODEL, model));
    writeFileSync(completeMarker, `${MODEL}\n`);
  });
  return { folder, python, model };
}
