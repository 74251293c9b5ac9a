/**
 * The name reference transformer: when a resource such as a ConfigMap is renamed, updates the fields that refer to it.
 *
 * Upstream: sigs.k8s.io/kustomize/api/internal/accumulator/namereferencetransformer.go, api/filters/nameref
 */
import { kindOfObject } from '../../api/schema-table.ts'
import { isList, isMap, type JsonObject, type JsonValue, jsonAtPath } from '../../std/json-value.ts'
import { formatYaml } from '../../std/yaml.ts'
import { isKubectlError, type KubectlError, kubectlError, reduceUntilError } from '../errors.ts'
import { type FieldSpec, fieldSpecsFor, type GvkFilter, matchesGvk, parseFieldSpecs, updatePath } from './field-spec.ts'
import { formatResourceId, type Identity, identityOf, kindOf, type Resource, withObject } from './resource.ts'

/** The fields (`at`) that refer to objects of one kind (`to`). */
export interface NameBackReferences {
  readonly to: GvkFilter
  readonly at: readonly FieldSpec[]
}

export const referencesIn = (value: JsonValue | undefined): readonly NameBackReferences[] =>
  isList(value)
    ? value.filter(isMap).map(({ fieldSpecs, ...to }) => ({ to: to as GvkFilter, at: parseFieldSpecs(fieldSpecs) }))
    : []

/** The path of the Pod spec in kinds where it is not `spec/template/spec`. */
const POD_SPECS: Readonly<Record<string, string>> = {
  Pod: 'spec',
  PodTemplate: 'template/spec',
  CronJob: 'spec/jobTemplate/spec/template/spec',
}

const inPods = (kinds: string, path: string): readonly FieldSpec[] =>
  kinds.split(' ').map((kind) => ({ kind, path: `${POD_SPECS[kind] ?? 'spec/template/spec'}/${path}` }))

const POD_SPEC_KINDS = 'Pod PodTemplate Deployment ReplicaSet DaemonSet StatefulSet Job CronJob'
const WORKLOAD_KINDS = 'Pod StatefulSet Deployment ReplicationController CronJob Job DaemonSet'

const dataFieldSpecs = (kind: 'configMap' | 'secret', volumeField: string): readonly FieldSpec[] =>
  [
    `volumes/${kind}/${volumeField}`,
    `volumes/projected/sources/${kind}/name`,
    ...['containers', 'initContainers'].flatMap((containers) => [
      `${containers}/env/valueFrom/${kind}KeyRef/name`,
      `${containers}/envFrom/${kind}Ref/name`,
    ]),
  ].flatMap((path) => inPods(POD_SPEC_KINDS, path))

/** RBAC rules can name individual objects. */
const RESOURCE_NAMES = fieldSpecsFor('Role ClusterRole', 'rules/resourceNames')

const inAnnotations = (...names: readonly string[]): readonly FieldSpec[] =>
  names.flatMap((name) => fieldSpecsFor('Ingress', `metadata/annotations/${name.replace('/', '\\/')}`))

const RBAC = 'rbac.authorization.k8s.io'
const WEBHOOKS = 'ValidatingWebhookConfiguration MutatingWebhookConfiguration'

