/**
 * Finds unmodelled settings: the fields and annotations of an object that the kubefold simulator stores but does not
 * act on. kubefold's kubectl prints them as warnings, and `kubefold check` lists them as assumptions. The API server
 * does not use this file, so its responses match those of a real one. `kubefold serve` adds a warning only where a
 * whole controller is missing.
 *
 * Upstream: none.
 */
import type { PodSpec } from '../api/types.generated.ts'
import { isList, isMap, type JsonObject, type JsonValue, jsonAtPath } from '../std/json-value.ts'
import { getOwn } from '../std/own.ts'
import { type UnmodelledPodField, unmodelledPodFields } from './core/pod/unmodelled-fields.ts'

type Path = readonly (string | number)[]

export interface UnmodelledSetting {
  readonly path: Path
  /** What happens instead. */
  readonly effect: string
}

/**
 * A dotted path, what happens instead, and which values are affected (by default, all that are not empty). In the path,
 * `*` is every item or key.
 */
type Rule = readonly [path: string, effect?: string, isAffected?: (value: JsonValue, key: string) => boolean]

const NO_EFFECT = 'it has no effect'

/** Matches every value except the one that kubefold models. */
const unless =
  (modelled: JsonValue) =>
  (value: JsonValue): boolean =>
    value !== modelled

const keys =
  (pattern: RegExp) =>
  (_value: JsonValue, key: string): boolean =>
    pattern.test(key)

const annotations = (pattern: RegExp): Rule => ['metadata.annotations.*', NO_EFFECT, keys(pattern)]

/** The parameters of a StorageClass that replicate a disk across zones, which a check takes into account. */
const REPLICATION = /_ZRS"|"regional-pd"|-high-availability"|"enable-multi-zone-provisioning":"true"/i

const lacksReplication = (parameters: JsonValue): boolean =>
  Object.keys(parameters ?? {}).length > 0 && !REPLICATION.test(JSON.stringify(parameters))

/** Prefixes the path of each rule. */
const below = (prefix: string, rules: readonly Rule[]): readonly Rule[] =>
  rules.map(([path, ...rest]) => [`${prefix}.${path}`, ...rest])

export const NOT_MOUNTED = 'a Pod cannot mount this volume'

const BLOCK_MODE: Rule = ['spec.volumeMode', 'it affects binding, but no block device exists', unless('Filesystem')]

const CLAIM: readonly Rule[] = [
  BLOCK_MODE,
  ['spec.resources.limits'],
  ['spec.volumeAttributesClassName', 'the volume is not modified'],
  [
    'spec.dataSourceRef.kind',
    'there are no volume populators',
    (kind) => kind !== 'PersistentVolumeClaim' && kind !== 'VolumeSnapshot',
  ],
]

