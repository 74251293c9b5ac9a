/**
 * The name reference transformer: when a resource such as a ConfigMap is renamed, updates the fields that refer to it.
 *
 * Upstream: sigs.k8s.io/kustomize/api/internal/accumulator/namereferencetransformer.go, api/filters/nameref
 */
import { kindOfObject } from '../../api/schema-table.ts'
import { isList, isMap, type Tree, type TreeMap, treeAt } from '../../std/tree.ts'
import { formatYaml } from '../../std/yaml.ts'
import { fold, isRefusal, type Refusal, refuse } from '../refusal.ts'
import { atPath, type FieldSpec, inKinds, isAbout, type KindChoice, placesIn } from './fields.ts'
import { type Identity, identityOf, kindOf, type Resource, resourceText, withObject } from './resource.ts'

/** The fields (`at`) that refer to objects of one kind (`to`). */
export interface Reference {
  readonly to: KindChoice
  readonly at: readonly FieldSpec[]
}

export const referencesIn = (value: Tree | undefined): readonly Reference[] =>
  isList(value)
    ? value.filter(isMap).map(({ fieldSpecs, ...to }) => ({ to: to as KindChoice, at: placesIn(fieldSpecs) }))
    : []

/** The path of the Pod spec in kinds where it is not `spec/template/spec`. */
const POD_SPECS: Readonly<Record<string, string>> = {
  Pod: 'spec',
  PodTemplate: 'template/spec',
  CronJob: 'spec/jobTemplate/spec/template/spec',
}

const inPods = (kinds: string, path: string): readonly FieldSpec[] =>
  kinds.split(' ').map((kind) => ({ kind, path: `${POD_SPECS[kind] ?? 'spec/template/spec'}/${path}` }))

const USERS = 'Pod PodTemplate Deployment ReplicaSet DaemonSet StatefulSet Job CronJob'
const OWNERS = 'Pod StatefulSet Deployment ReplicationController CronJob Job DaemonSet'

const dataPlaces = (kind: 'configMap' | 'secret', volumeField: string): readonly FieldSpec[] =>
  [
    `volumes/${kind}/${volumeField}`,
    `volumes/projected/sources/${kind}/name`,
    ...['containers', 'initContainers'].flatMap((containers) => [
      `${containers}/env/valueFrom/${kind}KeyRef/name`,
      `${containers}/envFrom/${kind}Ref/name`,
    ]),
  ].flatMap((path) => inPods(USERS, path))

/** RBAC rules can name individual objects. */
const RESOURCE_NAMES = inKinds('Role ClusterRole', 'rules/resourceNames')

const inAnnotations = (...names: readonly string[]): readonly FieldSpec[] =>
  names.flatMap((name) => inKinds('Ingress', `metadata/annotations/${name.replace('/', '\\/')}`))

const RBAC = 'rbac.authorization.k8s.io'
const WEBHOOKS = 'ValidatingWebhookConfiguration MutatingWebhookConfiguration'

