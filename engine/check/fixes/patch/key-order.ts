/** Decides where a new key goes in a mapping: where people usually write it. */

const PROBES: readonly string[] = ['startupProbe', 'livenessProbe', 'readinessProbe']

interface Position {
  /** It follows the last of these that the mapping has. */
  readonly after?: readonly string[]
  /** Otherwise it precedes the first of these, and otherwise it is the last key. */
  readonly before?: readonly string[] | 'all'
}

const POSITIONS: ReadonlyMap<string, Position> = new Map<string, Position>([
  ['replicas', { after: ['resources', 'bases'], before: 'all' }],
  ['minReplicas', { before: ['maxReplicas'] }],
  ['strategy', { after: ['replicas'], before: ['template'] }],
  ['updateStrategy', { after: ['replicas'], before: ['template'] }],
  ['minReadySeconds', { after: ['replicas'], before: ['template'] }],
  ['type', { before: ['rollingUpdate'] }],
  ['maxSurge', { before: ['maxUnavailable'] }],
  ['minAvailable', { after: ['maxUnavailable'], before: ['selector'] }],
  ['maxUnavailable', { after: ['minAvailable', 'maxSurge'], before: ['selector'] }],
  ['terminationGracePeriodSeconds', { before: ['initContainers', 'containers'] }],
  ['topologySpreadConstraints', { after: ['affinity'], before: ['initContainers', 'containers'] }],
  ['lifecycle', { after: [...PROBES, 'ports'] }],
  ...PROBES.map((probe): [string, Position] => [probe, { after: PROBES, before: ['lifecycle'] }]),
])

/** The index that the new key gets among `keys`. */
export function indexForKey(keys: readonly string[], key: string): number {
  const { after = [], before = [] } = POSITIONS.get(key) ?? {}
  const previous = keys.findLastIndex((other) => after.includes(other))
  if (previous >= 0) return previous + 1
  const next = before === 'all' ? 0 : keys.findIndex((other) => before.includes(other))
  return next >= 0 ? next : keys.length
}
