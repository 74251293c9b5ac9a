/**
 * The transformer configuration: the FieldSpecs that each built-in transformer updates. A kustomization extends it
 * through `configurations`, and its overlays inherit the additions.
 *
 * Upstream: sigs.k8s.io/kustomize/api/internal/plugins/builtinconfig, api/internal/konfig/builtinpluginconsts
 */
import { memoize } from '../../std/cache.ts'
import { isMap, type JsonObject } from '../../std/json-value.ts'
import { parseYaml } from '../../std/yaml.ts'
import { isKubectlError, type KubectlError, kubectlError, reduceUntilError } from '../errors.ts'
import { type FieldSpec, fieldSpecsFor, parseFieldSpecs } from './field-spec.ts'
import { type Loader, loadFile } from './loader.ts'
import { DEFAULT_NAME_REFERENCES, type NameBackReferences, referencesIn } from './name-references.ts'
import { validateStruct } from './schema.ts'

/** The FieldSpec lists, with their names in error messages. */
const LISTS = {
  namePrefix: 'NamePrefix',
  nameSuffix: 'NameSuffix',
  namespace: 'NameSpace',
  commonAnnotations: 'CommonAnnotations',
  commonLabels: 'CommonLabels',
  labels: 'Labels',
  templateLabels: 'TemplateLabels',
  varReference: 'VarReference',
  images: 'Images',
  replicas: 'Replicas',
} as const

type ListName = keyof typeof LISTS

export type TransformerConfig = Readonly<Record<ListName, readonly FieldSpec[]>> & {
  readonly nameReference: readonly NameBackReferences[]
}

const WORKLOADS = 'Deployment ReplicaSet DaemonSet'

const metadata = (field: 'labels' | 'annotations', sets: string): readonly FieldSpec[] => [
  { path: `metadata/${field}`, create: true },
  ...fieldSpecsFor(`ReplicationController ${WORKLOADS} ${sets} Job.batch`, `spec/template/metadata/${field}`, true),
  ...fieldSpecsFor('CronJob.batch', `spec/jobTemplate/metadata/${field}`, true),
  ...fieldSpecsFor('CronJob.batch', `spec/jobTemplate/spec/template/metadata/${field}`, true),
]

const LABELS: readonly FieldSpec[] = [
  ...metadata('labels', 'StatefulSet.apps'),
  ...fieldSpecsFor('StatefulSet.apps', 'spec/volumeClaimTemplates[]/metadata/labels', true),
]

const AFFINITY_PATHS = ['podAffinity', 'podAntiAffinity'].flatMap((relation) => [
  `affinity/${relation}/preferredDuringSchedulingIgnoredDuringExecution/podAffinityTerm`,
  `affinity/${relation}/requiredDuringSchedulingIgnoredDuringExecution`,
])

/** The selectors that commonLabels also updates. */
const SELECTORS: readonly FieldSpec[] = [
  ...fieldSpecsFor('Service ReplicationController', 'spec/selector', true),
  ...fieldSpecsFor(`${WORKLOADS} StatefulSet.apps`, 'spec/selector/matchLabels', true),
  ...fieldSpecsFor('Job.batch PodDisruptionBudget.policy', 'spec/selector/matchLabels'),
  ...fieldSpecsFor('CronJob.batch', 'spec/jobTemplate/spec/selector/matchLabels'),
  ...['podSelector', 'ingress/from/podSelector', 'egress/to/podSelector'].flatMap((path) =>
    fieldSpecsFor('NetworkPolicy.networking.k8s.io', `spec/${path}/matchLabels`),
  ),
  ...[...AFFINITY_PATHS, 'topologySpreadConstraints'].flatMap((path) =>
    fieldSpecsFor('Deployment.apps StatefulSet.apps', `spec/template/spec/${path}/labelSelector/matchLabels`),
  ),
]

const CONTAINERS = ['containers', 'initContainers']

/** The fields in which `$(NAME)` vars are expanded. */
const VARIABLES: readonly FieldSpec[] = [
  ...CONTAINERS.flatMap((containers) =>
    ['args', 'command', 'env/value', 'volumeMounts/mountPath'].flatMap((path) => [
      ...fieldSpecsFor('Pod', `spec/${containers}/${path}`),
      ...fieldSpecsFor(`${WORKLOADS} Job StatefulSet`, `spec/template/spec/${containers}/${path}`),
      ...fieldSpecsFor('CronJob', `spec/jobTemplate/spec/template/spec/${containers}/${path}`),
    ]),
  ),
  ...fieldSpecsFor('Pod', 'spec/volumes/nfs/server'),
  ...fieldSpecsFor(`${WORKLOADS} Job`, 'spec/template/spec/volumes/nfs/server'),
  ...fieldSpecsFor('PersistentVolume', 'spec/nfs/server'),
  ...fieldSpecsFor('Deployment', 'spec/template/metadata/annotations'),
  ...['spec/rules/host', 'spec/tls/hosts', 'spec/tls/secretName'].flatMap((path) => fieldSpecsFor('Ingress', path)),
  ...['spec/ports/port', 'spec/ports/targetPort'].flatMap((path) => fieldSpecsFor('Service', path)),
  { path: 'metadata/labels' },
  { path: 'metadata/annotations' },
]