export const USUAL_REFERENCES: readonly Reference[] = [
  ...['Deployment', 'ReplicationController', 'ReplicaSet', 'StatefulSet'].map((kind) => ({
    to: { kind },
    at: inKinds('HorizontalPodAutoscaler', 'spec/scaleTargetRef/name'),
  })),
  {
    to: { kind: 'ConfigMap', version: 'v1' },
    at: [
      ...dataPlaces('configMap', 'name'),
      ...RESOURCE_NAMES,
      ...inAnnotations('nginx.ingress.kubernetes.io/fastcgi-params-configmap'),
    ],
  },
  {
    to: { kind: 'Secret', version: 'v1' },
    at: [
      ...dataPlaces('secret', 'secretName'),
      ...inPods(USERS, 'imagePullSecrets/name'),
      ...inKinds('ServiceAccount', 'imagePullSecrets/name'),
      ...inKinds('Ingress', 'spec/tls/secretName'),
      ...inAnnotations(
        'ingress.kubernetes.io/auth-secret',
        'nginx.ingress.kubernetes.io/auth-secret',
        'nginx.ingress.kubernetes.io/auth-tls-secret',
      ),
      ...['secretName', 'adminSecretName', 'userSecretName', 'secretRef'].flatMap((name) =>
        inKinds('StorageClass', `parameters/${name}`),
      ),
      ...inKinds('PersistentVolume', 'spec/azureFile/secretName'),
      ...RESOURCE_NAMES,
    ],
  },
  {
    to: { kind: 'Service', version: 'v1' },
    at: [
      ...inKinds('StatefulSet.apps', 'spec/serviceName'),
      ...['spec/rules/http/paths/backend/service/name', 'spec/defaultBackend/service/name'].flatMap((path) =>
        inKinds('Ingress', path),
      ),
      ...inKinds('APIService', 'spec/service/name'),
      ...inKinds(WEBHOOKS, 'webhooks/clientConfig/service'),
    ],
  },
  { to: { kind: 'Role', group: RBAC }, at: inKinds('RoleBinding', 'roleRef/name') },
  { to: { kind: 'ClusterRole', group: RBAC }, at: inKinds('RoleBinding ClusterRoleBinding', 'roleRef/name') },
  {
    to: { kind: 'ServiceAccount', version: 'v1' },
    at: [...inKinds('RoleBinding ClusterRoleBinding', 'subjects'), ...inPods(OWNERS, 'serviceAccountName')],
  },
  {
    to: { kind: 'PersistentVolumeClaim', version: 'v1' },
    at: inPods(OWNERS, 'volumes/persistentVolumeClaim/claimName'),
  },
  {
    to: { kind: 'PersistentVolume', version: 'v1' },
    at: [...inKinds('PersistentVolumeClaim', 'spec/volumeName'), ...inKinds('ClusterRole', 'rules/resourceNames')],
  },
  {
    to: { kind: 'StorageClass', version: 'v1', group: 'storage.k8s.io' },
    at: [
      ...inKinds('PersistentVolume PersistentVolumeClaim', 'spec/storageClassName'),
      ...inKinds('StatefulSet', 'spec/volumeClaimTemplates/spec/storageClassName'),
    ],
  },
  { to: { kind: 'PriorityClass', version: 'v1', group: 'scheduling.k8s.io' }, at: inPods(OWNERS, 'priorityClassName') },
  {
    to: { kind: 'ValidatingAdmissionPolicy' },
    at: inKinds('ValidatingAdmissionPolicyBinding', 'spec/policyName'),
  },
]

export const isNamespaced = ({ object }: Resource): boolean =>
  kindOfObject(String(object.apiVersion), String(object.kind))?.namespaced ?? true

/** An empty namespace means `default`. */
const namespaceOf = (identity: Identity): string => identity.namespace || 'default'

/** A reference must stay within a namespace, unless one side is cluster-scoped or the target is a ServiceAccount. */
const isInReach = (from: Resource, to: Resource): boolean =>
  !isNamespaced(from) ||
  !isNamespaced(to) ||
  kindOf(to) === 'ServiceAccount' ||
  namespaceOf(identityOf(from)) === namespaceOf(identityOf(to))

const endAlike = (one: readonly string[], other: readonly string[]): boolean => {
  const length = Math.min(one.length, other.length)
  if (length === 0) return one.length === other.length
  return String(one.slice(-length)) === String(other.slice(-length))
}

/**
 * Matches resources that received the same name prefixes and suffixes. The non-strict pass also matches those that
 * received none.
 */
const wentTheSameWay =
  (one: Resource, isStrict: boolean) =>
  (other: Resource): boolean =>
    (['prefixes', 'suffixes'] as const).every(
      (field) =>
        (!isStrict && Math.min(one[field].length, other[field].length) === 0) || endAlike(one[field], other[field]),
    )

