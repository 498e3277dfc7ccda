import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { tryCommand } from '../../../tools/cluster/command.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { parseImageSource } from '../../../tools/cluster/load.ts';

const home = mkdtempSync(join(tmpdir(), 'arpeggio-load-'));
afterAll(() => rmSync(home, { recursive: true, force: true }));
mkdirSync(join(home, 'tasks'));
mkdirSync(join(home, 'empty'));
writeFileSync(join(home, 'tasks', 'Dockerfile'), 'FROM scratch\n');
writeFileSync(join(home, 'mine.tar'), '');

describe('the command that loads an image into a test cluster', () => {
  test.each([
    { why: 'an archive', args: ['mine.tar'], want: { kind: 'Archive', archive: join(home, 'mine.tar') } },
    {
      why: 'a folder with a Dockerfile, under a name',
      args: ['tasks', 'registry.example:5000/mine:1'],
      want: { kind: 'Folder', folder: join(home, 'tasks'), name: 'registry.example:5000/mine:1' },
    },
  ])("accepts as the image's source $why", ({ args, want }) => {
    expect(parseImageSource(args, home)).toEqual(want);
  });

  test.each([
    { why: 'no arguments', args: [], says: 'load takes an archive, or a folder and the name of its image' },
    { why: 'too many arguments', args: ['tasks', 'mine:1', 'x'], says: 'load takes an archive, or a folder' },
    { why: 'a path that does not exist', args: ['other.tar'], says: 'docker save NAME:TAG -o other.tar' },
    { why: 'another name for an archive', args: ['mine.tar', 'mine:1'], says: 'leave out mine:1' },
    { why: 'a folder without a Dockerfile', args: ['empty', 'mine:1'], says: 'empty holds no Dockerfile' },
    { why: 'a folder without a name', args: ['tasks'], says: 'such as: load tasks tasks:1' },
    { why: 'no tag', args: ['tasks', 'registry.example:5000/mine'], says: 'such as registry.example:5000/mine:1' },
    { why: 'a tag that nodes always pull', args: ['tasks', 'mine:latest'], says: 'such as mine:1' },
  ])('rejects invalid arguments and says how to fix them: $why', ({ args, says }) => {
    expect(() => parseImageSource(args, home)).toThrow(says);
  });
});

test.each(['load tasks --help', 'up -h'])('`npm run cluster -- %s` prints the usage', async (args) => {
  const env = { ARPEGGIO_CLUSTER_DIR: join(home, 'cluster'), ARPEGGIO_CLUSTER: '', INIT_CWD: join(home, 'empty') };
  const main = join(REPOSITORY, 'tools/cluster/main.ts');
  const { code, stdout } = await tryCommand(process.execPath, [main, ...args.split(' ')], { env });
  expect([code, stdout.split('\n')[0]]).toEqual([0, 'usage: npm run cluster -- <command>']);
});
