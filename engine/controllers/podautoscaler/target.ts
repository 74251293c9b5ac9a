/**
 * Resolves an autoscaler's `scaleTargetRef` to the scale subresource of its target.
 *
 * Upstream: pkg/controller/podautoscaler/horizontal.go (scaleForResourceMappings), staging/src/k8s.io/client-go/scale
 */
import { type KubeObject, keyFor, type ResourceName } from '../../api/object.ts'
import { type Scale, scaleOf } from '../../api/scale.ts'
import type { ServedKind } from '../../api/schema.ts'
import { allServed, resourceNameOf, splitGroupVersion } from '../../api/schema-table.ts'
import { matchesLabels, type Selector } from '../../api/selector.ts'
import { isSelectorError, parseSelector } from '../../api/selector-parser.ts'
import type { HorizontalPodAutoscaler, Pod } from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import { customKinds } from '../garbagecollector/custom-kinds.ts'
import type { ErrorMessage } from './metrics-client.ts'

export interface ScaleTarget {
  readonly resource: ResourceName
  readonly scale: Scale
}

/** Matches by group and kind, ignoring the version. */
export const findKind = (view: View, apiVersion: string | undefined, kind: string): ServedKind | undefined => {
  const [, group] = splitGroupVersion(apiVersion ?? '')
  return [...allServed(), ...customKinds(view)].find((served) => served.group === group && served.kind === kind)
}

export function targetOf(view: View, { metadata, spec }: HorizontalPodAutoscaler): ScaleTarget | ErrorMessage {
  const { apiVersion, kind, name } = spec.scaleTargetRef
  const served = findKind(view, apiVersion, kind)
  if (!served) return `no matches for kind ${JSON.stringify(kind)} in group "${splitGroupVersion(apiVersion ?? '')[1]}"`
  const resource = resourceNameOf(served)
  if (!served.subresources?.some((one) => one.name === 'scale'))
    return 'the server could not find the requested resource'
  const object = view.get<KubeObject>(resource, keyFor(metadata.namespace, name))
  return object ? { resource, scale: scaleOf(object, served) } : `${resource} "${name}" not found`
}

/** Parses the Scale's selector, or returns the error. */
export function selectorIn({ status }: Scale): Selector | ErrorMessage {
  const parsed = parseSelector(status?.selector ?? '')
  return isSelectorError(parsed) ? parsed.error : parsed
}

/** Uses the label index if the selector has an equality requirement. */
export function listPodsBySelector(view: View, namespace: string, selector: Selector): readonly Pod[] {
  const exact = selector.find(({ operator, values }) => (operator === '=' || operator === 'in') && values.length === 1)
  const candidates = exact
    ? view.byIndex<Pod>('pods', 'label', `${namespace}/${exact.key}=${exact.values[0]}`)
    : view.list<Pod>('pods', namespace)
  return candidates.filter(({ metadata }) => matchesLabels(selector, metadata.labels))
}
