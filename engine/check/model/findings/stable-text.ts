/**
 * Normalises the message of a finding, so that it can be matched between runs. It removes what changes while the
 * problem stays the same, such as line numbers, durations and generated names. Released baselines hold digests of the result, so it
 * must not change, and cannot be derived from the cause instead.
 */

import type { Finding } from './finding.ts'
import { isScenarioRule } from './scenario-rule.ts'

/** The suffixes of generated names: of Pods, ReplicaSets and the ConfigMaps of kustomize. */
const GENERATED_NAME_SUFFIX = /-[b-df-hj-np-tv-xz24-9]{5,10}\b/g

const VOLATILE: readonly (readonly [RegExp, string])[] = [
  // The folders of a file: `charts/web/values.yaml` becomes `values.yaml`.
  [/(?<![^\s"(])[^\s"(]*\/(?=[^\s/]+\.(ya?ml|json|tpl|txt)\b)/g, ''],
  // Its line and column: `values.yaml:12:3`.
  [/(?<=\.(ya?ml|json|tpl|txt))(:\d+)+/g, ''],
  [/\b(line|column) \d+/g, '$1 N'],
  // A duration: `1m30s`.
  [/\b(\d+(\.\d+)?(ms|[hms]))+\b/g, 'N'],
  [GENERATED_NAME_SUFFIX, ''],
]

export const stableText = (text: string): string =>
  VOLATILE.reduce((rest, [pattern, replacement]) => rest.replace(pattern, replacement), text)

/** The title of an object without the hash that kustomize appends to the name of a generated one. */
export const stableTitle = (title: string): string => title.replace(/-[bcdfghkmt24-9]{10}$/, '')

const RULES_WITH_SIMULATED_NUMBERS = [
  'check-broken',
  'check-inconclusive',
  'check-not-started',
  'check-step-failed',
  'check-time-budget',
  'no-endpoints',
  'not-ready',
  'one-node',
]

/** What the simulation counts, such as replicas, restarts and the numbers of nodes, depends on the seed. */
const isSimulated = ({ rule }: Finding): boolean => isScenarioRule(rule) || RULES_WITH_SIMULATED_NUMBERS.includes(rule)

export function stableMessage(finding: Finding): string {
  const text = stableText(finding.message)
  if (!isSimulated(finding)) return text
  return text.replace(/\b(node|zone) "[^"]*"/g, '$1').replace(/"[^"]*"|\d+/g, (part) => (part[0] === '"' ? part : 'N'))
}

const NAME_FOLLOWS =
  /\b(container|volume|field|key|port|variable|namespace|kind|Secret|ConfigMap|Service|ServiceAccount|Role|ClusterRole) $/

/** Masks everything in quotes, except the names of containers, fields and objects. A value may have come from a Secret. */
export const withoutValues = (text: string): string =>
  text
    .replace(/\b((?:Invalid|Unsupported|Duplicate) value|Not found): .*/s, '$1')
    .replace(/"(?:[^"\\]|\\.)*"|`[^`]*`|(?<!\w)'[^']*'/g, (quoted, at: number, whole: string) =>
      NAME_FOLLOWS.test(whole.slice(Math.max(0, at - 20), at)) ? quoted : '"…"',
    )

/**
 * A message without the names, values and numbers that depend on a chart's values. The names of fields and keys stay. The shard results
 * of `--search-values` hold digests of it.
 */
export const withoutChartValues = (text: string): string =>
  text
    // A rejected list or map: `Invalid value: {"app":"web"}: `.
    .replace(/Invalid value: [[{].*[\]}.]: /, 'Invalid value: ')
    // These names must survive the next step.
    .replace(/\b(unknown field|duplicate key) "([^"]*)"/g, '$1 <$2>')
    // Quoted strings, list indexes, `namespace/name` and numbers.
    .replace(/"(?:[^"\\]|\\.)*"|\[[^\]]*\]|\S+\/\S+|\d+/g, '')
    // What is left of a final list of names: `"a", "b" and "c"`.
    .replace(/(?: ,)* {2,}and $/, ' ')

/** Positions, durations and the generated suffixes of Pod names. */
const VOLATILE_IN_SARIF = /:\d+(:\d+)?\b|\bline \d+|\b(\d+(\.\d+)?(ms|[hms]))+\b|-[b-df-hj-np-tv-xz24-9]{5,10}\b/g

/** The part of a message that goes into a SARIF fingerprint, which code scanning stores to recognise an alert. */
export const fingerprintText = (text: string): string => text.replace(VOLATILE_IN_SARIF, '')
