// Makes the test cluster look like a kind cluster on a machine with Docker, neither of which can run here. The nodes get
// kind's provider IDs, `kind` imports archives into their real containerd, and `docker` is buildah.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildah } from '../../tools/cluster/buildah.ts';
import { socketOf } from '../../tools/cluster/containerd.ts';
import { NODES } from '../../tools/cluster/full-level.ts';
import { CELERY_APP_IMAGE } from '../../tools/cluster/images.ts';
import type { ClusterSlot } from '../../tools/cluster/slot.ts';
import type { Kubectl } from '../../tools/demo/kubectl.ts';

const SHOP_IMAGE = 'shop:1';

/** `user` is a folder with `bin`, which is on the user's PATH. */
export function writeDocker(user: string, registry: string, driver: 'vfs' | 'overlay' = 'vfs'): void {
  writeFileSync(join(user, 'registries.conf'), `[[registry]]\nlocation = "${registry}"\ninsecure = true\n`);
  const folders = `--root ${user}/images --runroot ${user}/run --registries-conf ${user}/registries.conf`;
  const architecture = process.arch === 'arm64' ? 'arm64' : 'amd64';
  const inspected = JSON.stringify([{ Architecture: architecture, RepoTags: [SHOP_IMAGE] }]);
  const script = `#!/bin/sh
engine() { BUILDAH_ISOLATION=chroot exec buildah --storage-driver ${driver} ${folders} "$@"; }
case "$*" in
  "image inspect ${SHOP_IMAGE}") test -f ${user}/shop.tar && echo '${inspected}' ;;
  "save --platform linux/${architecture} --output "*" ${SHOP_IMAGE}") ln -s ${user}/shop.tar "$5" ;;
  "save --output "*" ${SHOP_IMAGE}") ln -s ${user}/shop.tar "$3" ;;
  "save --output "*) engine push --quiet "$4" "docker-archive:$3:$4" ;;
  "load --input "*) engine pull --quiet "docker-archive:$3" ;;
  *) engine "$@" ;;
esac
`;
  writeFileSync(join(user, 'bin', 'docker'), script, { mode: 0o755 });
}

/** Gives that `docker` the manual's image of a Celery app. It stays an archive: buildah would copy each layer again. */
export async function addShopImage(user: string): Promise<void> {
  await buildah(['push', '--quiet', CELERY_APP_IMAGE, `docker-archive:${user}/shop.tar:${SHOP_IMAGE}`]);
}

/** The options of `ctr` are those that kind passes. */
export async function poseAsKind(user: string, slot: ClusterSlot, kubectl: Kubectl): Promise<void> {
  const script = `#!/bin/sh
set -e
import() {
  for socket in ${NODES.map((node) => socketOf(slot, node)).join(' ')}; do
    ctr --address $socket --namespace=k8s.io images import --all-platforms --digests - < "$1"
  done
}
case "$*" in
  "get clusters") echo kind ;;
  "load image-archive "*" --name kind") import "$3" ;;
  "load docker-image "*) docker save --output ${user}/saved.tar "$3"; import ${user}/saved.tar; rm ${user}/saved.tar ;;
  *) echo "unexpected: kind $*" >&2; exit 1 ;;
esac
`;
  writeFileSync(join(user, 'bin', 'kind'), script, { mode: 0o755 });
  for (const node of NODES)
    await kubectl.run(['patch', 'node', node, '-p', `{"spec": {"providerID": "kind://docker/kind/${node}"}}`]);
}
