/** One rule for each row of the layer table in docs/contribute/architecture.md. */
const rule = (name, from, to, comment) => ({ name, severity: 'error', comment, from, to });

/** The folders of a large part, from the ground up. The files beside them stand on all of them. */
const layers = {
  'core/runs/workflow': ['state', 'evaluate', 'values', 'decide', 'publish', 'recovery', 'status', 'retention'],
  'operator/engine': [
    'memory',
    'ports',
    'backpressure',
    'recovery',
    'cache',
    'run',
    'stopping',
    'driver',
    'missing-messages',
  ],
};

/** A folder knows nothing of those above it, nor of the files beside it. */
const orderOf = ([part, folders]) =>
  folders.map((folder, at) => {
    const above = [...folders.slice(at + 1).map((name) => `${name}/`), '[^/]+$'].join('|');
    return rule(
      `${part}/${folder}`,
      { path: `^${part}/${folder}/` },
      { path: `^${part}/(${above})` },
      'Imports point down.',
    );
  });

module.exports = {
  forbidden: [
    ...Object.entries(layers).flatMap(orderOf),
    rule('core-is-pure', { path: '^core/' }, { dependencyTypes: ['core'] }, 'core does no IO: no node: modules.'),
    rule(
      'core-stands-alone',
      { path: '^core/' },
      { path: '^(io|operator|data-api|worker-image|cli|scripts|tools|test)/' },
      'Imports point down.',
    ),
    rule(
      'core-takes-no-packages',
      { path: '^core/', pathNot: '^core/((resources|connection)/|base/base64-bytes)' },
      { dependencyTypes: ['npm', 'npm-dev', 'npm-optional'] },
      'core has no packages.',
    ),
    rule(
      'base64-takes-only-bytes',
      { path: '^core/base/base64-bytes' },
      { dependencyTypes: ['npm', 'npm-dev'], pathNot: 'node_modules/@exodus/bytes' },
      'A library converts base64, and nothing else.',
    ),
    rule(
      'resources-take-only-zod',
      { path: '^core/resources/(?!expressions/)' },
      { dependencyTypes: ['npm', 'npm-dev'], pathNot: 'node_modules/zod' },
      'Schemas are zod and nothing else.',
    ),
    rule('resources-know-no-run', { path: '^core/resources/' }, { path: '^core/runs/' }, 'Imports point down.'),
    rule(
      'expressions-take-only-cel',
      { path: '^core/resources/expressions/' },
      { dependencyTypes: ['npm', 'npm-dev'], pathNot: 'node_modules/@marcbachmann/cel-js' },
      'Conditions are CEL, and nothing else.',
    ),
    rule(
      'connection-takes-only-ipaddr',
      { path: '^core/connection/' },
      { dependencyTypes: ['npm', 'npm-dev'], pathNot: 'node_modules/ipaddr\\.js' },
      'A library parses IP addresses, and nothing else.',
    ),
    rule(
      'io-below-programs',
      { path: '^io/' },
      { path: '^(operator|data-api|worker-image|cli|scripts|tools|test)/' },
      'io knows no program.',
    ),
    rule(
      'memory-never-knows-redis',
      { path: '^(io/[^/]+/memory|tools/simulation/stores)/' },
      { path: '^io/[^/]+/(redis|rabbitmq)/' },
      'A fake that leans on the real thing proves nothing.',
    ),
    rule(
      'desired-and-conditions-are-pure',
      { path: '^operator/(desired/|conditions/)' },
      { path: '^(io|operator/(control|controllers|engine|canvas-intake))/' },
      'Builders and conditions do no IO.',
    ),
    rule(
      'controllers-stand-on-top',
      {
        path: '^operator/(conditions|connections|maintenance/depths|desired|engine|observed)/',
      },
      { path: '^operator/(controllers|canvas-intake|maintenance(?!/depths/))/' },
      'Controllers and jobs stand on what is observed, asked and driven, not the other way about.',
    ),
    rule(
      'operator-knows-no-broker',
      { path: '^(operator|data-api)/' },
      { path: '^io/brokers/([^/]+/|broker-keys)' },
      'The operator uses OperatorBroker. Only io/brokers/open.ts knows which broker that is.',
    ),
    rule(
      'operator-knows-no-worker',
      { path: '^(operator|data-api)/' },
      { path: '^(worker-image|cli|scripts|tools|test)/' },
      'Programs do not import one another.',
    ),
    rule(
      'operator-knows-no-data-api',
      { path: '^operator/' },
      { path: '^data-api/' },
      'The data API imports from the operator, never the reverse.',
    ),
    rule(
      'worker-knows-no-operator',
      { path: '^worker-image/' },
      { path: '^(operator|data-api|cli|scripts|tools|test)/' },
      'Programs do not import one another.',
    ),
    rule(
      'worker-knows-no-kubernetes',
      { path: '^worker-image/' },
      { path: '^io/kube/' },
      'A worker has no business with the Kubernetes API.',
    ),
    rule(
      'shells-know-no-adapter',
      { path: '^(operator/engine(?!/registry/)|worker-image/(runtime|control))/' },
      { path: '^io/(kube|[^/]+/redis)/' },
      'Shells take ports and clock as arguments.',
    ),
    rule(
      'only-the-local-mode-takes-shells',
      { path: '^cli/', pathNot: '^cli/(local/|testing/|kubectl/init/inspection-pod)' },
      { path: '^(operator|data-api|worker-image)/' },
      'The shells of other programs run in one process in the local mode, and nowhere else.',
    ),
    rule(
      'the-local-mode-takes-shells-only',
      { path: '^cli/(local|testing)/' },
      { path: '^(data-api/|operator/(?!engine/(?!registry/))|worker-image/(?!(runtime|tasks)/))' },
      'Of other programs only what takes its ports and its clock as arguments.',
    ),
    rule(
      'init-takes-the-pod-only',
      { path: '^cli/kubectl/init/' },
      { path: '^(data-api/|operator/(?!desired/)|worker-image/)' },
      'init starts an image as a pool does, so it takes the pure builders of that pod.',
    ),
    rule(
      'cli-stays-in-its-process',
      { path: '^cli/', pathNot: '^cli/kubectl/' },
      { path: '^(io/(kube|redis|[^/]+/(redis|rabbitmq))|cli/kubectl)/' },
      'Without a cluster there is no socket.',
    ),
    rule(
      'dashboard-stands-alone',
      { path: '^dashboard/' },
      { path: '^(operator|data-api|worker-image|cli|scripts|tools|test)/' },
      'Programs do not import one another.',
    ),
    rule(
      'the-plugin-asks-the-api-server',
      { path: '^cli/kubectl/' },
      { path: '^io/(redis|[^/]+/(redis|rabbitmq|memory))/' },
      'kubectl arpeggio has the rights of its kubeconfig and no others.',
    ),
    rule(
      'sdk-takes-formats-only',
      { path: '^sdk/' },
      { path: '^(operator|data-api|worker-image/(?!tasks/)|cli/(?!manifest/)|dashboard|scripts|tools|test)' },
      'Of the programs, the client takes only how tasks are named and values are written.',
    ),
    rule(
      'nothing-stands-on-the-sdk',
      { path: '^(core|io|operator|data-api|worker-image|cli|dashboard)/' },
      { path: '^sdk/' },
      'Imports point down.',
    ),
    rule(
      'only-one-transport-knows-kubernetes',
      { path: '^sdk/', pathNot: '^sdk/kubernetes/' },
      { path: '^io/kube/' },
      'A program that sends by the broker loads no Kubernetes client.',
    ),
    rule('cli-stands-alone', { path: '^cli/' }, { path: '^(scripts|tools|test)/' }, 'Imports point down.'),
    rule(
      'scripts-know-no-tool',
      { path: '^scripts/' },
      { path: '^tools/' },
      'Tools stand on the build, not the reverse.',
    ),
    rule(
      'nothing-imports-test',
      { pathNot: '^(test/|vitest[.]config[.]ts|tools/(bench|checks|test-run|endurance/(celery|memory))/)' },
      { path: '^test/' },
      'Tests are leaves; only the benchmark, the endurance runs of Celery pools and of memory, and what makes beforehand what tests need, use their servers.',
    ),
    rule(
      'demo-takes-only-the-cluster',
      { path: '^tools/demo/' },
      { path: '^tools/(?!(cluster|demo)/)' },
      'The demo needs a cluster and nothing else.',
    ),
  ],
  options: {
    // The linter drops the prefix `node:`, and this module has no name without it.
    builtInModules: { add: ['ffi'] },
    // Its search for cycles walks the graph once per import. test/architecture.test.ts finds them in one walk.
    skipAnalysisNotInRules: true,
    tsConfig: { fileName: 'tsconfig.json' },
    tsPreCompilationDeps: true,
    doNotFollow: { path: 'node_modules' },
    exclude: { path: '^(dist|coverage)/' },
    enhancedResolveOptions: { exportsFields: ['exports'], conditionNames: ['import', 'node', 'types', 'default'] },
  },
};
