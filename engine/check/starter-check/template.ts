/**
 * Writes the text of the Check that `kubefold init --check` generates.
 *
 * The Check sends traffic during restarts, Pod deletions and drains. It expects that no request fails, that everything
 * becomes ready again, and that every PodDisruptionBudget allows an eviction. If the traffic goes straight to a single
 * Pod that cannot simply get a second replica, such as a database, it only has to recover.
 */

import { isUrl } from '../../conditions/connections/connections.ts'
import { doubleQuotedYaml, flowYaml, yamlScalar } from '../../std/flow-yaml.ts'
import { groupBy } from '../../std/group-by.ts'
import { isMap, type JsonObject, jsonAtPath } from '../../std/json-value.ts'
import { shellWord } from '../../std/shell-word.ts'
import type { SourceConfig } from '../model/applications/config.ts'
import type { Workload } from '../model/objects/workload.ts'

type Lines = readonly string[]

/** A source of traffic, and the workload that receives its requests. */
export interface Target {
  readonly source: JsonObject
  readonly workload: Workload | undefined
}

export interface StarterCheck {
  readonly name: string
  /** Its paths are relative to the Check. */
  readonly sources: readonly SourceConfig[]
  readonly targets: readonly Target[]
  /** The workloads that a step restarts. */
  readonly restarted: readonly Workload[]
  /** The image rules of the model that say something. */
  readonly rules: readonly JsonObject[]
  /** Patterns of the other images that run as stand-ins. */
  readonly images: readonly string[]
  readonly faults: readonly string[]
  /** The application has a PodDisruptionBudget. */
  readonly hasBudget?: boolean
}

export function sourceEntry(source: SourceConfig): string {
  if ('path' in source && !source.namespace) return yamlScalar(source.path)
  return flowYaml(Object.fromEntries(Object.entries(source).filter(([, value]) => value.length > 0)))
}

const section = (items: readonly unknown[], ...lines: Lines): Lines => (items.length > 0 ? lines : [])

const RULE_FIELDS = 'startup: 10s, onSigterm: drain, request: {latency: 20ms}'

/** Each path gets a line, so that its calls are easy to correct. */
function ruleLines({ paths, ...fields }: JsonObject): Lines {
  if (!isMap(paths) || Object.keys(paths).length === 0) return [`- ${flowYaml(fields)}`]
  return [
    ...Object.entries(fields).map(([key, value], index) => `${index === 0 ? '-' : ' '} ${key}: ${flowYaml(value)}`),
    '  paths:',
    ...Object.entries(paths).map(([path, settings]) => `    ${yamlScalar(path)}: ${flowYaml(settings)}`),
  ]
}

const imagesSection = ({ rules, images }: StarterCheck): Lines => [
  ...section(rules, 'images: # Inferred from the manifests. Correct what is wrong.', ...rules.flatMap(ruleLines)),
  ...section(
    images,
    '# kubefold tries several behaviours for these images. To state how yours behave, fill that in, and remove any "# ".',
    ...(rules.length > 0 ? [] : ['# images:']),
    ...images.map((match) => `# - {match: ${doubleQuotedYaml(match)}, ${RULE_FIELDS}}`),
  ),
]

function sourceLine({ source: { name, url, rate, ...others } }: Target): string {
  const settings = Object.entries(others).map(([key, value]) => `, ${key}: ${flowYaml(value)}`)
  return `- {name: ${flowYaml(name)}, url: ${doubleQuotedYaml(`${url}`)}, rate: ${rate}${settings.join('')}}`
}

const trafficSection = ({ targets }: StarterCheck): Lines =>
  section(targets, 'traffic: # Set your own paths and rates.', ...targets.map(sourceLine))

/** Whether `kubectl rollout restart` replaces its Pods. */
export const isRestartable = ({ object }: Workload): boolean =>
  !jsonAtPath(object, 'spec', 'paused') && jsonAtPath(object, 'spec', 'updateStrategy', 'type') !== 'OnDelete'

export function restartCommand([namespace, workloads]: readonly [string, readonly Workload[]]): string {
  const names = workloads.map(({ kind, name }) => `${kind.toLowerCase()}/${name}`)
  const words = [...names, ...(namespace === 'default' ? [] : ['-n', namespace])].map(shellWord)
  const command = `kubectl rollout restart ${words.join(' ')}`
  return /^[\w ./-]+$/.test(command) ? command : doubleQuotedYaml(command)
}

const stepsSection = ({ restarted }: StarterCheck): Lines =>
  section(
    restarted,
    'steps: # Replace the restart with your own release, such as `kubectl apply` or `helm upgrade`.',
    ...[...groupBy(restarted, ({ namespace }) => namespace)].map((group) => `- run: ${restartCommand(group)}`),
    '- {wait: rolledOut(), within: 15m}',
  )

const faultsSection = ({ faults }: StarterCheck): Lines =>
  section(
    faults,
    'faults: # One in each run, at varying times. With NodeCrash, expect a recovery: some requests always fail.',
    `  kinds: [${faults.join(', ')}]`,
  )

/** A workload such as a database, which cannot simply get a second replica, and so has a gap when its Pod is replaced. */
export const isSingleInstance = ({ kind, replicas, spec, object }: Workload, url: string): boolean =>
  replicas === 1 &&
  kind !== 'DaemonSet' &&
  (kind === 'StatefulSet' ||
    !isUrl(url) ||
    jsonAtPath(object, 'spec', 'strategy', 'type') === 'Recreate' ||
    (spec.volumes ?? []).some(({ persistentVolumeClaim }) => persistentVolumeClaim))

const trafficExpectation = ({ source: { name, url }, workload }: Target): string =>
  workload && isSingleInstance(workload, `${url}`)
    ? `- eventually: errorRate('${name}', '10s') == 0 # It has one Pod, so it only has to recover.`
    : `- always: failedRequests('${name}') == 0`

/**
 * A drain that never ends would only make the Check undecided. A budget without Pods blocks nothing, but `expectedPods` is also 0 if it
 * has no limit, or if its controller cannot count its Pods.
 */
const BUDGET_EXPECTATION: Lines = [
  '- eventually: >-',
  '    poddisruptionbudgets.all(b, b.status.disruptionsAllowed > 0 ||',
  "    b.status.expectedPods + b.status.currentHealthy == 0 && b.status.conditions.all(c, c.reason != 'SyncFailed'))",
  '  because: a PodDisruptionBudget that allows no eviction blocks every drain',
]

/** `spec` has the lines below `spec:`, without their indentation. */
export function checkText(name: string, spec: Lines): string {
  const header = ['apiVersion: kubefold/v1', 'kind: Check', `metadata: {name: ${yamlScalar(name)}}`, 'spec:']
  return `${[...header, ...spec.map((line) => `  ${line}`)].join('\n')}\n`
}

export function starterCheckText(check: StarterCheck): string {
  const spec = [
    'manifests:',
    ...check.sources.map((source) => `- ${sourceEntry(source)}`),
    ...imagesSection(check),
    ...trafficSection(check),
    ...stepsSection(check),
    ...faultsSection(check),
    'expect: # Each condition is a CEL expression or a partial object.',
    ...check.targets.map(trafficExpectation),
    '- eventually: ready',
    ...(check.hasBudget ? BUDGET_EXPECTATION : []),
  ]
  return checkText(check.name, spec)
}