const POD: readonly Rule[] = [
  ['metadata.annotations.*', 'Karpenter does not run, so it prevents no eviction', keys(/^karpenter\.sh\//)],
  annotations(/^(?:kubernetes\.io\/(?:in|e)gress-bandwidth|k8s\.v1\.cni\.cncf\.io\/networks)$/),
  [
    'spec.volumes.*.*',
    NOT_MOUNTED,
    keys(
      /^(?!(?:name|configMap|downwardAPI|emptyDir|ephemeral|hostPath|image|persistentVolumeClaim|projected|secret)$)/,
    ),
  ],
  ['spec.volumes.*.emptyDir.medium', NO_EFFECT, unless('Memory')],
  ['spec.volumes.*.projected.sources.*.podCertificate.keyType', 'simulated keys have no type'],
  ...below('spec.volumes.*.ephemeral.volumeClaimTemplate', CLAIM),
]

const PERSISTENT_VOLUME: readonly Rule[] = [
  annotations(/^(?:volume\.beta\.kubernetes\.io\/mount-options|pv\.beta\.kubernetes\.io\/gid)$/),
  BLOCK_MODE,
  [
    'spec.*',
    NOT_MOUNTED,
    (value, key) => isMap(value) && !/^(?:capacity|claimRef|csi|hostPath|local|nodeAffinity)$/.test(key),
  ],
  ['spec.mountOptions'],
  ['spec.local.fsType'],
  ['spec.csi.fsType', NO_EFFECT, unless('ext4')],
  ['spec.csi.*', NO_EFFECT, keys(/^(?!(?:driver|volumeHandle|fsType)$)/)],
]

const NOT_LIMITED: Rule = ['spec', 'requests are never queued or rejected']

const NOT_AUDITED = 'nothing is added to the audit log'

const UNCHECKED_FORMAT = /"format":"(?:bsonobjectid|isbn(?:10|13)?|creditcard|ssn)"/

const NO_EVICTION = 'the device is not allocated again, but the Pods that use it are not evicted'

const isNoExecute = (effect: JsonValue): boolean => effect === 'NoExecute'

/** Rules by kind for what a controller that kubefold lacks would do. */
const MISSING_CONTROLLER_RULES: Readonly<Record<string, readonly Rule[]>> = {
  DeviceTaintRule: [
    ['spec.taint.effect', NO_EVICTION, isNoExecute],
    [
      'spec.taint.effect',
      'the status does not count the Pods that NoExecute would evict',
      (effect) => effect === 'None',
    ],
  ],
  ResourceSlice: [['spec.devices.*.taints.*.effect', NO_EVICTION, isNoExecute]],
  StorageVersionMigration: [['spec.resource', 'no object is rewritten, and the migration gets no status']],
}

/** Rules by kind. The rules for Pods also apply to Pod templates. */
const RULES: Readonly<Record<string, readonly Rule[]>> = {
  ...MISSING_CONTROLLER_RULES,
  CSIDriver: [
    ['spec.*', NO_EFFECT, keys(/^(?:podInfoOnMount|tokenRequests|seLinuxMount|nodeAllocatableUpdatePeriodSeconds)$/)],
  ],
  CustomResourceDefinition: [
    [
      'spec.versions.*.schema',
      'the formats bsonobjectid, isbn, creditcard and ssn accept any string',
      (schema) => UNCHECKED_FORMAT.test(JSON.stringify(schema)),
    ],
  ],
  Deployment: [annotations(/^deprecated\.deployment\.rollback\.to$/)],
  FlowSchema: [NOT_LIMITED],
  Ingress: [['spec.defaultBackend.resource'], ['spec.rules.*.http.paths.*.backend.resource']],
  IngressClass: [['spec.parameters']],
  Namespace: [
    annotations(/^scheduler\.alpha\.kubernetes\.io\//),
    ['metadata.labels.*', NOT_AUDITED, keys(/^pod-security\.kubernetes\.io\/audit$/)],
  ],
  PersistentVolume: PERSISTENT_VOLUME,
  PersistentVolumeClaim: CLAIM,
  PriorityLevelConfiguration: [NOT_LIMITED],
  ResourceQuota: [['spec.hard.*', 'devices are not counted', keys(/deviceclass\.resource\.k(?:8s|ubernetes)\.io\//)]],
  Service: [
    annotations(/^service\.beta\.kubernetes\.io\/(?!load-balancer-source-ranges$)/),
    ['spec.sessionAffinityConfig.clientIP.timeoutSeconds', 'session affinity never expires', unless(10_800)],
  ],
  ServiceAccount: [
    [
      'metadata.annotations.*',
      'ephemeral containers are not checked',
      keys(/^kubernetes\.io\/enforce-mountable-secrets$/),
    ],
  ],
  StatefulSet: below('spec.volumeClaimTemplates.*', CLAIM),
  StorageClass: [['parameters', NO_EFFECT, lacksReplication], ['mountOptions']],
  ValidatingAdmissionPolicy: [['spec.auditAnnotations', NOT_AUDITED]],
  ValidatingAdmissionPolicyBinding: [['spec.validationActions.*', NOT_AUDITED, (action) => action === 'Audit']],
  VolumeAttributesClass: [['parameters']],
  VolumeSnapshotClass: [['parameters']],
}

/** The ConfigMaps of add-ons, by name. */
const CONFIG_MAP_RULES: Readonly<Record<string, readonly Rule[]>> = {
  'local-path-config': [
    [
      'data.*',
      'only nodePathMap is read',
      (text, key) =>
        key === 'config.json' && /"(?:sharedFileSystemPath|storageClassConfigs|\w+Command)"/.test(`${text}`),
    ],
  ],
}

const isEmpty = (value: JsonValue): boolean => !value || (typeof value === 'object' && Object.keys(value).length === 0)

function matchesOf(value: JsonValue | undefined, steps: readonly string[], path: Path): readonly [Path, JsonValue][] {
  const [step, ...rest] = steps
  if (value === undefined) return []
  if (step === undefined) return isEmpty(value) ? [] : [[path, value]]
  if (isList(value)) return value.flatMap((item, index) => matchesOf(item, rest, [...path, index]))
  if (!isMap(value)) return []
  return (step === '*' ? Object.keys(value) : [step]).flatMap((key) =>
    matchesOf(getOwn(value, key), rest, [...path, key]),
  )
}

const applyRules = (rules: readonly Rule[], value: JsonValue | undefined, root: Path): readonly UnmodelledSetting[] =>
  rules.flatMap(([pattern, effect = NO_EFFECT, isAffected]) =>
    matchesOf(value, pattern.split('.'), root)
      .filter(([path, found]) => isAffected?.(found, String(path.at(-1))) ?? true)
      .map(([path]) => ({ path, effect })),
  )

/** What happens instead for Pod fields that are partly modelled, by the last name in the path. */
const POD_EFFECTS: Readonly<Record<string, string>> = {
  appArmorProfile: 'the profile is not enforced',
  host: 'the kubelet connects to the Pod instead',
  resourceClaims: 'devices are allocated, but do not appear in the containers',
  scheme: 'the kubelet does not check that the container serves TLS',
  seccompProfile: 'the profile is not enforced',
  stdinOnce: 'standard input is closed after the first attach even if this is false',
  sysctls: 'the values only appear in /proc/sys',
}

function podSetting(spec: PodSpec, root: Path, { field, container }: UnmodelledPodField): UnmodelledSetting {
  const owner = (['containers', 'initContainers', 'ephemeralContainers'] as const).flatMap((list) => {
    const index = spec[list]?.indexOf(container!) ?? -1
    return index < 0 ? [] : [list, index]
  })
  const steps = field.split(/[.[\]]+/).map((step) => (/^\d/.test(step) ? Number(step) : step))
  return { path: [...root, 'spec', ...owner, ...steps], effect: getOwn(POD_EFFECTS, String(steps.at(-1))) ?? NO_EFFECT }
}

function templatePathOf(kind: string): Path | undefined {
  if (kind === 'Pod') return []
  if (kind === 'CronJob') return ['spec', 'jobTemplate', 'spec', 'template']
  return /^(?:(?:Daemon|Replica|Stateful)Set|Deployment|Job|ReplicationController)$/.test(kind)
    ? ['spec', 'template']
    : undefined
}

function podSettings(object: JsonObject, root: Path): readonly UnmodelledSetting[] {
  const template = jsonAtPath(object, ...root)
  const spec = jsonAtPath(object, ...root, 'spec') as PodSpec | undefined
  const fields = spec?.containers ? unmodelledPodFields(spec).map((found) => podSetting(spec, root, found)) : []
  return [...fields, ...applyRules(POD, template, root)]
}

/** The core group, and the groups of Kubernetes itself. A custom resource may reuse the name of a built-in kind. */
const BUILT_IN_GROUP = /^(?:(?:apps|batch|[^/]*\.k8s\.io)\/)?v1$/

/** `object` must have passed validation. */
export function unmodelledSettings(object: JsonObject): readonly UnmodelledSetting[] {
  const { apiVersion, kind } = object
  if (typeof kind !== 'string' || !BUILT_IN_GROUP.test(String(apiVersion))) return []
  const rules =
    kind === 'ConfigMap'
      ? getOwn(CONFIG_MAP_RULES, String(jsonAtPath(object, 'metadata', 'name')))
      : getOwn(RULES, kind)
  const template = templatePathOf(kind)
  return [...applyRules(rules ?? [], object, []), ...(template ? podSettings(object, template) : [])]
}

/** The settings among `unmodelledSettings` that wait for a controller of Kubernetes which kubefold lacks. */
export const settingsWithoutController = (object: JsonObject): readonly UnmodelledSetting[] =>
  getOwn(MISSING_CONTROLLER_RULES, String(object.kind)) ? unmodelledSettings(object) : []

/** Formats a path as the API server does: `spec.volumes[0].nfs`, `metadata.annotations[example.com/a]`. */
export const settingName = ({ path }: UnmodelledSetting): string =>
  path
    .map((step) => (/^[a-z]\w*$/i.test(String(step)) ? `.${step}` : `[${step}]`))
    .join('')
    .slice(1)
