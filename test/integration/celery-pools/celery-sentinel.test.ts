import { afterAll, beforeAll, expect, test } from 'vitest';
import { runPython, type CeleryRelease } from '../../support/celery/celery.ts';
import { plainConnection } from '../../support/connection.ts';
import { launchCelery } from '../../support/launched-celery.ts';
import { masterName, startSentinelRedis, type SentinelRedis } from '../../support/redis/sentinel.ts';

const app = new URL('../celery/watched.py', import.meta.url).pathname;
const sentinelPassword = 'of-sentinels';
let watched: SentinelRedis;
beforeAll(async () => {
  watched = await startSentinelRedis({ sentinelPassword });
});
afterAll(() => watched.stop());

async function hangAfterDeath(): Promise<void> {
  await watched.restartKilled();
  await watched.untilReplicated();
  await watched.hangMaster();
}

/** Waits for an event and for a reply, on the channels that kombu chooses by default. */
const withoutFanoutPrefix = `
del app.conf.broker_transport_options['fanout_prefix']
hosts = []
receiver = app.events.Receiver(app.connection(), {'*': lambda event: hosts.append(event['hostname'])})
next(hosts for _ in receiver.itercapture(timeout=60) if hosts)
print(hosts[0])
print(len(app.control.ping(limit=1, timeout=60)))`;

test.each<[CeleryRelease, string, () => Promise<void>]>([
  ['5.2.7', 'dies', () => watched.untilReplicated().then(() => watched.killMaster())],
  // Without limits, Celery waits for its answer for ever.
  ['5.7.0', 'hangs', hangAfterDeath],
])(
  'a worker and a client of Celery %s follow a Redis Sentinel fail-over when the master %s',
  async (release, _how, end) => {
    const env = { SENTINEL_PASSWORD: sentinelPassword };
    // The app sets its own transport options, without prefixes.
    const connection = { ...plainConnection(watched.url()), masterName, sentinelPassword };
    const options = { app, connection, release, env };
    const pod = await launchCelery({ ...options, podUid: release });
    try {
      const call = (source: string): Promise<string> => runPython(options, `from watched import call_add\n${source}`);
      expect(await call('print(call_add())'), pod.output()).toMatch(/^3$/m);
      expect(await call(withoutFanoutPrefix), pod.output()).toBe(`celery@${release}\n1`);
      await end();
      // The answer to remote control also shows that the worker listens where the operator speaks.
      const answer = await call('print(call_add(), app.control.inspect(timeout=5).ping())');
      expect(answer, pod.output()).toMatch(new RegExp(`^3 {'celery@${release}': {'ok': 'pong'}}$`, 'm'));
    } finally {
      await pod.stop(0);
    }
  },
);
