/** The schema of an Exploration, from which the JSON Schema and the tables of docs/exploration-file.md are generated. */

import * as z from 'zod'
import { expectation, field } from '../../../engine/check/checks/file/schema.ts'
import { imageRule } from '../../../engine/check/config/images-schema.ts'
import { nodePools } from '../../../engine/check/config/nodes-schema.ts'
import { filePath, unnamedSource } from '../../../engine/check/config/sources-schema.ts'
import { OWN_API_VERSION } from '../../../engine/check/model/objects/own-documents.ts'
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
    `The process serves its webhooks on this port. By default, the port is a free one if you use \`$(WEBHOOK_PORT)\`, and otherwise ${DEFAULT_WEBHOOK_PORT}.`,
    8443,
  ),
  certDir: field(
    filePath,
    'kubefold writes `tls.crt` and `tls.key` into this folder. The default is `$(TMPDIR)/k8s-webhook-server/serving-certs`, where controller-runtime looks for them. With a fixed folder, runs cannot be parallel.',
    '/tmp/certs',
  ),
})

const controller = z.strictObject({
  command: z
    .array(looseString)
    .min(1)
    .meta({
      description: 'kubefold starts this program with these arguments, in the folder of this file and without a shell.',
      examples: [['bin/manager', '--health-probe-bind-address=0']],
    }),
  env: field(
    z.record(envName, looseString),
    'The process gets these environment variables. They override those of the replaced Deployment.',
    {
      LOG_LEVEL: 'debug',
    },
  ),
  files: field(
    z.record(fileName, z.string()),
    'kubefold writes these files into `$(TMPDIR)` before the process starts. Use this for a configuration file that must contain a port.',
    {
      'config.yaml': 'port: $(WEBHOOK_PORT)',
    },
  ),
  serviceAccount: field(
    namespacedName,
    'The process has the permissions of this ServiceAccount, written as NAMESPACE/NAME. The default is the ServiceAccount of the replaced Deployment.',
    'system/operator',
  ),
  replaces: field(
    namespacedName,
    'The process runs in place of this Deployment or StatefulSet, written as NAMESPACE/NAME. You can leave it out if `install` has only one, or only one that uses `serviceAccount`.',
    'system/operator',
  ),
  webhooks: field(webhooks, 'These settings say where the process serves its admission and conversion webhooks.', {
    port: 8443,
  }),
  metrics: field(
    metricsUrl,
    "kubefold reads controller-runtime's metrics from this URL, to see whether the controller is still at work.",
    'http://127.0.0.1:$(METRICS_PORT)/metrics',
  ),
  network: field(
    z.enum(['host', 'loopback']),
    'With `host`, the process can reach your network. With `loopback`, it cannot, as with the flag `--loopback`. Default: `host`.',
    'loopback',
  ),
})

const className = text.check((context) => {
  if (!/^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$/.test(context.value))
    reject(context, 'is not the name of a StorageClass', 'Use lowercase letters, digits, "." and "-".')
})

const cluster = z.strictObject({
  nodes: field(
    z.union([z.int().min(1).max(MAX_NODES), nodePools]),
    `The cluster has this many nodes. You can also give a list of node pools, as in \`kubefold.yaml\`. Default: \`${DEFAULT_NODES}\`.`,
    1,
  ),
  addOns: field(z.array(z.enum(ADD_ON_NAMES)), 'kubefold installs these add-ons before your manifests.', [
    'metrics-server',
  ]),
  storageClasses: field(
    z.array(className),
    "kubefold creates StorageClasses with these names, whose volumes are on a node's disk, as in kind. The first is the default class.",
    ['standard'],
  ),
  admissionPlugins: field(
    z.array(z.enum(OPTIONAL_PLUGINS)),
    'The API server runs these admission plugins in addition to the default ones.',
    ['OwnerReferencesPermissionEnforcement'],
  ),
  images: field(z.array(imageRule), 'These image rules say how the containers of Pods behave, as in `kubefold.yaml`.', [
    { match: 'redis', startup: '20s' },
  ]),
})

const sources = z.array(unnamedSource).min(1)

