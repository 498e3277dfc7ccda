// The schemas of `ports` and `livenessProbe` in a WorkerPool's spec, which are written as in a Deployment. Fields that
// would give access to the node, such as `hostPort`, are left out.
import { z } from 'zod';

/** The port on which a TypeScript worker serves the kubelet's probes. */
export const healthPort = { name: 'health', containerPort: 8080 } as const;

const portNumber = () => z.number().int().min(1).max(65_535);
const seconds = (min: number) => z.number().int().min(min).max(604_800).exactOptional();

const portSchema = z.strictObject({
  name: z
    .string()
    .min(1)
    .max(15)
    .meta({
      'x-kubernetes-validations': [
        {
          rule: "self.matches('^[a-z0-9]+(-[a-z0-9]+)*$') && self.matches('[a-z]')",
          message: 'is no name of a port: small letters, digits and single - between them, with at least one letter',
        },
      ],
    })
    .describe('The name by which a PodMonitor, a Service or livenessProbe finds the port, such as metrics.'),
  containerPort: portNumber().describe('The port on which the app listens.'),
  protocol: z.enum(['TCP', 'UDP', 'SCTP']).default('TCP').describe('Its protocol.'),
});

export const portsSchema = z
  .array(portSchema)
  .max(16)
  .meta({
    'x-kubernetes-list-type': 'map',
    'x-kubernetes-list-map-keys': ['name'],
    'x-kubernetes-validations': [
      {
        rule: 'self.all(a, self.exists_one(b, a.containerPort == b.containerPort && a.protocol == b.protocol))',
        message: 'two ports have the same containerPort and protocol: take one away',
      },
    ],
  });

const probedPort = () =>
  z
    .union([portNumber(), z.string().max(15)])
    .meta({
      'x-kubernetes-int-or-string': true,
      'x-kubernetes-validations': [
        { rule: 'type(self) == string || (self >= 1 && self <= 65535)', message: 'is no port: write 1 to 65535' },
      ],
    })
    .describe('The number of the port, or its name in spec.ports.');

const headerSchema = z.strictObject({
  name: z.string().min(1).max(255).describe('The name of the header.'),
  value: z.string().max(4096).describe('Its value.'),
});

const probeKinds = ['exec', 'httpGet', 'tcpSocket', 'grpc'];

export const livenessProbeSchema = z
  .strictObject({
    exec: z
      .strictObject({
        command: z.array(z.string().max(32_768)).min(1).max(64).describe('The program and its arguments.'),
      })
      .exactOptional()
      .describe("A command that must succeed. It runs in the worker's container, without the image's ENTRYPOINT."),
    httpGet: z
      .strictObject({
        path: z.string().max(1024).exactOptional().describe('The path of the request.'),
        port: probedPort(),
        scheme: z.enum(['HTTP', 'HTTPS']).exactOptional().describe('The default is HTTP.'),
        httpHeaders: z.array(headerSchema).max(16).exactOptional().describe('Headers of the request.'),
      })
      .exactOptional()
      .describe('A request that must succeed.'),
    tcpSocket: z.strictObject({ port: probedPort() }).exactOptional().describe('A port that must be open.'),
    grpc: z
      .strictObject({
        port: portNumber().describe('The number of the port.'),
        service: z.string().max(255).exactOptional().describe('The service to ask about.'),
      })
      .exactOptional()
      .describe('A health check of gRPC that must succeed.'),
    initialDelaySeconds: seconds(0).describe('The time from the start of the container to the first try.'),
    periodSeconds: seconds(1).describe('The time between two tries. The default is 10.'),
    timeoutSeconds: seconds(1).describe('How long a try may take. The default is 1.'),
    failureThreshold: z
      .number()
      .int()
      .min(1)
      .max(2_147_483_647)
      .exactOptional()
      .describe('After how many failed tries in a row the worker is stopped. The default is 3.'),
    successThreshold: z.number().int().min(1).max(1).exactOptional().describe('Kubernetes allows only 1.'),
    terminationGracePeriodSeconds: seconds(1).describe(
      'How long the worker then has to finish its tasks before it is killed. By default it has drainTimeout.',
    ),
  })
  .meta({
    'x-kubernetes-validations': [
      {
        rule: `${probeKinds.map((probeKind) => `(has(self.${probeKind}) ? 1 : 0)`).join(' + ')} == 1`,
        message: 'give exactly one of exec, httpGet, tcpSocket and grpc',
      },
    ],
  });

/**
 * Requires that a named probe port exists. The kubelet would never run the probe otherwise, and would report that only
 * in an Event.
 */
function namedPortRule(probeKind: string): { readonly rule: string; readonly message: string } {
  const port = `self.livenessProbe.${probeKind}.port`;
  const isNamed = `has(self.livenessProbe) && has(self.livenessProbe.${probeKind}) && type(${port}) == string`;
  const isHealthPort = `self.runtime != 'Celery' && ${port} == '${healthPort.name}'`;
  return {
    rule: `!(${isNamed}) || (${isHealthPort}) || (has(self.ports) && self.ports.exists(each, each.name == ${port}))`,
    message: `livenessProbe.${probeKind}.port is no name in ports: add the port there, or write its number without quotes`,
  };
}

/** CEL rules over the whole spec of a pool. */
export const portRules = [
  {
    rule: `self.runtime == 'Celery' || !has(self.ports) || self.ports.all(each, each.name != '${healthPort.name}' && (each.containerPort != ${healthPort.containerPort} || each.protocol != 'TCP'))`,
    message: `a TypeScript worker has the port ${healthPort.containerPort} with the name ${healthPort.name} itself: choose another number and another name in ports`,
  },
  namedPortRule('httpGet'),
  namedPortRule('tcpSocket'),
] as const;
