/** Finds a new version of a ConfigMap or Secret that has a name of its own, while the workload still names the old one. */

import type { KubeObject } from '../../../../api/object.ts'
import { storeOf, type World } from '../../../../cluster/world.ts'
import { storedObject } from '../../../../diagnosis/refusals/sender.ts'
import { listObjects } from '../../../../etcd/store.ts'
import { isByName, type NameEdge } from '../../../../links/edge.ts'
import { dataKeysOf } from '../../../../links/resolve.ts'
import { edgesFrom } from '../../../../links/table.ts'
import { fieldOf, nameOf } from '../words/causes.ts'
import { type DetectedCause, detected } from '../words/detected-cause.ts'
import type { Past } from '../words/model.ts'

/** Finds the field of `source` that names this ConfigMap or Secret. */
const edgeTo = (source: KubeObject, { kind, metadata }: KubeObject): NameEdge | undefined =>
  edgesFrom(source)
    .filter(isByName)
    .find(({ target }) => target.kind === kind && target.name === metadata.name)

const keysOf = (object: KubeObject): string => dataKeysOf(object).toSorted().join()

/** `site` for `site-v2`, `site-7f3a`, `site2` and `site-old`. */
const withoutVersion = (name: string): string => name.replace(/[-.](?:old|[a-z]*\d[a-z\d]*)$|\d+$/, '')

/**
 * Whether `config` has a similar name and the same keys. Equal keys alone prove little, because unrelated Secrets often have `password`
 * or `tls.crt`.
 */
const isNewVersionOf = (config: KubeObject, old: KubeObject): boolean =>
  config.metadata.name !== old.metadata.name &&
  config.metadata.name.includes(withoutVersion(old.metadata.name)) &&
  keysOf(config) === keysOf(old)

const otherVersionsOf = (world: World, config: KubeObject): readonly KubeObject[] =>
  listObjects(storeOf(world), fieldOf(config).object.resource, config.metadata.namespace).filter((old) =>
    isNewVersionOf(config, old),
  )

const isUsed = (world: World, config: KubeObject): boolean =>
  listObjects(storeOf(world), 'pods', config.metadata.namespace).some((pod) => edgeTo(pod, config))

/** For example, a step creates the ConfigMap `site-v2`, and the Deployment still mounts `site`. */
export function unusedConfigCause({ start, world, workloads, edits }: Past): DetectedCause | undefined {
  const unused = edits
    .filter(({ type, object }) => type === 'created' && ['ConfigMap', 'Secret'].includes(object.kind))
    .map(({ object }) => object)
    .filter((config) => keysOf(config) !== '' && !isUsed(world, config))
  const present = workloads.flatMap((one) => storedObject(storeOf(world), fieldOf(one).object) ?? [])
  for (const config of unused) {
    const neighbours = present.filter(({ metadata }) => metadata.namespace === config.metadata.namespace)
    for (const old of otherVersionsOf(start, config)) {
      const workload = neighbours.find((one) => edgeTo(one, old))
      if (!workload) continue
      return detected(
        { type: 'new-config-unused', workload: nameOf(workload), newConfig: nameOf(config), oldConfig: nameOf(old) },
        fieldOf(workload, ...edgeTo(workload, old)!.path),
      )
    }
  }
  return undefined
}
