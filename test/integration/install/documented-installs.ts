import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';

/** The commands that each test runs, by their beginning. */
export const ways = {
  package: /^npm run package$/,
  singleFile: /^npm run package -- dist --single-file$/,
  npm: /^npm install (?!-g )/,
  npmGlobal: /^npm install -g /,
  wheel: /^npm run package -- dist --wheel$/,
  pipWheel: /^pip install --no-index --find-links dist arpeggio-cli$/,
  pip: /^pip install (?!.*\/clone|--no-index --find-links dist arpeggio-cli$)/,
  pipFromClone: /^pip install \/path\/to\/a\/clone\/python$/,
  pipFromGit: /^pip install .*git\+file:.*\/clone/,
  crds: /^kubectl apply -f crds\/$/,
  helmInstall: /^helm install /,
  helmUpgrade: /^helm upgrade /,
  docker: /^docker (build|push) /,
};

/** Wider than `ways`, so that a new way to install is noticed. */
const installs = new RegExp(
  [
    String.raw`\b(npm|pnpm|yarn|bun) (i|install|add|link|run( -s)? package)\b`,
    String.raw`\b(pip3?|pipx|uv|uv tool|poetry|conda|micromamba|go|cargo|brew|apt|apt-get|apk|dnf|krew) (install|add)\b`,
    String.raw`\bhelm (install|upgrade|repo add)\b`,
    String.raw`\bkubectl .*\b(apply|create|replace)\b.*\bcrds/`,
    String.raw`\b(docker|podman|buildah) (buildx )?(build|bud|push)\b`,
    String.raw`\b(curl|wget) .*\| *(sudo )?(ba)?sh\b`,
  ].join('|'),
);

/** A sentence may name a command without giving one: `helm upgrade`, `pip install --user`, `npm install git+…`. */
const onlyNamed = /^\S+ \S+( -\S+)*$|…/;

/** The install commands of a page: whole lines of its code blocks, and what it has in backticks. */
export function installCommandsIn(page: string): readonly string[] {
  const block = /^ *```.*\n([\s\S]*?)^ *```$/gm;
  const lines = [...page.matchAll(block)]
    .flatMap(([, text = '']) => text.split(/(?<!\\)\n/))
    .map((line) => line.trim().replace(/^\$ /, ''));
  const spans = [...page.replaceAll(block, '').matchAll(/`([^`]+)`/g)]
    .map(([, text = '']) => text.replaceAll(/\s*\n\s*/g, ' '))
    .filter((text) => !onlyNamed.test(text));
  return [...lines, ...spans].filter((command) => installs.test(command));
}

export interface DocumentedInstall {
  readonly page: string;
  readonly command: string;
}

/** Every install command of the manual, once. */
export function documentedInstalls(way = /^/): readonly DocumentedInstall[] {
  const pages = ['README.md', 'CONTRIBUTING.md', 'docs/!(design)/*.md', '{charts,cli,examples,python}/**/README.md'];
  const all = globSync(pages, { cwd: REPOSITORY })
    .toSorted()
    .flatMap((page) =>
      installCommandsIn(readFileSync(join(REPOSITORY, page), 'utf8')).map((command) => ({ page, command })),
    );
  return all.filter(
    ({ command }, at) => way.test(command) && all.findIndex((other) => other.command === command) === at,
  );
}
