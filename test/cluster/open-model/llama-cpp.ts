// Provides llama.cpp's server from conda-forge, and a small model for it. It downloads about 500 MB once.
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { runInstaller } from '../../../tools/cluster/command.ts';
import { condaPackages } from '../../../tools/cluster/conda-packages.ts';
import { withLock } from '../../../tools/cluster/lock.ts';
import { withRetries } from '../../../tools/cluster/retry.ts';
import { pythonWith } from '../../support/python/venv.ts';

const MODEL = 'HuggingFaceTB/SmolLM2-135M-Instruct';

/** Resolves to a folder with `bin/llama-server` and `weights/model.gguf`. */
export async function provideLlamaCpp(): Promise<string> {
  const folder = await condaPackages('llama-cpp-9222', ['llama.cpp=9222=cpu*']);
  const weights = join(folder, 'weights');
  await withLock(`${folder}.lock`, async () => {
    if (existsSync(join(weights, 'model.gguf'))) return;
    const python = await pythonWith(['gguf==0.19.0', 'huggingface-hub==2.4.0']);
    const args = [join(import.meta.dirname, 'write_gguf.py'), MODEL, join(weights, 'partial')];
    mkdirSync(weights, { recursive: true });
    await withRetries(`converting ${MODEL}`, () => runInstaller(python, args, 10 * 60_000));
    rmSync(join(weights, 'download'), { recursive: true });
    renameSync(join(weights, 'partial'), join(weights, 'model.gguf'));
  });
  return folder;
}