const step = z.strictObject({
  name: text.meta({
    description: 'Reports, fault points and the `after` of an expectation refer to the step by this name.',
    examples: ['create'],
  }),
  apply: field(sources, 'The step applies these files, folders, kustomizations or charts.', ['sample.yaml']),
  delete: field(sources, 'The step deletes the objects of these manifests. It does not wait for their finalizers.', [
    'sample.yaml',
  ]),
  run: field(
    text,
    'The step runs this script in the simulated shell, which has kubectl.',
    'kubectl scale memcached/sample --replicas=3',
  ),
})

const ignoreRule = z.strictObject({
  kind: field(text, 'The entry applies to objects of this kind.', 'Secret'),
  namespace: field(text, 'The entry applies to objects in this namespace. `*` matches any text.', 'default'),
  name: field(text, 'The entry applies to objects with this name. `*` matches any text.', '*-cookie'),
  paths: field(
    z.array(text).min(1),
    'These fields are not compared. Write each as the report prints it. Without `paths`, the whole object is ignored.',
    ['data'],
  ),
})

export const DEFAULT_TIMING = { quiet: 300, patience: 10_000, downtime: 30_000 } as const

const length = duration.transform(Math.round)

const timing = z.strictObject({
  quiet: field(
    length,
    'A step is over only after the process has made no request for this much real time. Default: `300ms`.',
    '1s',
  ),
  patience: field(
    length,
    'kubefold waits this much real time for a `RequeueAfter`, a retry or a sleep of the process. Default: `10s`.',
    '30s',
  ),
  downtime: field(length, 'After a crash, the process stays down for this much simulated time. Default: `30s`.', '2m'),
})

export const explorationSchema = z
  .strictObject({
    apiVersion: z
      .literal(OWN_API_VERSION)
      .meta({ description: 'This is the version of the file format.', examples: [OWN_API_VERSION] }),
    kind: z
      .literal('Exploration')
      .meta({ description: 'This marks the file as an Exploration.', examples: ['Exploration'] }),
    metadata: field(
      z.strictObject({
        name: field(
          text,
          'Reports use this name for the Exploration. The default is the name of the file.',
          'memcached',
        ),
      }),
      'The metadata gives the Exploration a name.',
      { name: 'memcached' },
    ),
    controller: controller.meta({
      description: 'These settings say how to start the process that you want to test.',
      examples: [{ command: ['bin/manager'] }],
    }),
    install: field(
      z.array(unnamedSource),
      "kubefold installs these files, folders, kustomizations and charts before the process starts. They should contain the controller's CRDs, RBAC rules and Deployment. Paths are relative to this file.",
      ['config/default'],
    ),
    cluster: field(cluster, 'These settings describe the simulated cluster.', {
      nodes: 1,
      storageClasses: ['standard'],
    }),
    steps: z
      .array(step)
      .min(1)
      .meta({
        description:
          'The steps say what a user does in every run. Each step has exactly one of `apply`, `delete` and `run`.',
        examples: [[{ name: 'create', apply: ['sample.yaml'] }]],
      }),
    expect: field(
      z.array(expectation.omit({ forEach: true })),
      'These expectations must hold in every run. They are written as in a Check, without `forEach` and `generate`.',
      [{ eventually: 'ready' }],
    ),
    ignore: field(
      z.array(ignoreRule),
      'kubefold leaves these objects and fields out when it compares a run with the runs that had no fault.',
      [{ kind: 'Secret', paths: ['data'] }],
    ),
    faults: field(
      z.strictObject({
        kinds: field(
          z.array(z.enum(CLIENT_FAULT_KINDS)).min(1),
          'The search injects only these kinds of fault. By default, it injects all of them.',
          ['ControllerCrash'],
        ),
      }),
      'These settings limit the faults that the search injects.',
      { kinds: ['ControllerCrash'] },
    ),
    timing: field(timing, 'These settings say how long a run waits for the process.', { patience: '30s' }),
  })
  .meta({
    title: 'kubefold Exploration',
    description:
      'An Exploration tells `kubefold explore` how to start a controller as a real process, and what a user does with it.',
  })

export type ExplorationFields = z.output<typeof explorationSchema>
