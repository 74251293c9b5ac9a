/**
 * `--emit-job`: a Kubernetes Indexed Job in which each completion index runs one shard.
 *
 * The logs of the Pods are the only copy of the results, so the Job is deleted after `kubefold merge`. If log rotation
 * cuts a result off, more shards make each result smaller. With `--jobs N`, each Pod requests N CPUs, and
 * `MEMORY_PER_THREAD_GI` of memory for each.
 *
 * The Pods meet the `restricted` Pod Security Standard, under which `--loopback` does not work. A NetworkPolicy can
 * keep an operator under test off the network instead.
 */
import { formatYaml } from '../../engine/std/yaml.ts'
import manifest from '../../package.json' with { type: 'json' }
import { EXIT, type ParsedArgs, UsageError } from '../arguments/command.ts'
import { jobsOf, shardCountOf } from './flags.ts'

export interface JobSearch {
  readonly command: 'check' | 'explore'
  /** The arguments that determine the search. */
  readonly argv: readonly string[]
  /** What the image needs besides kubefold. */
  readonly needs: readonly string[]
}

const DEFAULT_SHARDS = 4
const MEMORY_PER_THREAD_GI = 1

/** The user `node` of the official Node.js images. */
const USER = 1000

/** The kubelet expands `$(NAME)` in arguments, and `$$` to `$`. */
const literal = (word: string): string => word.replaceAll('$', () => '$$')

function containerOf(args: ParsedArgs, { command, argv }: JobSearch, shards: number, image: string) {
  const jobs = jobsOf(args).isExplicit ? jobsOf(args).count : 1
  const memory = `${jobs * MEMORY_PER_THREAD_GI}Gi`
  return {
    name: command,
    image,
    command: ['kubefold', command, `--shards=${shards}`, `--jobs=${jobs}`, ...argv].map(literal),
    resources: { requests: { cpu: String(jobs), memory }, limits: { memory } },
    securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: ['ALL'] } },
    // An Exploration writes a kubeconfig and certificates for its program there.
    volumeMounts: [{ name: 'tmp', mountPath: '/tmp' }],
  }
}

/** A violation or a usage error would only recur, so it fails its index at once. An eviction is not counted as a failure. */
const podFailurePolicy = (containerName: string) => ({
  rules: [
    { action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget', status: 'True' }] },
    {
      action: 'FailIndex',
      onExitCodes: { containerName, operator: 'In', values: [EXIT.failed, EXIT.usage] },
    },
  ],
})

const jobOf = (args: ParsedArgs, search: JobSearch, shards: number, image: string) => ({
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata: { name: `kubefold-${search.command}` },
  spec: {
    completionMode: 'Indexed',
    completions: shards,
    parallelism: shards,
    backoffLimitPerIndex: 2,
    podFailurePolicy: podFailurePolicy(search.command),
    template: {
      spec: {
        restartPolicy: 'Never',
        automountServiceAccountToken: false,
        // As process 1, Node.js would ignore SIGTERM. A deleted Pod could then complete its index within the grace period,
        // and its result would be removed with its log.
        shareProcessNamespace: true,
        securityContext: { runAsNonRoot: true, runAsUser: USER, seccompProfile: { type: 'RuntimeDefault' } },
        containers: [containerOf(args, search, shards, image)],
        volumes: [{ name: 'tmp', emptyDir: {} }],
      },
    },
  },
})

const instructions = ({ command, needs }: JobSearch): readonly string[] => [
  'There is no published image of kubefold. Build docs/examples/kubefold.Dockerfile of the package, push it, and name it with --image.',
  ...needs.map((what) => `The working directory of the image must also have ${what}.`),
  'A shard that finds a violation exits with 1 and is not retried. When all Pods have ended, merge their logs:',
  `  kubectl logs -l job-name=kubefold-${command} --tail=-1 --ignore-errors | kubefold merge -`,
  'The logs are the only copy of the results, so delete the Job and its Pods only after that.',
]

export function indexedJob(args: ParsedArgs, search: JobSearch): string {
  if (args.text('shard') !== undefined)
    throw new UsageError('--emit-job runs every shard. Give their number with --shards N.')
  const image = args.text('image') ?? `registry.example.com/kubefold:${manifest.version}`
  if (!/^\S+$/.test(image))
    throw new UsageError(`--image must be an image such as registry.example.com/kubefold:1, not "${image}"`)
  const job = jobOf(args, search, shardCountOf(args) ?? DEFAULT_SHARDS, image)
  if (args.isSet('json')) return `${JSON.stringify(job, null, 2)}\n`
  return `${instructions(search)
    .map((line) => `# ${line}\n`)
    .join('')}${formatYaml(job)}`
}