const IMAGES = [...CONTAINERS.map((containers) => `${containers}[]/image`), 'volumes[]/image/reference']

export const DEFAULT_TRANSFORMER_CONFIG: TransformerConfig = {
  namePrefix: [{ path: 'metadata/name' }],
  nameSuffix: [{ path: 'metadata/name' }],
  namespace: [
    ...fieldSpecsFor('Namespace', 'metadata/name', true),
    ...fieldSpecsFor('APIService.apiregistration.k8s.io', 'spec/service/namespace', true),
    ...fieldSpecsFor(
      'CustomResourceDefinition.apiextensions.k8s.io',
      'spec/conversion/webhook/clientConfig/service/namespace',
    ),
  ],
  commonAnnotations: metadata('annotations', 'StatefulSet'),
  commonLabels: [...SELECTORS, ...LABELS],
  labels: [],
  templateLabels: LABELS,
  varReference: VARIABLES,
  images: ['spec', 'spec/template/spec'].flatMap((spec) => IMAGES.map((path) => ({ path: `${spec}/${path}` }))),
  replicas: fieldSpecsFor('Deployment ReplicationController ReplicaSet StatefulSet', 'spec/replicas', true),
  nameReference: DEFAULT_NAME_REFERENCES,
}

export const EMPTY_TRANSFORMER_CONFIG = {
  ...Object.fromEntries(Object.keys(LISTS).map((list) => [list, []])),
  nameReference: [],
} as unknown as TransformerConfig

const covers = (one: FieldSpec, other: FieldSpec): boolean =>
  one.path === other.path &&
  (['group', 'version', 'kind'] as const).every((field) => !other[field] || other[field] === one[field])

/** Adds new FieldSpecs. Two specs for the same field conflict if they disagree on `create`. */
export function mergeFieldSpecs(
  base: readonly FieldSpec[],
  extra: readonly FieldSpec[],
): readonly FieldSpec[] | KubectlError {
  const all = [...base]
  for (const spec of extra) {
    const same = all.find((one) => covers(one, spec))
    if (!same) all.push(spec)
    else if (Boolean(same.create) !== Boolean(spec.create)) return kubectlError('conflicting fieldspecs')
  }
  return all
}

function mergeConfigLists(
  base: TransformerConfig,
  extra: Partial<TransformerConfig>,
): TransformerConfig | KubectlError {
  const merged: Partial<Record<ListName, readonly FieldSpec[]>> = {}
  for (const [list, title] of Object.entries(LISTS) as [ListName, string][]) {
    const specs = mergeFieldSpecs(base[list], extra[list] ?? [])
    if (isKubectlError(specs)) return kubectlError(`failed to merge ${title} fieldSpec: conflicting fieldspecs`)
    merged[list] = specs
  }
  const nameReference = [...new Set([...base.nameReference, ...(extra.nameReference ?? [])])]
  const config = { ...(merged as TransformerConfig), nameReference }
  const lists = Object.keys(config) as (keyof TransformerConfig)[]
  return lists.every((list) => config[list].length === base[list].length) ? base : config
}

/** Most kustomizations add nothing to the defaults, so all builds merge the same few configurations. */
const configMergerFor = memoize((base: TransformerConfig) =>
  memoize((extra: Partial<TransformerConfig>) => mergeConfigLists(base, extra)),
)

export const mergeTransformerConfig = (
  base: TransformerConfig,
  extra: Partial<TransformerConfig>,
): TransformerConfig | KubectlError => configMergerFor(base)(extra)

function loadTransformerConfig(root: Loader, path: string): Partial<TransformerConfig> | KubectlError {
  const text = loadFile(root, path)
  if (isKubectlError(text)) return text
  const parsed = parseYaml(String(text))
  if (!parsed.ok) return kubectlError(`error converting YAML to JSON: yaml: ${parsed.problem.fullMessage}`)
  const value: JsonObject = isMap(parsed.value) ? parsed.value : {}
  const decodeError = validateStruct(value, { structure: 'TransformerConfig', path: [] })
  if (decodeError) return kubectlError(`error unmarshaling JSON: while decoding JSON: json: ${decodeError}`)
  const lists = Object.keys(LISTS).map((list) => [list, parseFieldSpecs(value[list])])
  return { ...Object.fromEntries(lists), nameReference: referencesIn(value.nameReference) }
}

/** Merges in the files listed in `configurations`. */
export const withConfigurations = (
  root: Loader,
  base: TransformerConfig,
  paths: readonly string[],
): TransformerConfig | KubectlError =>
  reduceUntilError(paths, base, (settings, path) => {
    const extra = loadTransformerConfig(root, path)
    return isKubectlError(extra) ? extra : mergeTransformerConfig(settings, extra)
  })
