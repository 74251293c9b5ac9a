/**
 * Decides whether an incomplete object is a strategic merge patch that no kustomization lists, or a manifest that lacks
 * a required field.
 */

import { podTemplatePathOf } from '../../../api/pod-template.ts'
import type { Service } from '../../../api/types.generated.ts'
import { isList, isMap, type JsonObject, type JsonValue, jsonAtPath } from '../../../std/json-value.ts'
import { asWritten } from '../../model/objects/as-written.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { writtenMetadata } from '../../model/objects/metadata.ts'
import type { SourceFile } from './classify.ts'

/** `patch.yaml`, `replicas-patch.yaml` or `patches/replicas.yaml`. */
const PATCH_PATH = /(^|[/._-])patch(es)?([._-][^/]*|\/[^/]*)$/
const WORKLOAD = /^(Deployment|StatefulSet|DaemonSet|ReplicaSet)$/

/** A field below `spec` that every complete object of the kind has. */
const REQUIRED: ReadonlyMap<unknown, readonly string[]> = new Map([
  ['CronJob', ['schedule']],
  ['CustomResourceDefinition', ['names']],
  ['HorizontalPodAutoscaler', ['scaleTargetRef']],
  ['PersistentVolumeClaim', ['accessModes']],
])

const DIRECTIVE = /^\$(patch$|retainKeys$|setElementOrder\/)/

/** Whether the value has a key that only a strategic merge patch can have, such as `$patch: delete`. */
function hasDirective(value: JsonValue | undefined): boolean {
  if (isList(value)) return value.some(hasDirective)
  return isMap(value) && Object.entries(value).some(([key, item]) => DIRECTIVE.test(key) || hasDirective(item))
}

/** An object that is only valid when it is merged into another. */
function isFragment({ object }: Manifest): boolean {
  const lacks = (...path: readonly string[]): boolean => !jsonAtPath(object, 'spec', ...path)
  if (object.kind === 'Service') return lacks('ports') && lacks('externalName') && lacks('clusterIP')
  if (WORKLOAD.test(String(object.kind))) return lacks('selector')
  if (object.kind === 'Ingress') return lacks('rules') && lacks('defaultBackend')
  if (object.kind === 'Job' || object.kind === 'Pod') {
    const containers = jsonAtPath(object, ...podTemplatePathOf(object.kind)!, 'spec', 'containers')
    return !isList(containers) || containers.some((one) => !jsonAtPath(one, 'image'))
  }
  return REQUIRED.get(object.kind)?.some((field) => lacks(field)) ?? false
}

/** A workload with neither a selector nor Pod labels. Wrong indentation does not explain it, because that leaves stray keys. */
const isBareWorkload = ({ object }: Manifest): boolean =>
  WORKLOAD.test(String(object.kind)) &&
  Object.keys(object).every((key) => /^(apiVersion|kind|metadata|spec)$/.test(key)) &&
  !/"(selector|matchLabels|labels)":/.test(
    JSON.stringify(object.spec ?? {}, (_, value) => (typeof value === 'bigint' ? 0 : value)),
  )

/** A HelmRelease with values, and with neither of the two things that every release needs. */
const isReleasePatch = ({ object: { kind, spec } }: Manifest): boolean =>
  kind === 'HelmRelease' && isMap(spec) && 'values' in spec && !spec.interval && !spec.chart && !spec.chartRef

const kindAndName = (object: JsonObject): string => `${object.kind} ${writtenMetadata(object).name}`

function isServicePatch({ object }: Manifest): boolean {
  const { spec } = asWritten<Service>(object)
  return object.kind === 'Service' && !(spec?.selector && spec.ports)
}

/** An incomplete object is a patch only with further evidence: its path, a kustomization above it, or the complete object in `all`. */
export function patchDetector(
  all: readonly SourceFile[],
  isBelowKustomization: (path: string) => boolean,
): (file: SourceFile) => boolean {
  const complete = new Set(
    all
      .flatMap(({ manifests }) => manifests.filter((one) => !isFragment(one)))
      .map(({ object }) => kindAndName(object)),
  )
  return ({ path, text, manifests }) => {
    if (manifests.length === 0) return false
    // A custom resource, whose group has a dot, may hold a patch as data, so a directive in it is no evidence.
    if (
      /\$(patch|retainKeys|setElementOrder)/.test(text) &&
      manifests.some(({ object }) => !/\./.test(String(object.apiVersion)) && hasDirective(object))
    )
      return true
    if (manifests.every(isReleasePatch)) return true
    if (PATCH_PATH.test(path)) return manifests.some((one) => isFragment(one) || isServicePatch(one))
    if (isBelowKustomization(path) && manifests.every(isFragment)) return true
    return manifests.every((one) => isBareWorkload(one) && complete.has(kindAndName(one.object)))
  }
}
