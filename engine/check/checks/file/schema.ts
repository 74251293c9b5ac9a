/** The schema of a Check, from which the JSON Schema and the tables of docs/check-file.md are generated. */
import * as z from 'zod'
import { ADD_ON_NAMES } from '../../../cluster/presets/add-ons.ts'
import { DEFAULT_PRESET, PRESETS } from '../../../cluster/presets/presets.ts'
import { FAULT_DEFAULTS } from '../../../search/faults/fault.ts'
import { FAULT_KINDS } from '../../../search/faults/kinds.ts'
import { formatDuration } from '../../../std/duration.ts'
import { minutes } from '../../../std/time.ts'
import { imageRule } from '../../config/images-schema.ts'
import { nodePools } from '../../config/nodes-schema.ts'
import { lintChoice } from '../../config/schema.ts'
import { unnamedSource } from '../../config/sources-schema.ts'
import { requestCost, requestRate, serverPaths, trafficSource } from '../../config/traffic-schema.ts'
import { OWN_API_VERSION } from '../../model/objects/own-documents.ts'
import { reject } from '../../schema/problems.ts'
import { duration, runTime } from '../../schema/scalars.ts'
import { MAX_RUNS } from './max-runs.ts'
import { variation } from './vary-schema.ts'

/** A Check has its own settings for add-ons and images, which `laptop` would override. */
const CHECK_PRESETS = Object.keys(PRESETS).filter((name) => !PRESETS[name]!.isLaptop)

const MAX_FAULTS = 10

const MAX_DURATIONS = 20

/** The durations and counts that apply where a Check gives none. */
export const CHECK_DEFAULTS = {
  runs: 50,
  stepDelay: '10s',
  faultDuration: '30s',
  maxFaults: 1,
  minInterval: '1m',
  maxDuration: '2m',
  within: '5m',
  stableFor: '2m',
  /** Longer than the longest crash back-off and the default scale-down window of an HPA. */
  convergesFor: '6m',
  maxReversals: 0,
  overloadFor: '30s',
  downtime: '2m',
  /** The time after the last step. */
  afterSteps: '2m',
} as const

/** The clock counts whole milliseconds, and `1.1s` is not exactly 1100 in floating point. */
const wholeDuration = runTime.transform(Math.round)

const text = z.string().min(1)

/** A CEL expression, or a partial object. */
const condition = z.union([text, z.record(z.string(), z.unknown())])

const faultKind = z.enum(FAULT_KINDS)

export const field = <Schema extends z.ZodType>(schema: Schema, description: string, example?: unknown) =>
  schema.optional().meta({ description, ...(example !== undefined && { examples: [example] }) })

const defaulted = <Schema extends z.ZodType>(
  schema: Schema,
  description: string,
  example: unknown,
  fallback: unknown,
) => field(schema, `${description} Default: \`${fallback}\`.`, example)

const MAX_RAMP_TIME = minutes(24 * 60)

const rampTime = duration.transform(Math.round).check((context) => {
  if (context.value > MAX_RAMP_TIME) reject(context, 'the ramp is too long', 'Use at most 24h.')
})

const faultDelay = defaulted(
  wholeDuration,
  'The time that a `NetworkDelay` adds to each request.',
  '2s',
  formatDuration(FAULT_DEFAULTS.delay),
)

const faultNotice = defaulted(
  wholeDuration,
  'How long a `SpotReclaim` drains the node before it removes it.',
  '30s',
  formatDuration(FAULT_DEFAULTS.notice),
)

