// Builds the operator and worker images as OCI layouts, without a container engine or emulation. It applies the last
// stage of each Dockerfile to the base image. The build is reproducible: the same sources give the same digests.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { errorText } from '#core/base/error-text.ts';
import { version } from '#io/process/version.ts';
import { bundleAll, type Bundled } from '../bundle-all.ts';
import { ROOT } from '../command.ts';
import type { PackageLicense } from '../licenses.ts';
import { nodeFor, type NodePlatform } from '../release/node-binary.ts';
import { pullBase, type BaseImage } from './base-image.ts';
import {
  addBlob,
  addJson,
  CONFIG,
  finishLayout,
  LAYER,
  MANIFEST,
  type Descriptor,
  type Image,
} from './image-layout.ts';
import { lastStageOf, type LastStage } from './last-stage.ts';
import { layerOf, nodeLayer, type Layer } from './layer.ts';
import { LIBATOMIC, libatomicIn } from './libatomic.ts';
import type { RegistryOptions } from './registry.ts';

export type Architecture = 'amd64' | 'arm64';
export const ARCHITECTURES: readonly Architecture[] = ['amd64', 'arm64'];
export const NODE_PLATFORMS: Readonly<Record<Architecture, NodePlatform>> = {
  amd64: 'linux-x64',
  arm64: 'linux-arm64',
};

export type BuildOptions = RegistryOptions & {
  /** An empty folder for the images. */
  readonly folder: string;
  readonly architectures: readonly Architecture[];
  /** Overrides the `BASE_IMAGE` of the Dockerfiles. */
  readonly baseImage?: string;
  /** Overrides their `NODE_IMAGE`, which is pulled only if the base lacks libatomic. */
  readonly nodeImage?: string;
};

export type BuiltImage = Image & {
  /** The base image, by its digest. */
  readonly base: string;
  /** The npm packages that are bundled in it. */
  readonly packages: readonly PackageLicense[];
};

const NODE = '/src/node_modules/node-linux-*/bin/node';
const BUNDLES = '/src/dist/';

/**
 * Builds both images for all given architectures. The bundles run on any processor, and Node is downloaded for each.
 */
export async function buildImages(options: BuildOptions): Promise<Record<'operator' | 'worker', BuiltImage>> {
  const stageOf = (path: string): LastStage => lastStageOf(readFileSync(join(ROOT, path), 'utf8'), path);
  const pulled = new Map<string, BaseImage>();
  const libraries = new Map<Architecture, string>();
  const plans: Plan[] = [];
  for (const stage of [stageOf('operator/Dockerfile'), stageOf('worker-image/Dockerfile')]) {
    const bases = new Map<Architecture, BaseImage>();
    for (const architecture of new Set(options.architectures.toSorted())) {
      const name = options.baseImage ?? stage.base;
      const key = `${name} ${architecture}`;
      // The default base image is public, so the options for the user's registry do not apply to it.
      const base = pulled.get(key) ?? (await pullBase(name, architecture, name === stage.base ? {} : options));
      pulled.set(key, base);
      bases.set(architecture, base);
      if (!libraries.has(architecture)) libraries.set(architecture, await saveLibatomic(base, stage, options));
    }
    plans.push({ stage, bases, libraries });
  }
  const [operator, worker] = plans as [Plan, Plan];
  const { license } = await nodeFor(NODE_PLATFORMS[options.architectures[0] ?? 'amd64']);
  const bundled = await bundleAll(join(options.folder, 'bundles'), license);
  return {
    operator: await assemble(join(options.folder, 'operator'), operator, bundled),
    worker: await assemble(join(options.folder, 'worker'), worker, bundled),
  };
}

type Plan = {
  readonly stage: LastStage;
  readonly bases: ReadonlyMap<Architecture, BaseImage>;
  /** The local path of libatomic. */
  readonly libraries: ReadonlyMap<Architecture, string>;
};

/** Resolves to the path of a libatomic for the base's architecture: its own, or else that of the Node image. */
async function saveLibatomic(base: BaseImage, stage: LastStage, options: BuildOptions): Promise<string> {
  const { architecture } = base.config;
  const { nodeImage = stage.nodeImage } = options;
  const fail = (cause?: unknown): never => {
    const reason = cause === undefined ? 'has none either' : `cannot be pulled: ${errorText(cause).split('\n')[0]}`;
    throw new Error(
      `Node needs libatomic, which ${base.name} lacks, and ${nodeImage} ${reason}\nName a mirror of that image with --node-image, or a base that has the package libatomic1 with --base-image`,
      { cause },
    );
  };
  const pullNode = (): Promise<BaseImage> =>
    pullBase(nodeImage, architecture, nodeImage === stage.nodeImage ? {} : options).catch(fail);
  const content = (await libatomicIn(base)) ?? (await libatomicIn(await pullNode())) ?? fail();
  const path = join(options.folder, `libatomic-${architecture}`);
  mkdirSync(options.folder, { recursive: true });
  writeFileSync(path, content);
  return path;
}

async function assemble(layout: string, { stage, bases, libraries }: Plan, bundled: Bundled): Promise<BuiltImage> {
  const layerFactories = stage.copies.map(({ from, to }): ((architecture: Architecture) => Promise<Layer>) => {
    if (from === NODE) return (architecture) => nodeLayer(NODE_PLATFORMS[architecture], to);
    if (from === LIBATOMIC) return (architecture) => layerOf(libraries.get(architecture) ?? '', to);
    if (!from.startsWith(BUNDLES))
      throw new Error(`a build without an engine has ${NODE}, ${LIBATOMIC} and ${BUNDLES}, not ${from}`);
    const layer = layerOf(join(bundled.folder, from.slice(BUNDLES.length)), to);
    return () => layer;
  });
  const manifests = [...bases].map(async ([architecture, base]) =>
    addManifest(layout, stage, base, await Promise.all(layerFactories.map((layerFor) => layerFor(architecture)))),
  );
  return {
    ...finishLayout(layout, await Promise.all(manifests), version),
    base: [...bases.values()][0]?.name ?? '',
    packages: stage.copies.flatMap(({ from }) => bundled.packages[basename(from)] ?? []),
  };
}

function addManifest(layout: string, stage: LastStage, base: BaseImage, addedLayers: readonly Layer[]): Descriptor {
  const { os, architecture, config: inherited = {}, rootfs, history } = base.config;
  const { Labels, Env, WorkingDir, User, Entrypoint } = stage;
  const variables = new Map([...(inherited.Env ?? []), ...Env].map((pair) => [pair.split('=')[0], pair]));
  const steps = stage.copies.map(({ from, to }) => ({ created_by: `COPY ${from} ${to}` }));
  const config = addJson(layout, CONFIG, {
    ...base.config,
    config: {
      ...inherited,
      // As in Docker, an ENTRYPOINT drops the CMD of the base.
      WorkingDir,
      User,
      Entrypoint,
      Cmd: undefined,
      Env: [...variables.values()],
      Labels: { ...inherited.Labels, ...Labels },
    },
    rootfs: { ...rootfs, diff_ids: [...rootfs.diff_ids, ...addedLayers.map(({ diffId }) => diffId)] },
    history: history && [...history, ...steps],
  });
  const layers = [
    ...base.layers.map(({ mediaType, content }) => addBlob(layout, mediaType, content)),
    ...addedLayers.map(({ content }) => addBlob(layout, LAYER, content)),
  ];
  const manifest = addJson(layout, MANIFEST, { schemaVersion: 2, mediaType: MANIFEST, config, layers });
  return { ...manifest, platform: { os, architecture } };
}