const isFixedRole = (from: Resource, path: string): boolean =>
  path.endsWith('roleRef/name') && isMap(from.object.roleRef)

/** One reference in a resource: the referrer, the target kind and the name. */
interface Mention {
  readonly from: Resource
  readonly to: KindChoice
  readonly path: string
  readonly name: string
  /** Set if the reference includes a namespace. */
  readonly namespace?: string
}

function couldBeMeant(all: readonly Resource[], { from, to, path, name, namespace }: Mention): readonly Resource[] {
  const role = isFixedRole(from, path) ? treeAt(from.object, 'roleRef', 'kind') : undefined
  const named = all.filter(
    (one) =>
      one.earlier.some((identity) => identity.name === name) &&
      isAbout(to, one) &&
      (role === undefined || role === kindOf(one)) &&
      isInReach(from, one),
  )
  if (namespace === undefined) return named
  const first = named.filter((one) => namespaceOf(one.earlier[0]!) === namespace)
  return first.length > 0 ? first : named.filter((one) => namespaceOf(identityOf(one)) === namespace)
}

/** Selects the target of a reference. Among several candidates, the one with matching prefixes and suffixes wins. */
function meant(all: readonly Resource[], mention: Mention): Resource | Refusal | undefined {
  const candidates = couldBeMeant(all, mention)
  if (candidates.length < 2) return candidates[0]
  const perhaps = candidates.filter(wentTheSameWay(mention.from, false))
  const near = perhaps.length < 2 ? perhaps : perhaps.filter(wentTheSameWay(mention.from, true))
  const names = new Set(near.map((one) => identityOf(one).name))
  return names.size < 2 ? near[0] : tooMany(mention, near)
}

function tooMany({ from, path }: Mention, near: readonly Resource[]): Refusal {
  const text = (one: Resource): string => formatYaml(one.object)
  const all = near.map((one, index) => `--- possible referral ${index}:\n${text(one)}\n`).join('')
  return refuse(
    `updating name reference in '${path}' field of '${resourceText(from)}': considering field '${path}' of object ${resourceText(from)}: found multiple possible referrals: ${near.map(resourceText).join(', ')}\n\n**** Too many possible referral targets to referrer:\n${text(from)}\n${all}`,
  )
}

/** Updates a reference, which is a name, a map with a name and optional namespace, or a list of either. */
function followedValue(value: Tree, follow: (name: string, namespace?: string) => Identity | undefined): Tree {
  if (isList(value)) return value.map((item) => followedValue(item, follow))
  if (!isMap(value)) return typeof value === 'string' ? (follow(value)?.name ?? value) : value
  const namespace = typeof value.namespace === 'string' ? value.namespace : undefined
  const found = follow(String(value.name), namespace)
  return found ? { ...value, name: found.name, ...(found.namespace && { namespace: found.namespace }) } : value
}

function followed(all: readonly Resource[], from: Resource, { to, at }: Reference): Resource | Refusal {
  let refusal: Refusal | undefined
  const object = at
    .filter((place) => isAbout(place, from))
    .reduce((tree: Tree, { path }) => {
      const follow = (name: string, namespace?: string): Identity | undefined => {
        const found = meant(all, { from, to, path, name, ...(namespace !== undefined && { namespace }) })
        if (!isRefusal(found)) return found && identityOf(found)
        refusal ??= found
        return undefined
      }
      return atPath(tree, path, false, (value) => (value === undefined ? value : followedValue(value, follow)))
    }, from.object)
  return refusal ?? withObject(from, object as TreeMap)
}

/** Updates all references to the current names. */
export const followNames = (
  all: readonly Resource[],
  references: readonly Reference[],
): readonly Resource[] | Refusal =>
  fold(all, [] as readonly Resource[], (done, resource) => {
    const next = fold(references, resource, (one, reference) => followed(all, one, reference))
    return isRefusal(next) ? next : [...done, next]
  })