const step = z.strictObject({
  name: field(
    text,
    'A name for the step. An expectation can give this name as its `after`, and then applies from the end of the step.',
    'upgrade',
  ),
  after: field(
    wholeDuration,
    `How long after the start of the previous step this one starts. If the previous step is a \`wait\`, the time counts from its end. For the first step, it counts from the start of the run. Default: \`${CHECK_DEFAULTS.stepDelay}\`, or \`0s\` if this step is a \`wait\`.`,
    '30s',
  ),
  at: field(
    wholeDuration,
    'Starts the step at a fixed time after the start of the run. Use it instead of `after`. A `wait` does not delay such a step, and the step does not delay others.',
    '2m',
  ),
  forEach: field(
    z.enum(['zone', 'node', 'workload']),
    'Repeats the Check for each zone, node or workload. A `fault` hits that value, and needs no `target`. A `run` gets it in the shell variable `$zone`, `$node`, or `$workload` and `$namespace`.',
    'zone',
  ),
  run: field(
    text,
    'A script for the simulated shell, which has `kubectl` and `helm`. The script stops at the first command that fails.',
    'kubectl rollout restart deploy/web',
  ),
  refused: field(
    // `refused: true` gets the error for an empty reason, which says what to write.
    z.preprocess((written) => (typeof written === 'boolean' ? '' : written), z.string()),
    'Says that the API server must refuse everything that `run` attempts, and gives a part of the message that it must answer with. The step gets a verdict.',
    'violates PodSecurity',
  ),
  wait: field(condition, 'Holds back the following steps until this condition is true.', 'rolledOut()'),
  within: defaulted(
    wholeDuration,
    'How long a `wait` may take before it counts as broken.',
    '10m',
    CHECK_DEFAULTS.within,
  ),
  mayFail: field(
    z.boolean(),
    'Lets the run go on without an error if the command fails, the `target` of the fault does not exist, or the `wait` times out.',
    true,
  ),
  fault: field(faultKind, 'The name of a fault to inject at this point of every run.', 'NodeCrash'),
  target: field(
    text,
    'What the fault hits: a Pod, a node, two nodes, a controller or a registry, depending on the fault. A label selector hits only the first Pod or node that matches. If a fault needs a node and the selector matches only Pods, it hits the node of the first one.',
    'node-1',
  ),
  owner: field(
    text,
    'Restricts the label selector in `target` to the Pods of one workload, which is written as `Kind namespace/name`. A fault that needs a node hits the node of such a Pod.',
    'Deployment shop/web',
  ),
  all: field(
    z.boolean(),
    'Makes the fault hit every Pod or node that the label selector in `target` matches, and not only the first.',
    true,
  ),
  container: field(text, 'Restricts a `ContainerCrash` or a `ContainerHang` to the container with this name.', 'web'),
  delay: faultDelay,
  notice: faultNotice,
  duration: defaulted(
    wholeDuration,
    'How long the fault lasts. Faults that happen once, such as `PodDeletion`, have no duration.',
    '1m',
    CHECK_DEFAULTS.faultDuration,
  ),
  image: field(
    text,
    'Changes how a program behaves during the run. Give the `match` of its image rule here, and the change in `startup`, `request` or `paths`. The change lasts until another step undoes it.',
    'ghcr.io/acme/web:*',
  ),
  startup: field(
    wholeDuration,
    'The new start-up time of the `image`. It applies to containers that start after this step.',
    '20s',
  ),
  request: field(
    requestCost,
    'The new costs of a request to the `image`, written as in an image rule. They also apply to running containers. Costs that you leave out stay as they were.',
    { latency: '3s' },
  ),
  paths: field(
    serverPaths,
    'The new behavior of paths of the `image`, written as in an image rule. It also applies to running containers. Fields that you leave out stay as they were, but `calls` replaces the whole list.',
    {
      '/': { status: 500 },
    },
  ),
  traffic: field(
    text,
    'Changes the rate of the source of traffic that has this name. Give the new rate in `rate`.',
    'shop',
  ),
  rate: field(requestRate, 'The new rate of the source that `traffic` names.', '900/s'),
  over: defaulted(rampTime, 'The time over which the rate rises or falls evenly to the new `rate`.', '1m', '0s'),
})

const faults = z.strictObject({
  kinds: field(
    z.array(faultKind),
    'The kinds of fault that the search injects. By default, it uses all kinds that are not opt-in.',
    ['NodeCrash', 'PodDeletion'],
  ),
  max: defaulted(
    z.int().min(1).max(MAX_FAULTS),
    'The largest number of faults that the search adds to one run.',
    2,
    CHECK_DEFAULTS.maxFaults,
  ),
  minInterval: defaulted(
    wholeDuration,
    'The shortest time between the end of one fault and the start of the next.',
    '10s',
    CHECK_DEFAULTS.minInterval,
  ),
  maxDuration: defaulted(
    wholeDuration,
    'The longest time for which a fault lasts. To test a failover, make this longer than the failover may take. Otherwise the fault ends first, and hides a failover that never happens.',
    '6m',
    CHECK_DEFAULTS.maxDuration,
  ),
  search: defaulted(
    z.enum(['random', 'exhaustive']),
    'With `random`, the search tries a sample of the cases within these limits. With `exhaustive`, it goes through all of them.',
    'exhaustive',
    'random',
  ),
  durations: field(
    z.array(wholeDuration).min(1).max(MAX_DURATIONS),
    'The durations that an exhaustive search tries for each fault. By default, it tries `1s` and `maxDuration`. You cannot set both this field and `maxDuration`.',
    ['5s', '1m', '6m'],
  ),
  delay: faultDelay,
  notice: faultNotice,
})

const overload = z.strictObject({
  cpuPercent: z
    .number()
    .positive()
    .max(100)
    .meta({ description: 'The percentage of its CPU at which a node counts as overloaded.', examples: [95] }),
  for: defaulted(
    wholeDuration,
    'How long a node can be overloaded before it crashes.',
    '1m',
    CHECK_DEFAULTS.overloadFor,
  ),
  downtime: defaulted(
    wholeDuration,
    'How long the crashed node stays down before it boots again.',
    '5m',
    CHECK_DEFAULTS.downtime,
  ),
})

