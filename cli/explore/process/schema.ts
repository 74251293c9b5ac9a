/** The schema of an Exploration, from which the JSON Schema and the tables of docs/operators.md are generated. */
import * as z from 'zod'
import { imageRule } from '../../../engine/check/front-ends/config/images-schema.ts'
import { nodePools } from '../../../engine/check/front-ends/config/nodes-schema.ts'
import { filePath, unnamedSource } from '../../../engine/check/front-ends/config/sources-schema.ts'
import { expectation, field } from '../../../engine/check/front-ends/spec/file/schema.ts'
import { reject } from '../../../engine/check/schema/problems.ts'
import { duration, looseString } from '../../../engine/check/schema/scalars.ts'
import { ADD_ON_NAMES } from '../../../engine/cluster/presets/add-ons.ts'
import { CLIENT_FAULT_KINDS } from '../../../engine/search/faults/client-faults.ts'
import { OPTIONAL_PLUGINS } from '../../serve/admission-plugins.ts'
import { DEFAULT_WEBHOOK_PORT, RESERVED_ENV } from './environment.ts'
import type { NamespacedName } from './spec.ts'

export const DEFAULT_NODES = 3
const MAX_NODES = 1000
const MAX_PORT = 65_535

const text = z.string().min(1)

const namespacedName = text.transform((input, context): NamespacedName => {
  const [, namespace, name] = /^([a-z0-9-]+)\/([a-z0-9.-]+)$/.exec(input) ?? []
  if (namespace && name) return { namespace, name }
  return reject(context, `"${input}" is not a namespace and a name`, 'Write NAMESPACE/NAME, as in system/operator.')
})

const envName = z.string().check((context) => {
  if (!/^[A-Za-z_]\w*$/.test(context.value)) reject(context, 'is not a variable name', 'Use letters, digits and "_".')
  if (RESERVED_ENV.includes(context.value))
    reject(context, 'cannot be set, because the process must use the cluster and the folder of its run', 'Remove it.')
})

const fileName = z.string().check((context) => {
  if (!/^\w[\w.-]*$/.test(context.value))
    reject(context, 'is not a file name', 'Use letters, digits, "_", "." and "-", without a folder.')
})

const metricsUrl = text.check((context) => {
  if (!/^http:\/\/(127\.0\.0\.1|localhost|\[::1\]):(\d+|\$\(\w+\))(\/\S*)?$/.test(context.value))
    reject(context, 'must be a plain HTTP URL on loopback, with a port')
})

const webhooks = z.strictObject({
  port: field(
    z.int().min(1).max(MAX_PORT),
    `The port on which the process serves webhooks. By default, a free one if \`$(WEBHOOK_PORT)\` is used, and otherwise ${DEFAULT_WEBHOOK_PORT}.`,
  ),
  certDir: field(
    filePath,
    'The folder in which the process expects `tls.crt` and `tls.key`. By default, `$(TMPDIR)/k8s-webhook-server/serving-certs`, as in controller-runtime.',
  ),
})

const controller = z.strictObject({
  command: z
    .array(looseString)
    .min(1)
    .meta({
      description: 'The program and its arguments. It starts in the folder of this file, without a shell.',
      examples: [['bin/manager', '--health-probe-bind-address=0']],
    }),
  env: field(z.record(envName, looseString), 'Environment variables. They override those of the replaced Deployment.', {
    LOG_LEVEL: 'debug',
  }),
  files: field(z.record(fileName, z.string()), 'Files to write into `$(TMPDIR)`, such as a configuration.', {
    'config.yaml': 'port: $(WEBHOOK_PORT)',
  }),
  serviceAccount: field(
    namespacedName,
    'The ServiceAccount of the process. By default, that of the replaced Deployment.',
    'system/operator',
  ),
  replaces: field(
    namespacedName,
    'The Deployment or StatefulSet that the process stands for. By default, the only one in `install`, or the only one with the ServiceAccount.',
    'system/operator',
  ),
  webhooks: field(webhooks, 'Where the process serves admission and conversion webhooks.'),
  metrics: field(
    metricsUrl,
    "The URL of controller-runtime's metrics, which show whether the controller is idle.",
    'http://127.0.0.1:$(METRICS_PORT)/metrics',
  ),
  network: field(z.enum(['host', 'loopback']), 'With `loopback`, the process has no other network. Default: `host`.'),
})

