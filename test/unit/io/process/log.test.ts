import { execFileSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { describeError, openLog } from '#io/process/log.ts';

describe('an error in the log', () => {
  test('does not reveal the arguments of the Redis command that failed, such as a password', () => {
    const error = Object.assign(new Error('WRONGPASS invalid password'), { command: { name: 'auth', args: ['hush'] } });
    expect(JSON.stringify(describeError(error))).not.toContain('hush');
  });

  test('does not reveal the value that the API server refused', () => {
    const error = new Error('Workflow "w" is invalid: status.result: Invalid value: "my salary": too long');
    expect(describeError(error).message).toBe('Workflow "w" is invalid: status.result: Invalid value: (not shown)');
    expect(JSON.stringify(describeError(error))).not.toContain('salary');
  });

  test('shows its code and its cause', () => {
    const cause = Object.assign(new Error('connect refused'), { code: 'ECONNREFUSED' });
    const error = new Error('no answer', { cause });
    expect(describeError(error)).toMatchObject({ message: 'no answer', cause: { code: 'ECONNREFUSED' } });
  });
});

test('a log line cannot send control codes to a terminal, and is unchanged when parsed as JSON', () => {
  const lines: string[] = [];
  const log = openLog({ logLevel: 'info', podName: 'p' }, { write: (line: string) => lines.push(line) });
  const error = 'a\x1b[2Jb\x9b31mc\u202ed\re';
  log.info({ error }, 'a task failed');
  expect(lines).toHaveLength(1);

  expect(lines[0]!.trimEnd()).not.toMatch(/[\x00-\x1f\x7f-\x9f\u202e]/);
  expect(JSON.parse(lines[0]!)).toMatchObject({ error, msg: 'a task failed', pod: 'p' });
});

test('a synchronous log keeps its line when the program is replaced while the thread pool is busy', () => {
  const program = `
    import { pbkdf2 } from 'node:crypto';
    import { openSynchronousLog } from '#io/process/log.ts';
    pbkdf2('', '', 1e9, 64, 'sha512', () => {});
    openSynchronousLog({ logLevel: 'info', podName: 'p' }).warn({}, 'the last line');
    process.execve(process.execPath, [process.execPath, '-e', ''], {});`;
  const options = { cwd: import.meta.dirname, env: { UV_THREADPOOL_SIZE: '1' }, encoding: 'utf8' } as const;
  expect(execFileSync(process.execPath, ['--input-type=module', '-e', program], options)).toContain('the last line');
});