export const expectation = z.strictObject({
  name: field(text, 'A name for the expectation, which reports show.', 'capacity'),
  because: field(
    text,
    'Says why the expectation matters. The report prints this text if the expectation is broken.',
    'Customers cannot order without a web server.',
  ),
  forEach: field(
    text,
    'A list in CEL, or one of the words `workload`, `node` and `zone`. The expectation must hold for each item, which its conditions know as `object`.',
    "deployments.labelled('team=shop')",
  ),
  always: field(condition, 'A condition that must be true at every moment of every run.', "answers('web:80')"),
  never: field(
    condition,
    'A condition that must not be true at any moment of any run.',
    "pods.labelled('app=web').ready().size() == 0",
  ),
  sometimes: field(
    condition,
    'A condition that must be true at some moment of at least one run. Use it to confirm that the Check reaches the situation that you want to test.',
    "pods.labelled('app=web').size() > 2",
  ),
  eventually: field(
    condition,
    'A condition that must become true before the deadline in `within`. It may become false again afterwards.',
    'ready',
  ),
  stable: field(
    condition,
    'A condition that must become true before the deadline in `within`, and then stay true for the time in `for`.',
    'ready',
  ),
  when: field(
    condition,
    'Each time that this condition is true, the condition in `then` must become true before the deadline in `within`. Use the pair to limit how long an outage may last.',
    "!answers('web:80')",
  ),
  // biome-ignore lint/suspicious/noThenProperty: it is a field of the file format
  then: field(condition, 'The condition that must become true after the one in `when`.', 'ready'),
  converges: field(
    z.literal(true),
    'The objects in the cluster must stop changing before the deadline in `within`, and then stay unchanged for the time in `for`. Routine writes do not count, such as Events, Leases and the Jobs of CronJobs.',
    true,
  ),
  steady: field(
    text,
    'An integer expression whose value must not go up and down, such as the number of replicas under an autoscaler.',
    'pods.size()',
  ),
  maxReversals: defaulted(
    z.int().min(0),
    'How often the value of `steady` may change direction. A value that goes 1, 2, 6, 3 has changed direction once.',
    1,
    CHECK_DEFAULTS.maxReversals,
  ),
  within: defaulted(
    wholeDuration,
    'The deadline for `eventually`, `stable`, `converges`, or the `then` of a `when`.',
    '90s',
    CHECK_DEFAULTS.within,
  ),
  for: field(
    wholeDuration,
    `How long the expected state must last once it is reached. Default: \`0s\` for \`eventually\`, \`${CHECK_DEFAULTS.stableFor}\` for \`stable\`, and \`${CHECK_DEFAULTS.convergesFor}\` for \`converges\`.`,
    '5m',
  ),
  after: field(
    text,
    'The moment from which the expectation applies. `deployed` is the moment at which the manifests are ready, `lastFault` is the end of the last fault, and the name of a step means the end of that step. In a Check, `installStart` is the start of the first installation.',
    'lastFault',
  ),
})

const expectationOfCheck = expectation.extend({
  generate: field(
    text,
    'Tests admission with generated objects of this kind, which may be a custom one. Add `refused` or `admitted`.',
    'Pod',
  ),
  namespace: field(
    text,
    'The namespace of the generated objects. By default, kubefold tries `default` and each of your own namespaces.',
    'shop',
  ),
  where: field(
    text,
    'A CEL condition about `object`, which selects the generated objects that the expectation is about. By default, it is about all of them.',
    'object.spec.hostNetwork',
  ),
  refused: field(
    z.union([z.literal(true), text]),
    'The API server must refuse every selected object. Write `true`, or a text that the refusal must contain.',
    'violates PodSecurity',
  ),
  admitted: field(z.literal(true), 'The API server must admit every selected object.', true),
})

