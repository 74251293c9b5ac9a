/** Renders one object as YAML or as `kubectl describe` output, without changing the World. */

import { captureOutput } from '../../../engine/cluster/terminal/completion.ts'
import type { World } from '../../../engine/cluster/world.ts'
import type { JsonValue } from '../../../engine/std/json-value.ts'
import { formatYaml } from '../../../engine/std/yaml.ts'
import type { InspectionFormat } from './messages.ts'
import { objectAt } from './scene.ts'

/** `pods`, `default/web-1` → `pods web-1 -n default` */
export function kubectlArgsFor(resource: string, key: string): string {
  const [namespace, name] = key.includes('/') ? key.split('/') : [undefined, key]
  const namespaceFlag = namespace && namespace !== 'default' ? ` -n ${namespace}` : ''
  return `${resource.split('.')[0]!.replace(/s$/, '')} ${name}${namespaceFlag}`
}

function yamlOf(world: World, resource: string, key: string): string {
  const object = objectAt(world, resource, key)
  if (!object) return ''
  const { managedFields: _managed, ...metadata } = object.metadata
  return formatYaml({ ...object, metadata } as unknown as JsonValue)
}

/** Empty if the object does not exist at that time. */
export function inspect(world: World, resource: string, key: string, as: InspectionFormat): string {
  if (!objectAt(world, resource, key)) return ''
  return as === 'yaml'
    ? yamlOf(world, resource, key)
    : captureOutput(world, `kubectl describe ${kubectlArgsFor(resource, key)}`)
}
