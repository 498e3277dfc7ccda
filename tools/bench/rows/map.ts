// Benchmark row `map`: runs the largest map that a Workflow may have, and measures its duration and what it costs the
// operator, the API server and Redis.
import { collectionPath, resources } from '#io/kube/resource.ts';
import { mapCap, mapOf } from '../canvases.ts';
import { mapCost } from '../map-cost.ts';
import type { Row } from '../row.ts';
import { capped, formatCount, noteWithCap, repeats } from '../size.ts';

const mapMembers = 100_000;

export const mapRow: Row = {
  id: 'map',
  figures: (options) => [
    {
      key: 'ended',
      what: `map of ${formatCount(capped(options, mapMembers, mapCap))} no-ops, POST → Succeeded seen by a watch`,
      unit: 's',
      better: 'Lower',
      ...noteWithCap(
        options,
        mapMembers,
        mapCap,
        `beside it Celery's group of ${formatCount(options.celeryMembers)}, its time multiplied in proportion, which is in its favour`,
      ),
    },
    { key: 'rss', what: 'its operator, resident memory at most', unit: 'MB', better: 'Lower', target: 400 },
    { key: 'operatorCpu', what: "its operator's processor time a member", unit: 'µs', better: 'Lower' },
    { key: 'object', what: 'its Workflow in the API server at the end', unit: 'KiB', better: 'Lower', target: 64 },
    { key: 'redis', what: 'its Redis at most, beyond what it used before', unit: 'MB', better: 'Lower' },
  ],
  ours: async (bench, { measureRounds }) => {
    const { api, feed, namespace, options } = bench;
    const members = capped(options, mapMembers, mapCap);
    await feed.run('map-warm', mapOf(repeats(options, 1000)));
    return measureRounds(async () => {
      const { seconds, operatorMb, operatorSeconds, redisMb } = await mapCost(bench, 'map', members);
      const object = await api.expect('GET', `${collectionPath(resources.workflows, namespace.name)}/map`);
      return {
        ended: seconds,
        rss: operatorMb,
        operatorCpu: (operatorSeconds / members) * 1e6,
        object: JSON.stringify(object).length / 1024,
        redis: redisMb,
      };
    }, 1);
  },
  peers: {
    Celery: (peer, { measureRounds }) =>
      measureRounds(async () => {
        const { options } = peer;
        const { ms } = await peer.drive<{ ms: number }>('groups', options.celeryMembers);
        return { ended: ((ms / 1000) * capped(options, mapMembers, mapCap)) / options.celeryMembers };
      }),
  },
};
