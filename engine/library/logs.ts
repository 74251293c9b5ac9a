/** `logs`. It runs `kubectl logs` on a copy of the cluster, so no time passes. */
import { resourceNameOf } from '../api/schema-table.ts'
import type { World } from '../cluster/world.ts'
import { BOOLEAN, integer, NAME, requireOptions } from './arguments.ts'
import { resolveTarget } from './resources.ts'
import { kubectlLine, outputOf, runInternally } from './terminal.ts'
import type { LogOptions } from './types.ts'

export function readLogs(world: World, resource: string, key: string, options: LogOptions = {}): string {
  const { kind, name, namespace = 'default' } = resolveTarget('logs', world, resource, key)
  requireOptions('logs', options, { container: NAME, previous: BOOLEAN, tail: integer(0) })
  const { container, previous = false, tail = -1 } = options
  const flags = [
    `--namespace=${namespace}`,
    `--previous=${previous}`,
    `--tail=${tail}`,
    ...(container ? [`--container=${container}`] : []),
  ]
  return outputOf('logs', runInternally(world, kubectlLine(['logs', `${resourceNameOf(kind)}/${name}`, ...flags]))[1])
}
