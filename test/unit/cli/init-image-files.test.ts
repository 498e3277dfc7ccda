import { expect, test } from 'vitest';
import { planImageFiles } from '#cli/kubectl/init/image-files.ts';

const home = (path: string, more: object = {}) => ({
  path,
  readable: [],
  unreadable: [],
  isWritable: false,
  owner: 0,
  ...more,
});
const closedRoot = home('/root', { unreadable: ['/root'] });
const model = (path: string) => ({ readable: [`${path}/.cache/torch`] });
const ownHome = home('/home/app', { ...model('/home/app'), isWritable: true, owner: 1_000 });

test.each<{ what: string; files: object; env?: string; keepsHome?: true; becomes?: string; says?: RegExp }>([
  { what: 'nothing in its homes', files: { homes: [home('/home/ubuntu', { isWritable: true }), home('/root')] } },
  { what: "a model in its user's home", files: { homes: [ownHome, closedRoot] }, becomes: '/home/app' },
  {
    what: 'a /root that only root can open',
    files: { homes: [closedRoot] },
    says: /^CHOOSE: pods run as user 1000, who cannot read \/root\. .*chmod -R g=u \/root/,
  },
  {
    what: "a model in another user's home",
    files: { homes: [home('/home/ml', { unreadable: ['/home/ml'], owner: 1_001 })] },
    says: /cannot read \/home\/ml\. .*--run-as-user 1001/,
  },
  {
    what: 'a model in a read-only home',
    files: { homes: [home('/root', model('/root'))] },
    says: /do not find \/root\/.cache\/torch .*set HOME to it in env/,
  },
  {
    what: "a model of root's in its user's home",
    files: { homes: [{ ...ownHome, unreadable: ['/home/app/.cache/huggingface'] }] },
    becomes: '/home/app',
    says: /cannot read \/home\/app\/.cache\/huggingface\. .*chmod -R g=u \/home\/app/,
  },
  {
    what: 'a read-only HOME that the pool keeps',
    files: { home: '/app', homes: [home('/app', model('/app'))] },
    keepsHome: true,
  },
  {
    what: 'a model in the home that --env names',
    files: { home: '/root', homes: [home('/root', model('/root')), ownHome] },
    env: '/root',
  },
  { what: 'a model in /tmp', files: { tmp: ['/tmp/model.pt'] }, says: /cannot read the image's \/tmp\/model.pt\./ },
  { what: 'files that could not be listed', files: { homes: null }, says: /could not list the image's files/ },
])(
  "`kubectl arpeggio init` gives a pool the image's files, or names those that it lacks: an image with $what",
  ({ files, env, keepsHome = false, becomes, says }) => {
    const log = ['a warning', JSON.stringify({ home: '/', homes: [], tmp: [], ...files }), ''];
    const pod = { image: 'shop:1', ...(env !== undefined && { env: [{ name: 'HOME', value: env }] }) };
    const comments = says === undefined ? [] : [expect.stringMatching(says)];
    expect(planImageFiles(log, pod, keepsHome)).toEqual({ home: becomes, comments });
  },
);
