import { expect, test } from 'vitest';
import { documentedInstalls, installCommandsIn, ways } from '../../integration/install/documented-installs.ts';

test('every install command of the manual is run by a test in test/integration/install', () => {
  const isTaken = (command: string): boolean => Object.values(ways).some((way) => way.test(command));
  expect(documentedInstalls().filter(({ command }) => !isTaken(command))).toEqual([]);
});

test.each(Object.entries(ways))('the manual has a command for the test of %s', (_name, way) => {
  expect(documentedInstalls(way)).not.toEqual([]);
});

test('commands are found in blocks, in lists and in sentences, and mere names are not', () => {
  const page = [
    'Run `brew install\narpeggio`, not `helm upgrade` or `pip install --user` or `npm install git+…`.',
    '1. Then:',
    '   ```sh',
    '   $ sudo helm install a \\',
    '     --set b=c',
    '   kubectl get pods',
    '   ```',
  ].join('\n');
  expect(installCommandsIn(page)).toEqual(['sudo helm install a \\\n     --set b=c', 'brew install arpeggio']);
});
