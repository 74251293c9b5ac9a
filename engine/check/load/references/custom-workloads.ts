/** Reads the Pod template of a custom workload, such as an Argo Rollout, and the objects that its Pods need. */
import { decode } from '../../../api/decode.ts'
import type { PodTemplateSpec } from '../../../api/types.generated.ts'
import { fieldAt, rootFieldOf } from '../../../links/fields.ts'
import { readEdges } from '../../../links/row.ts'
import { POD_SPEC } from '../../../links/rows/dependencies.ts'
import { isMap, type JsonObject, jsonAtPath, jsonKeysAt, jsonListAt, jsonTextAt } from '../../../std/json-value.ts'
import type { CustomWorkloadKind } from '../../knowledge/custom-workloads.ts'
import type { ManifestIndex } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { allReferencesOf, type Reference, referencesAmong } from '../../model/objects/references.ts'
import { customWorkloadKindOf, POD_TEMPLATE_TYPE } from '../files/custom-workload-kinds.ts'
import { hasString } from '../files/strings.ts'

export interface CustomWorkload extends CustomWorkloadKind {
  readonly written: JsonObject
  /** Decoded leniently: its fields have their types, but required ones may be absent. */
  readonly template: PodTemplateSpec
  /** The volumes that `spec.volumeClaimTemplates` adds. */
  readonly claimNames: readonly string[]
}

const CLOUD_RUN_KEY = /^(?:run|cloud)\.googleapis\.com\//

/** An account of Google Cloud, a runtime of Cloud Run, or the version of a secret in Secret Manager. */
const isCloudRunValue = (text: string, key: string): boolean =>
  (key === 'serviceAccountName' && text.includes('@')) ||
  (key === 'runtimeClassName' && CLOUD_RUN_KEY.test(text)) ||
  (key === 'key' && /^(?:latest|\d+)$/.test(text))

/** Google Cloud Run uses the API of Knative without a cluster. Its templates name resources of Google Cloud, by other rules. */
function isForCloudRun(object: JsonObject, template: JsonObject): boolean {
  const keys = [object, template].flatMap((owner) =>
    ['labels', 'annotations'].flatMap((field) => jsonKeysAt(owner, 'metadata', field)),
  )
  return keys.some((key) => CLOUD_RUN_KEY.test(key)) || hasString(template.spec, isCloudRunValue)
}

/** Undefined for any other kind, and for a workload that takes its containers from elsewhere, as a Rollout with `workloadRef` does. */
export function customWorkloadOf({ object }: Manifest): CustomWorkload | undefined {
  const kind = customWorkloadKindOf(object)
  const written = kind && jsonAtPath(object, ...kind.templatePath)
  if (!kind || !isMap(written) || !isMap(written.spec)) return undefined
  if (isMap(jsonAtPath(object, 'spec', 'workloadRef'))) return undefined
  if (kind.group === 'serving.knative.dev' && isForCloudRun(object, written)) return undefined
  const claims = jsonListAt(object, 'spec', 'volumeClaimTemplates')
  return {
    ...kind,
    written,
    template: decode(written, POD_TEMPLATE_TYPE, 'Ignore').object as PodTemplateSpec,
    claimNames: claims.map((claim) => jsonTextAt(claim, 'metadata', 'name')),
  }
}

function customReferencesOf(manifest: Manifest): readonly Reference[] {
  const workload = customWorkloadOf(manifest)
  if (!workload) return []
  const spec = fieldAt(rootFieldOf(manifest.object), ...workload.templatePath, 'spec')
  return referencesAmong(manifest, readEdges(POD_SPEC, manifest.object, spec))
}

/** The references of built-in kinds and of custom workloads, including optional ones. */
export const referencesWithCustomWorkloads = (inventory: ManifestIndex): readonly Reference[] => [
  ...allReferencesOf(inventory),
  ...inventory.manifests.flatMap(customReferencesOf),
]
