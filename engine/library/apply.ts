/** `apply`: server-side apply with strict validation. */
import type { ServedKind } from '../api/schema.ts'
import { joinGroupVersion } from '../api/schema-table.ts'
import { kindsIn } from '../apiserver/resources.ts'
import { rejectionFindings } from '../check/deploy/apply/rejection.ts'
import { unknownKindFinding } from '../check/deploy/apply/unknown-kind.ts'
import { readManifests } from '../check/load/files/read-manifests.ts'
import { type Finding, findingText, placeText } from '../check/model/findings/finding.ts'
import { kindOf, nameOf, namespaceOf, titleOf } from '../check/model/objects/identity.ts'
import type { Manifest } from '../check/model/objects/manifest.ts'
import { run } from '../cluster/run.ts'
import type { World } from '../cluster/world.ts'
import { isMap } from '../std/json-value.ts'
import { seconds } from '../std/time.ts'
import { fail, NAME, requireOptions } from './arguments.ts'
import { manifestText } from './manifests.ts'
import { type Response, request } from './request.ts'
import type { KubernetesObject } from './resource-types.ts'
import { collectionPath, objectPath } from './resources.ts'
import type { ApplyOptions, Manifests } from './types.ts'

const QUERY = '?fieldValidation=Strict&fieldManager=kubefold'

/** Kinds that later objects can rely on only after a controller has processed them. */
const PROCESSED_FIRST = ['Namespace', 'CustomResourceDefinition', 'ResourceQuota']

const reject = (findings: readonly Finding[]): never => fail(`apply: ${findings.map(findingText).join('\n')}`)

function servedKindOf(world: World, manifest: Manifest): ServedKind {
  const { apiVersion, kind } = manifest.object
  const kinds = kindsIn(world.server.store)
  const served = kinds.find((one) => one.kind === kind && joinGroupVersion(one.group, one.version) === apiVersion)
  if (served) return served
  const finding = unknownKindFinding(
    manifest,
    kinds.filter(({ custom }) => custom),
  )
  if (finding?.severity === 'error') reject([finding])
  return fail(
    `apply: ${placeText(manifest.place)}: ${titleOf(manifest)}: no matches for kind "${kind}" in version "${apiVersion}". Apply its CustomResourceDefinition first.`,
  )
}

/** Adds the default namespace, and drops `managedFields` so that a result of `get` can be applied. */
function prepared(manifest: Manifest, { namespaced }: ServedKind, namespace: string | undefined): Manifest {
  const { metadata } = manifest.object
  if (!isMap(metadata)) return manifest
  const { managedFields: _dropped, ...kept } = metadata
  const defaults = namespaced && namespace && !kept.namespace ? { namespace } : {}
  return { ...manifest, object: { ...manifest.object, metadata: { ...kept, ...defaults } } }
}

function write(world: World, manifest: Manifest, kind: ServedKind): Response<KubernetesObject> {
  const name = nameOf(manifest)
  const namespace = namespaceOf(manifest)
  const create = () =>
    request<KubernetesObject>(world, 'POST', collectionPath(kind, namespace) + QUERY, manifest.object)
  if (!name) return create()
  const path = `${objectPath({ kind, namespace, name })}${QUERY}&force=true`
  const applied = request<KubernetesObject>(world, 'PATCH', path, manifest.object, 'application/apply-patch+yaml')
  if (!applied.failure) return applied
  // For an unknown or ill-typed field, the error of a create is more precise than that of a patch.
  const created = create()
  return created.failure?.reason === 'BadRequest' ? created : applied
}

export function applyObjects(
  before: World,
  input: Manifests,
  options: ApplyOptions = {},
): readonly [World, KubernetesObject[]] {
  requireOptions('apply', options, { namespace: NAME })
  const { manifests, findings } = readManifests(
    manifestText('apply', input, 'Read the file and pass its contents.'),
    '<input>',
  )
  const errors = findings.filter(({ severity }) => severity === 'error')
  if (errors.length > 0) reject(errors)
  if (manifests.length === 0) fail('apply: the input contains no objects.')
  let world = before
  const objects = manifests.map((original) => {
    const kind = servedKindOf(world, original)
    const manifest = prepared(original, kind, options.namespace)
    const response = write(world, manifest, kind)
    if (response.failure) {
      const { message = '' } = response.failure
      const problems = rejectionFindings(manifest, kind, response.failure).map(findingText).join('\n')
      fail(`apply: ${problems}${problems.includes(message) ? '' : `\nThe API server responded: ${message}`}`)
    }
    world = PROCESSED_FIRST.includes(kindOf(manifest))
      ? run(response.world, response.world.now + seconds(1))
      : response.world
    return response.body
  })
  return [world, objects]
}