const className = text.check((context) => {
  if (!/^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$/.test(context.value))
    reject(context, 'is not the name of a StorageClass', 'Use lowercase letters, digits, "." and "-".')
})

const cluster = z.strictObject({
  nodes: field(
    z.union([z.int().min(1).max(MAX_NODES), nodePools]),
    `The number of nodes, or node pools as in a Config. Default: \`${DEFAULT_NODES}\`.`,
  ),
  addOns: field(z.array(z.enum(ADD_ON_NAMES)), 'Add-ons that are installed before the manifests.'),
  storageClasses: field(
    z.array(className),
    "StorageClasses on a node's disk, like kind's `standard`. The first is the default.",
    ['standard'],
  ),
  admissionPlugins: field(z.array(z.enum(OPTIONAL_PLUGINS)), 'Admission plugins to add to the default ones.'),
  images: field(z.array(imageRule), 'How containers behave, as in a Config.'),
})

const sources = z.array(unnamedSource).min(1)

const step = z.strictObject({
  name: text.meta({ description: 'The name of the step in fault points and reports.', examples: ['create'] }),
  apply: field(sources, 'Manifests to apply, in the forms of `install`.', ['sample.yaml']),
  delete: field(sources, 'Manifests whose objects are deleted. The step does not wait for finalizers.', [
    'sample.yaml',
  ]),
  run: field(text, 'A script for the simulated shell.', 'kubectl scale memcached/sample --replicas=3'),
})

const ignoreRule = z.strictObject({
  kind: field(text, 'The kind of the objects.', 'Secret'),
  namespace: field(text, 'Their namespace. `*` matches any text.'),
  name: field(text, 'Their name. `*` matches any text.', '*-cookie'),
  paths: field(z.array(text).min(1), 'The fields to leave out. By default, the whole object.', ['data']),
})

export const DEFAULT_TIMING = { quiet: 300, patience: 10_000, downtime: 30_000 } as const

const length = duration.transform(Math.round)

const timing = z.strictObject({
  quiet: field(length, 'The real time without a request after which the process may be idle. Default: `300ms`.', '1s'),
  patience: field(
    length,
    'The longest `RequeueAfter`, retry delay or sleep to wait for, in real time. Default: `10s`.',
    '30s',
  ),
  downtime: field(length, 'The simulated time for which a crashed process is down. Default: `30s`.', '2m'),
})

export const explorationSchema = z
  .strictObject({
    apiVersion: z.literal('kubefold/v1').describe('The version of this format.'),
    kind: z.literal('Exploration').describe('The kind of this document.'),
    metadata: field(
      z.strictObject({ name: field(text, 'The name in reports. By default, the name of the file.') }),
      'Identifies the Exploration.',
    ),
    controller: controller.meta({ description: 'The process under test.', examples: [{ command: ['bin/manager'] }] }),
    install: field(
      z.array(unnamedSource),
      "Files, folders, kustomizations and charts with the controller's CRDs, RBAC and Deployment, relative to this file.",
      ['config/default'],
    ),
    cluster: field(cluster, 'The simulated cluster.'),
    steps: z
      .array(step)
      .min(1)
      .meta({
        description: 'What a user does in every run. A step has one of `apply`, `delete` and `run`.',
        examples: [[{ name: 'create', apply: ['sample.yaml'] }]],
      }),
    expect: field(z.array(expectation), 'Expectations, as in a Check.'),
    ignore: field(z.array(ignoreRule), 'Objects and fields that may differ between the end states of runs.'),
    faults: field(
      z.strictObject({
        kinds: field(z.array(z.enum(CLIENT_FAULT_KINDS)).min(1), 'By default, all that apply to a client.', [
          'ControllerCrash',
        ]),
      }),
      'The faults to inject.',
    ),
    timing: field(timing, 'How long a run waits.'),
  })
  .meta({ title: 'kubefold Exploration', description: 'A fault search on a controller that runs as a real process.' })

export type ExplorationFields = z.output<typeof explorationSchema>
