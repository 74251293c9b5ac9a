/** `kubefold explore --emit-job`: a Kubernetes Indexed Job in which each completion index runs one shard. */
import { formatYaml } from '../../engine/std/yaml.ts'
import manifest from '../../package.json' with { type: 'json' }
import { EXIT, type ParsedArgs, UsageError } from '../command.ts'
import { jobsOf, timeOf } from '../parallel/flags.ts'
import { presetOf, seedOf } from '../world-flags.ts'
import { rangeOf, searchWords, shardCountOf } from './flags.ts'
import { propertiesFor } from './properties.ts'

const NAME = 'kubefold-explore'
const CONTAINER = 'explore'
const DEFAULT_SHARDS = 4
const MEMORY_PER_THREAD_GI = 1

/** The user `node` of the official Node.js images. */
const USER = 1000

/** The kubelet expands `$(NAME)` in arguments, and `$$` to `$`. */
const literal = (word: string): string => word.replaceAll('$', () => '$$')

function containerOf(args: ParsedArgs, shards: number, image: string) {
  const jobs = jobsOf(args).isExplicit ? jobsOf(args).count : 1
  const memory = `${jobs * MEMORY_PER_THREAD_GI}Gi`
  return {
    name: CONTAINER,
    image,
    command: ['kubefold', 'explore', `--shards=${shards}`, `--jobs=${jobs}`, ...searchWords(args)].map(literal),
    resources: { requests: { cpu: String(jobs), memory }, limits: { memory } },
    securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: ['ALL'] } },
  }
}

/** A violation or a usage error would only recur, so it fails its index at once. An eviction is not counted as a failure. */
const POD_FAILURE_POLICY = {
  rules: [
    { action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget', status: 'True' }] },
    {
      action: 'FailIndex',
      onExitCodes: { containerName: CONTAINER, operator: 'In', values: [EXIT.failed, EXIT.usage] },
    },
  ],
}

const jobOf = (args: ParsedArgs, shards: number, image: string) => ({
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata: { name: NAME },
  spec: {
    completionMode: 'Indexed',
    completions: shards,
    parallelism: shards,
    backoffLimitPerIndex: 2,
    podFailurePolicy: POD_FAILURE_POLICY,
    template: {
      spec: {
        restartPolicy: 'Never',
        automountServiceAccountToken: false,
        securityContext: { runAsNonRoot: true, runAsUser: USER, seccompProfile: { type: 'RuntimeDefault' } },
        containers: [containerOf(args, shards, image)],
      },
    },
  },
})

const instructions = (files: readonly string[]): readonly string[] => [
  'There is no published image of kubefold. Build one from the tarball of `npm pack`, push it, and name it with --image:',
  '  FROM node:24-slim',
  `  COPY kubefold-${manifest.version}.tgz /tmp/`,
  `  RUN npm install --global /tmp/kubefold-${manifest.version}.tgz`,
  ...files.map(
    (file) => `The working directory of the image must also have ${JSON.stringify(file)} and what it imports.`,
  ),
  'A shard that finds a violation exits with 1 and is not retried. When all Pods have ended, merge their logs:',
  `  kubectl logs -l job-name=${NAME} --tail=-1 | kubefold merge -`,
]

export function jobManifest(args: ParsedArgs): string {
  if (args.text('shard') !== undefined)
    throw new UsageError('--emit-job runs every shard. Give their number with --shards N.')
  // A wrong flag fails here, and not in every Pod.
  if (args.positionals.length === 0) for (const read of [rangeOf, timeOf, presetOf, seedOf, propertiesFor]) read(args)
  const image = args.text('image') ?? `registry.example.com/kubefold:${manifest.version}`
  if (!/^\S+$/.test(image))
    throw new UsageError(`--image must be an image such as registry.example.com/kubefold:1, not "${image}"`)
  const job = jobOf(args, shardCountOf(args) ?? DEFAULT_SHARDS, image)
  if (args.isSet('json')) return `${JSON.stringify(job, null, 2)}\n`
  return `${instructions(args.positionals)
    .map((line) => `# ${line}\n`)
    .join('')}${formatYaml(job)}`
}
