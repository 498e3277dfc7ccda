import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { errorText } from '#core/base/error-text.ts';
import { runCommand } from '../../tools/cluster/command.ts';
import { makeNetwork, removeNetwork } from '../../tools/cluster/network.ts';
import { claimSlot, slotOf } from '../../tools/cluster/slot.ts';

/**
 * A program for network-isolation.test.ts. It runs in a network namespace without any way out, and with a `/run` of its own. Its
 * default route leads to a listener that plays the outside. It prints what happened in the story that its argument
 * names.
 */

const PORT = 6379;
const ip = (words: string): Promise<string> => runCommand('ip', words.split(' '));

if ((await ip('-4 route show table all')) !== '' || existsSync('/run/netns'))
  throw new Error('this program runs only in an empty network namespace, with an empty /run');

await ip('link set lo up');
await ip('route add local default dev lo table main');
const outside = createServer((socket) => socket.end('outside')).listen(PORT, '0.0.0.0');
await once(outside, 'listening');

/** Who answers a client in another process, or the code of its error. */
function answerAt(address: string, within: readonly string[] = []): Promise<string> {
  const client = `net.connect(${PORT}, '${address}').on('error', ({ code }) => process.stdout.write(code)).pipe(process.stdout)`;
  return runCommand('env', [...within, process.execPath, '-e', client]);
}

const folder = join('/run', 'state');
const first = slotOf(0);
const pod = '10.231.1.7';

const stories: Readonly<Record<string, () => Promise<object>>> = {
  async down() {
    const before = await answerAt(pod);
    await makeNetwork(first);
    const whileUp = await answerAt(first.apiAddress);
    await removeNetwork(first);
    const after = await Promise.all([first.apiAddress, pod, first.firstService].map((each) => answerAt(each)));
    return { before, whileUp, after, beside: await answerAt('10.232.1.7'), next: (await claimSlot(folder)).number };
  },
  async crash() {
    await makeNetwork(first);
    await ip(`route del ${first.range} dev ${first.cable}`);
    const fromPod = await answerAt(pod, ['nsenter', `--net=/run/netns/${first.network}`]);
    await ip(`link del ${first.cable}`);
    return { fromPod, fromMachine: await answerAt(first.apiAddress) };
  },
  async older() {
    await removeNetwork(first);
    return { after: await answerAt(pod) };
  },
  async own() {
    await makeNetwork(first);
    await removeNetwork(first);
    await ip(`route add local ${first.range} dev lo table main`);
    return { answer: await answerAt(pod), next: (await claimSlot(folder)).number };
  },
  async vpn() {
    await ip('route add default dev lo table 52');
    await ip('rule add priority 100 lookup 52');
    return { said: await makeNetwork(first).catch(errorText) };
  },
};

console.log(JSON.stringify(await stories[process.argv[2] ?? '']?.()));
// A connection whose cable is gone would never close.
process.exit(0);
