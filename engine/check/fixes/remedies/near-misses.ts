/** Autoscalers and Services that seem to be meant for a workload, but miss it by their namespace or by a name. */
import type { HorizontalPodAutoscaler, Service } from '../../../api/types.generated.ts'
import { jsonTextAt } from '../../../std/json-value.ts'
import { similarName } from '../../../std/similar-name.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { selectsLabels } from './related-objects.ts'
import type { Target } from './remedy.ts'

function namespaceMismatch({ workload }: Target, other: Manifest): string {
  const named = [workload.manifest, other].flatMap(({ object }) => jsonTextAt(object, 'metadata', 'namespace') || [])
  const fix =
    named.length === 1
      ? `Only one of the two names a namespace: if you deploy them there, add --namespace ${named[0]}`
      : 'Put both in one namespace'
  return `${titleOf(other)} seems to be meant for it, but is in another namespace. ${fix}`
}

export function nearMissOfAutoscaler(target: Target): string | undefined {
  const { workload, index } = target
  for (const { manifest, namespace, object } of index.all<HorizontalPodAutoscaler>('HorizontalPodAutoscaler')) {
    const { kind = '', name = '' } = object.spec?.scaleTargetRef ?? {}
    // An autoscaler whose target exists is meant for that.
    if (index.find(kind, namespace, name)) continue
    const hasKind = kind === workload.kind
    const hasName = name === workload.name
    const hasNamespace = namespace === workload.namespace
    if (!hasNamespace && hasKind && hasName) return namespaceMismatch(target, manifest)
    if (hasNamespace && (hasName || (hasKind && similarName(name, [workload.name]))))
      return `${titleOf(manifest)} seems to be meant for it, but names ${kind} "${name}". Correct its spec.scaleTargetRef`
  }
  return undefined
}

export function nearMissOfService(target: Target): string | undefined {
  const { workload, index } = target
  const stray = index
    .all<Service>('Service')
    .filter(({ namespace, object }) => namespace !== workload.namespace && selectsLabels(object, workload.labels))
    .find(
      ({ namespace, object }) => index.selected(namespace, { matchLabels: object.spec?.selector ?? {} }).length === 0,
    )
  return stray && namespaceMismatch(target, stray.manifest)
}