const spec = z.strictObject({
  manifests: field(
    z.array(unnamedSource),
    'What to deploy before each run: files, folders, kustomizations and charts. Paths are relative to this file. Without this field, kubefold deploys the other YAML documents in this file.',
    ['deploy/'],
  ),
  cluster: defaulted(
    z.enum(CHECK_PRESETS),
    'The simulated cluster to start from, by the name of a preset. Faults of the cloud provider need `cloud`. Faults of control plane components need `control-plane` or `three-control-planes`.',
    'cloud',
    DEFAULT_PRESET,
  ),
  addOns: field(
    z.array(z.enum(ADD_ON_NAMES)),
    'Simulated add-ons to install before the manifests. You do not have to list `metrics-server` for a HorizontalPodAutoscaler if the Check has `traffic`, or if an image rule gives `cpu` or `memory`.',
    ['ingress-controller'],
  ),
  controllers: field(
    z.array(z.string()),
    'Further controllers to run in the simulated cluster. `descheduler` is built in. Any other name must come from the module that you pass with `--controllers`.',
    ['descheduler'],
  ),
  nodes: field(
    nodePools,
    'The nodes of the cluster, written like `cluster.nodes` in the Config. They replace the nodes of the Config and of the preset.',
    [{ count: 3, cpu: 4 }],
  ),
  images: field(
    z.array(imageRule),
    'Image rules, which describe how your programs behave. They are written like `images` in the Config, and are tried before the rules there.',
    [{ match: 'ghcr.io/acme/web:*', startup: '20s' }],
  ),
  traffic: field(
    z.array(trafficSource),
    'The requests that users send during each run. Each entry is called a source. It starts to send when the manifests are ready.',
    [{ name: 'shop', url: 'http://web/', rate: '200/s' }],
  ),
  overload: field(
    overload,
    'Makes a node crash if its containers use too much CPU. Without this field, a node survives any load. These crashes do not count towards `faults.max`, and do not move `lastFault`.',
    { cpuPercent: 95 },
  ),
  steps: field(
    z.array(step),
    'What happens in every run, in order. Each step does one thing: it has one of the fields `run`, `wait`, `fault`, `image` and `traffic`.',
    [{ run: 'kubectl rollout restart deploy/web' }],
  ),
  faults: field(
    faults,
    'Asks kubefold to search for a failure. It repeats the run with added faults, and varies their kind, target, start and duration. Without this field, only the steps are tried.',
    { kinds: ['NodeCrash', 'PodDeletion'] },
  ),
  vary: field(
    variation,
    'Repeats the Check with different values of one number, to find the values at which it holds. Say which number with one of `replicas`, `value`, `startup`, `rate` and `object`.',
    {
      replicas: 'deployment/web',
      from: 1,
      to: 10,
    },
  ),
  expect: z
    .array(expectationOfCheck)
    .min(1)
    .optional()
    .meta({
      description:
        'What must hold. It is required unless a step has `wait` or `refused`. Each expectation has exactly one of the fields `always`, `never`, `sometimes`, `eventually`, `stable`, `when`, `converges`, `steady` and `generate`.',
      examples: [[{ eventually: 'ready' }]],
    }),
  duration: field(
    wholeDuration,
    `The shortest time that a run lasts, and the period in which the search starts faults. By default, it ends ${CHECK_DEFAULTS.afterSteps} after the last step. Without it, a run also waits for the Jobs and CronJobs that the expectations speak of. Set it if the damage comes later.`,
    '10m',
  ),
  runs: defaulted(
    z.int().min(1).max(MAX_RUNS),
    'The largest number of runs in which the search looks for a violation. If you do not set it, a random search makes more runs than the default where it needs them to give every workload every kind of fault.',
    200,
    CHECK_DEFAULTS.runs,
  ),
  lints: field(
    lintChoice,
    'Turns lints, which are checks for good practice, on or off for the manifests of this Check. It is written like `lints` in the Config.',
    { 'latest-tag': 'off' },
  ),
})

const strings = z.record(z.string(), z.string())

export const checkSchema = z
  .strictObject({
    apiVersion: z
      .literal(OWN_API_VERSION)
      .meta({ description: 'The version of this file format.', examples: [OWN_API_VERSION] }),
    kind: z
      .literal('Check')
      .meta({ description: 'Marks the document as a Check, so that `kubefold check` runs it.', examples: ['Check'] }),
    metadata: z
      .strictObject({
        name: text.meta({ description: 'The name under which reports show the Check.', examples: ['web-survives'] }),
        labels: field(strings, 'Labels for your own tools. kubefold does not read them.', { team: 'shop' }),
        annotations: field(
          strings,
          'kubefold reads only annotations of the form `ignore.kubefold/RULE`. Such an annotation accepts the findings of that rule for this Check, and its value is your reason.',
          { 'ignore.kubefold/check-inconclusive': 'The rate limit is never reached.' },
        ),
      })
      .meta({
        description: 'The name of the Check, and optional labels and annotations.',
        examples: [{ name: 'web-survives' }],
      }),
    spec: spec.meta({
      description: 'Says what to deploy, what happens to it, and what must hold.',
      examples: [{ manifests: ['deploy/'], expect: [{ eventually: 'ready' }] }],
    }),
  })
  .meta({
    title: 'kubefold Check',
    description:
      'A test of your manifests in a simulated cluster. It states what must hold while steps run and faults occur.',
  })

export type SpecFields = z.output<typeof spec>
export type StepFields = z.output<typeof step>
export type ExpectationFields = z.output<typeof expectation>
