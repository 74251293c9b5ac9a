/** Compares what the simulator and a real cluster printed, apart from what also differs between two real runs. */
import type { Pod } from '../../engine/api/types.generated.ts'
import type { Outcome } from '../../lessons/site/build/real-cluster/results.ts'

export interface Printed {
  /** Both streams, in the order in which they were written. */
  readonly output: string
  /** Null if the command did not end. */
  readonly code: number | null
}

/** The random suffix of a name, the hash of a Pod template, or the minute of a CronJob's Job. */
const GENERATED = /-(?:[bcdfghj-np-tv-xz24-9]{5}|[bcdf4-9]{8,10}|\d{8})\b/g

const MASKS: readonly (readonly [RegExp, string])[] = [
  [/\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b/g, '<uid>'],
  [/\d{4}-\d\d-\d\dT[\d:.]+Z|\b(?:[A-Z][a-z]{2} +){1,2}\d+ [\d:]{8} \d{4}/g, '<time>'],
  [GENERATED, '-<generated>'],
  [/\b10\.244\.\d+\.[1-9]\d*/g, '<pod-ip>'],
  [/\b10\.96\.(?!0\.10?\b)\d+\.\d+/g, '<service-ip>'],
  [/(?<=\d:)3\d{4}(?=\/TCP)/g, '<node-port>'],
  [/(?<=^| {2}|\(|over )(?:\d+m)?\d+s(?=$|[ )])|\b\d+m(?= ago)|(?<=after )\d+ (?:ms|milliseconds)/gm, '<age>'],
  // How many of these `kubectl rollout status` prints depends on timing.
  [/^Waiting for .*\.\.\.$/gm, ''],
]

/** `5m` is an age only in that column. Elsewhere it may be an amount of CPU. */
function maskAgeColumn(output: string): string {
  let column = -1
  return output.replace(/^.+$/gm, (line) => {
    const header = line.search(/\b(?:AGE|LAST SEEN)\b/)
    if (header >= 0) column = header
    return column < 0 ? line : line.slice(0, column) + line.slice(column).replace(/^(?:\d+[smhd])+/, '<age>')
  })
}

function normalise(output: string): string {
  const lines = MASKS.reduce((text, [pattern, mask]) => text.replace(pattern, mask), maskAgeColumn(output))
    .split('\n')
    .map((line) => line.trimEnd().replace(/(?<=\S)\s+/g, ' '))
    .filter((line) => line !== '')
  // Rows are sorted by name, so those with generated names come in any order.
  const isGenerated = (line: string): boolean => line.includes('<generated>')
  const generated = lines.filter(isGenerated).sort()
  return lines.map((line) => (isGenerated(line) ? generated.shift() : line)).join('\n')
}

const permutations = (names: readonly string[]): readonly (readonly string[])[] =>
  names.length === 0
    ? [[]]
    : names.flatMap((name, at) => permutations(names.toSpliced(at, 1)).map((rest) => [name, ...rest]))

/** The scheduler chooses among `equalNodes` at random, so they may change places. */
export function compare(ours: Printed, real: Printed, equalNodes: readonly string[]): Outcome {
  if (real.code === null || ours.code !== real.code) return 'other exit code'
  const expected = normalise(ours.output)
  const matches = (order: readonly string[]): boolean =>
    normalise(real.output.replace(/node-\d/g, (name) => order[equalNodes.indexOf(name)] ?? name)) === expected
  return permutations(equalNodes).some(matches) ? 'agreed' : 'other output'
}

function stateOf({ metadata, status }: Pod): string {
  if (metadata.deletionTimestamp) return 'Terminating'
  const containers = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]
  if (containers.some(({ restartCount }) => restartCount > 0)) return 'Restarted'
  return `${status?.phase}, ${containers.filter(({ ready }) => ready).length} ready`
}

/** A line for each Pod, except those of the cluster's own components. */
export const summarisePods = (pods: readonly Pod[]): string =>
  pods
    .filter(({ metadata }) => !metadata.namespace?.startsWith('kube-'))
    .map((pod) => `${pod.metadata.namespace}/${pod.metadata.name?.replace(GENERATED, '')}: ${stateOf(pod)}`)
    .sort()
    .join('\n')
