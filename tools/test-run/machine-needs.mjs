// What each suite needs of a machine. Plain JavaScript, because it runs before `npm ci`.
import { readFileSync } from 'node:fs';
import { SERVER_SUITES } from './request.mjs';

const read = (path) => readFileSync(new URL(path, import.meta.url), 'utf8');

const GO = /^go (\S+)$/m.exec(read('../cluster/controlplane/go.mod'))[1];
/** The newest of the Python packages that the tests pin need this. */
const PYTHON = '3.11';
/** Free space for the first run, which builds Kubernetes and installs every server, and for a later one. */
const GIGABYTES = { first: 10, later: 4 };

const withServers = SERVER_SUITES;
const withRedis = ['conformance', 'end-to-end', ...withServers];
const withPython = ['static', 'unit', 'golden', 'conformance', 'end-to-end', ...withServers];

/** `isMet` looks at the machine. A need with `packages` is met by installing these Debian packages. */
const needs = [
  { what: 'Linux', by: withServers, isMet: ({ platform }) => platform === 'linux', way: 'use a Linux machine' },
  { what: 'root, for real nodes', by: ['cluster'], isMet: ({ isRoot }) => isRoot, way: 'run as root' },
  {
    what: 'the right to listen on port 443, for the data API',
    by: ['integration'],
    isMet: ({ isRoot, firstOpenPort }) => isRoot || firstOpenPort <= 443,
    way: 'run as root',
  },
  {
    what: 'the right to create network namespaces and cgroups',
    by: ['cluster'],
    isMet: (machine) =>
      !machine.isRoot || (machine.ask('unshare', '--net', '--mount', 'true') !== undefined && machine.hasCgroups),
    way: 'use a virtual machine, or a container that is privileged',
  },
  {
    what: `Go ${GO} or newer`,
    by: withServers,
    isMet: (machine) => {
      const [version = '', toolchain = ''] = machine.ask('go', 'env', 'GOVERSION', 'GOTOOLCHAIN')?.split('\n') ?? [];
      // From 1.21 on, Go downloads the version that a module asks for, unless that is turned off.
      return isAtLeast(version, toolchain.endsWith('auto') ? '1.21' : GO);
    },
    way: 'install it from https://go.dev/dl and put it on the PATH',
  },
  {
    what: 'micromamba',
    by: withServers,
    isMet: (machine) => machine.has('micromamba'),
    way: 'install it from https://mamba.readthedocs.io and put it on the PATH',
  },
  {
    what: 'Python 3 with venv',
    by: withPython,
    isMet: (machine) => machine.ask('python3', '-c', 'import venv, ensurepip') !== undefined,
    packages: ['python3', 'python3-venv'],
  },
  {
    what: `Python ${PYTHON} or newer`,
    by: withPython.filter((name) => name !== 'unit'),
    isMet: (machine) => isAtLeast(machine.ask('python3', '--version') ?? PYTHON, PYTHON),
    way: 'put a newer python3 first on the PATH',
  },
  program('redis-server', withRedis, 'redis-server'),
  program('openssl', ['servers', 'integration'], 'openssl'),
  program('git', ['unit', 'integration'], 'git'),
  program('docker-registry', ['integration', 'cluster'], 'docker-registry'),
  program('promtool', ['integration'], 'prometheus'),
  { ...program('cc', ['gpu', 'integration', 'cluster'], 'gcc'), packages: ['gcc', 'libc6-dev'] },
  program('nft', ['integration'], 'nftables'),
  program('ip', ['integration'], 'iproute2'),
  {
    what: 'Chromium, or its path in ARPEGGIO_CHROMIUM',
    by: ['integration'],
    isMet: (machine) => machine.has(machine.env.ARPEGGIO_CHROMIUM ?? '/usr/bin/chromium-headless-shell'),
    packages: ['chromium-headless-shell'],
  },
  ...Object.entries(JSON.parse(read('../cluster/node-programs.json'))).map(([name, places]) => ({
    what: name,
    by: ['cluster'],
    isMet: (machine) => places.some((place) => machine.has(place)),
    packages: [name],
  })),
  {
    what: 'a Docker engine, since ARPEGGIO_TEST_DOCKER is required',
    by: ['integration'],
    isMet: (machine) => machine.env.ARPEGGIO_TEST_DOCKER !== 'required' || machine.ask('docker', 'info') !== undefined,
    way: "start one that 'docker info' reaches, or unset the variable",
  },
  {
    what: `${GIGABYTES.first} GB of free disk (${GIGABYTES.later} GB once Kubernetes is built)`,
    by: withServers,
    isMet: ({ freeGigabytes, hasKubernetes }) => freeGigabytes >= (hasKubernetes ? GIGABYTES.later : GIGABYTES.first),
    way: 'make room in the cache (XDG_CACHE_HOME) and in the folder for temporary files',
  },
];

function program(name, by, debianPackage) {
  return { what: name, by, isMet: (machine) => machine.has(name), packages: [debianPackage] };
}

function isAtLeast(text, least) {
  const version = /\d+(\.\d+)+/.exec(text)?.[0];
  return version !== undefined && version.localeCompare(least, 'en', { numeric: true }) >= 0;
}

/**
 * What the machine lacks for these suites. `packages` are those that the test run can install by
 * itself. `lacks` has a sentence, with the way out, for each of the rest.
 */
export function lacksOf(suites, machine) {
  const chosen = (by) => by.filter((name) => suites.includes(name));
  const unmet = needs.filter(({ by, isMet }) => chosen(by).length > 0 && !isMet(machine));
  const hasApt = machine.has('apt-get');
  const isInstallable = ({ packages }) => packages !== undefined && machine.isRoot && hasApt;
  const install = (names) => (hasApt ? `sudo apt-get install ${names}` : `install it (on Debian it is ${names})`);
  return {
    packages: unmet.filter(isInstallable).flatMap(({ packages }) => packages),
    lacks: unmet
      .filter((need) => !isInstallable(need))
      .map(
        ({ what, by, way, packages }) =>
          `${what} (for ${chosen(by).join(', ')}): ${way ?? install(packages.join(' '))}`,
      ),
  };
}

/** Ends the process as a failed test run if anything is lacking. */
export function stopIfLacking(lacks) {
  if (lacks.length === 0) return;
  console.log(['This machine lacks:', ...lacks.map((lack) => `  - ${lack}`)].join('\n'));
  console.log(
    "No test was run. To run only some suites, name them: 'npm test -- unit scenarios', 'npm test -- --changed --quick'",
  );
  console.log(`0 passed, ${lacks.length} failed`);
  process.exit(1);
}
