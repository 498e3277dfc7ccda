import { expect, test } from 'vitest';
import { runCommand } from '../../../tools/cluster/command.ts';

test('a program that is stopped by its time limit is distinguished from one that a signal ends', async () => {
  await expect(runCommand('sleep', ['60'], { timeoutMs: 50 })).rejects.toThrow('its time limit of 0.05 s passed');
  await expect(runCommand('sh', ['-c', 'kill -9 $$'])).rejects.toThrow('ended with a signal');
});