export const DEFAULT_NAME_REFERENCES: readonly NameBackReferences[] = [
  ...['Deployment', 'ReplicationController', 'ReplicaSet', 'StatefulSet'].map((kind) => ({
    to: { kind },
    at: fieldSpecsFor('HorizontalPodAutoscaler', 'spec/scaleTargetRef/name'),
  })),
  {
    to: { kind: 'ConfigMap', version: 'v1' },
    at: [
      ...dataFieldSpecs('configMap', 'name'),
      ...RESOURCE_NAMES,
      ...inAnnotations('nginx.ingress.kubernetes.io/fastcgi-params-configmap'),
    ],
  },
  {
    to: { kind: 'Secret', version: 'v1' },
    at: [
      ...dataFieldSpecs('secret', 'secretName'),
      ...inPods(POD_SPEC_KINDS, 'imagePullSecrets/name'),
      ...fieldSpecsFor('ServiceAccount', 'imagePullSecrets/name'),
      ...fieldSpecsFor('Ingress', 'spec/tls/secretName'),
      ...inAnnotations(
        'ingress.kubernetes.io/auth-secret',
        'nginx.ingress.kubernetes.io/auth-secret',
        'nginx.ingress.kubernetes.io/auth-tls-secret',
      ),
      ...['secretName', 'adminSecretName', 'userSecretName', 'secretRef'].flatMap((name) =>
        fieldSpecsFor('StorageClass', `parameters/${name}`),
      ),
      ...fieldSpecsFor('PersistentVolume', 'spec/azureFile/secretName'),
      ...RESOURCE_NAMES,
    ],
  },
  {
    to: { kind: 'Service', version: 'v1' },
    at: [
      ...fieldSpecsFor('StatefulSet.apps', 'spec/serviceName'),
      ...['spec/rules/http/paths/backend/service/name', 'spec/defaultBackend/service/name'].flatMap((path) =>
        fieldSpecsFor('Ingress', path),
      ),
      ...fieldSpecsFor('APIService', 'spec/service/name'),
      ...fieldSpecsFor(WEBHOOKS, 'webhooks/clientConfig/service'),
    ],
  },
  { to: { kind: 'Role', group: RBAC }, at: fieldSpecsFor('RoleBinding', 'roleRef/name') },
  { to: { kind: 'ClusterRole', group: RBAC }, at: fieldSpecsFor('RoleBinding ClusterRoleBinding', 'roleRef/name') },
  {
    to: { kind: 'ServiceAccount', version: 'v1' },
    at: [
      ...fieldSpecsFor('RoleBinding ClusterRoleBinding', 'subjects'),
      ...inPods(WORKLOAD_KINDS, 'serviceAccountName'),
    ],
  },
  {
    to: { kind: 'PersistentVolumeClaim', version: 'v1' },
    at: inPods(WORKLOAD_KINDS, 'volumes/persistentVolumeClaim/claimName'),
  },
  {
    to: { kind: 'PersistentVolume', version: 'v1' },
    at: [
      ...fieldSpecsFor('PersistentVolumeClaim', 'spec/volumeName'),
      ...fieldSpecsFor('ClusterRole', 'rules/resourceNames'),
    ],
  },
  {
    to: { kind: 'StorageClass', version: 'v1', group: 'storage.k8s.io' },
    at: [
      ...fieldSpecsFor('PersistentVolume PersistentVolumeClaim', 'spec/storageClassName'),
      ...fieldSpecsFor('StatefulSet', 'spec/volumeClaimTemplates/spec/storageClassName'),
    ],
  },
  {
    to: { kind: 'PriorityClass', version: 'v1', group: 'scheduling.k8s.io' },
    at: inPods(WORKLOAD_KINDS, 'priorityClassName'),
  },
  {
    to: { kind: 'ValidatingAdmissionPolicy' },
    at: fieldSpecsFor('ValidatingAdmissionPolicyBinding', 'spec/policyName'),
  },
]

export const isNamespaced = ({ object }: Resource): boolean =>
  kindOfObject(String(object.apiVersion), String(object.kind))?.namespaced ?? true

/** An empty namespace means `default`. */
const namespaceOf = (identity: Identity): string => identity.namespace || 'default'

/** A reference must stay within a namespace, unless one side is cluster-scoped or the target is a ServiceAccount. */
const canRefer = (from: Resource, to: Resource): boolean =>
  !isNamespaced(from) ||
  !isNamespaced(to) ||
  kindOf(to) === 'ServiceAccount' ||
  namespaceOf(identityOf(from)) === namespaceOf(identityOf(to))

const haveSameEnding = (item: readonly string[], other: readonly string[]): boolean => {
  const length = Math.min(item.length, other.length)
  if (length === 0) return item.length === other.length
  return String(item.slice(-length)) === String(other.slice(-length))
}

/**
 * Matches resources that received the same name prefixes and suffixes. The non-strict pass also matches those that
 * received none.
 */
const hasSameAffixes =
  (item: Resource, isStrict: boolean) =>
  (other: Resource): boolean =>
    (['prefixes', 'suffixes'] as const).every(
      (field) =>
        (!isStrict && Math.min(item[field].length, other[field].length) === 0) ||
        haveSameEnding(item[field], other[field]),
    )

const isRoleRef = (from: Resource, path: string): boolean => path.endsWith('roleRef/name') && isMap(from.object.roleRef)

/** One reference in a resource: the referrer, the target kind and the name. */
interface NameRef {
  readonly from: Resource
  readonly to: GvkFilter
  readonly path: string
  readonly name: string
  /** Set if the reference includes a namespace. */
  readonly namespace?: string
}

function findCandidates(all: readonly Resource[], { from, to, path, name, namespace }: NameRef): readonly Resource[] {
  const role = isRoleRef(from, path) ? jsonAtPath(from.object, 'roleRef', 'kind') : undefined
  const named = all.filter(
    (item) =>
      item.previousIds.some((identity) => identity.name === name) &&
      matchesGvk(to, item) &&
      (role === undefined || role === kindOf(item)) &&
      canRefer(from, item),
  )
  if (namespace === undefined) return named
  const first = named.filter((item) => namespaceOf(item.previousIds[0]!) === namespace)
  return first.length > 0 ? first : named.filter((item) => namespaceOf(identityOf(item)) === namespace)
}

/** Selects the target of a reference. Among several candidates, the one with matching prefixes and suffixes wins. */
function selectReferral(all: readonly Resource[], ref: NameRef): Resource | KubectlError | undefined {
  const candidates = findCandidates(all, ref)
  if (candidates.length < 2) return candidates[0]
  const looseMatches = candidates.filter(hasSameAffixes(ref.from, false))
  const matches = looseMatches.length < 2 ? looseMatches : looseMatches.filter(hasSameAffixes(ref.from, true))
  const names = new Set(matches.map((item) => identityOf(item).name))
  return names.size < 2 ? matches[0] : ambiguousReferralError(ref, matches)
}

function ambiguousReferralError({ from, path }: NameRef, matches: readonly Resource[]): KubectlError {
  const text = (item: Resource): string => formatYaml(item.object)
  const all = matches.map((item, index) => `--- possible referral ${index}:\n${text(item)}\n`).join('')
  return kubectlError(
    `updating name reference in '${path}' field of '${formatResourceId(from)}': considering field '${path}' of object ${formatResourceId(from)}: found multiple possible referrals: ${matches.map(formatResourceId).join(', ')}\n\n**** Too many possible referral targets to referrer:\n${text(from)}\n${all}`,
  )
}

/** Updates a reference, which is a name, a map with a name and optional namespace, or a list of either. */
function updateReference(
  value: JsonValue,
  resolve: (name: string, namespace?: string) => Identity | undefined,
): JsonValue {
  if (isList(value)) return value.map((item) => updateReference(item, resolve))
  if (!isMap(value)) return typeof value === 'string' ? (resolve(value)?.name ?? value) : value
  const namespace = typeof value.namespace === 'string' ? value.namespace : undefined
  const found = resolve(String(value.name), namespace)
  return found ? { ...value, name: found.name, ...(found.namespace && { namespace: found.namespace }) } : value
}

function fixReferencesIn(
  all: readonly Resource[],
  from: Resource,
  { to, at }: NameBackReferences,
): Resource | KubectlError {
  let error: KubectlError | undefined
  const object = at
    .filter((spec) => matchesGvk(spec, from))
    .reduce((tree: JsonValue, { path }) => {
      const resolve = (name: string, namespace?: string): Identity | undefined => {
        const found = selectReferral(all, { from, to, path, name, ...(namespace !== undefined && { namespace }) })
        if (!isKubectlError(found)) return found && identityOf(found)
        error ??= found
        return undefined
      }
      return updatePath(tree, path, false, (value) => (value === undefined ? value : updateReference(value, resolve)))
    }, from.object)
  return error ?? withObject(from, object as JsonObject)
}

/** Updates all references to the current names. */
export function fixNameReferences(
  all: readonly Resource[],
  references: readonly NameBackReferences[],
): readonly Resource[] | KubectlError {
  // A reference is matched against previous names, so only a resource that has one can be its target.
  const targets = all.filter(({ previousIds }) => previousIds.length > 0)
  const relevant = references.filter(({ to }) => targets.some((target) => matchesGvk(to, target)))
  const fixed: Resource[] = []
  for (const resource of all) {
    const next = reduceUntilError(relevant, resource, (item, reference) => fixReferencesIn(targets, item, reference))
    if (isKubectlError(next)) return next
    fixed.push(next)
  }
  return fixed
}
