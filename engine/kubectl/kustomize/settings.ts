/**
 * The transformer configuration: the FieldSpecs that each built-in transformer updates. A kustomization extends it
 * through `configurations`, and its overlays inherit the additions.
 *
 * Upstream: sigs.k8s.io/kustomize/api/internal/plugins/builtinconfig, api/internal/konfig/builtinpluginconsts
 */
import { isMap, type TreeMap } from '../../std/tree.ts'
import { parseYaml } from '../../std/yaml.ts'
import { fold, isRefusal, type Refusal, refuse } from '../refusal.ts'
import { type FieldSpec, inKinds, placesIn } from './fields.ts'
import { loadFile, type Root } from './files.ts'
import { type Reference, referencesIn, USUAL_REFERENCES } from './references.ts'
import { fieldProblem } from './shape.ts'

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

export type Settings = Readonly<Record<ListName, readonly FieldSpec[]>> & {
  readonly nameReference: readonly Reference[]
}

const WORKLOADS = 'Deployment ReplicaSet DaemonSet'

const metadata = (field: 'labels' | 'annotations', sets: string): readonly FieldSpec[] => [
  { path: `metadata/${field}`, create: true },
  ...inKinds(`ReplicationController ${WORKLOADS} ${sets} Job.batch`, `spec/template/metadata/${field}`, true),
  ...inKinds('CronJob.batch', `spec/jobTemplate/metadata/${field}`, true),
  ...inKinds('CronJob.batch', `spec/jobTemplate/spec/template/metadata/${field}`, true),
]

const LABELS: readonly FieldSpec[] = [
  ...metadata('labels', 'StatefulSet.apps'),
  ...inKinds('StatefulSet.apps', 'spec/volumeClaimTemplates[]/metadata/labels', true),
]

const RELATIONS = ['podAffinity', 'podAntiAffinity'].flatMap((relation) => [
  `affinity/${relation}/preferredDuringSchedulingIgnoredDuringExecution/podAffinityTerm`,
  `affinity/${relation}/requiredDuringSchedulingIgnoredDuringExecution`,
])

/** The selectors that commonLabels also updates. */
const SELECTORS: readonly FieldSpec[] = [
  ...inKinds('Service ReplicationController', 'spec/selector', true),
  ...inKinds(`${WORKLOADS} StatefulSet.apps`, 'spec/selector/matchLabels', true),
  ...inKinds('Job.batch PodDisruptionBudget.policy', 'spec/selector/matchLabels'),
  ...inKinds('CronJob.batch', 'spec/jobTemplate/spec/selector/matchLabels'),
  ...['podSelector', 'ingress/from/podSelector', 'egress/to/podSelector'].flatMap((path) =>
    inKinds('NetworkPolicy.networking.k8s.io', `spec/${path}/matchLabels`),
  ),
  ...[...RELATIONS, 'topologySpreadConstraints'].flatMap((path) =>
    inKinds('Deployment.apps StatefulSet.apps', `spec/template/spec/${path}/labelSelector/matchLabels`),
  ),
]

const CONTAINERS = ['containers', 'initContainers']

/** The fields in which `$(NAME)` vars are expanded. */
const VARIABLES: readonly FieldSpec[] = [
  ...CONTAINERS.flatMap((containers) =>
    ['args', 'command', 'env/value', 'volumeMounts/mountPath'].flatMap((path) => [
      ...inKinds('Pod', `spec/${containers}/${path}`),
      ...inKinds(`${WORKLOADS} Job StatefulSet`, `spec/template/spec/${containers}/${path}`),
      ...inKinds('CronJob', `spec/jobTemplate/spec/template/spec/${containers}/${path}`),
    ]),
  ),
  ...inKinds('Pod', 'spec/volumes/nfs/server'),
  ...inKinds(`${WORKLOADS} Job`, 'spec/template/spec/volumes/nfs/server'),
  ...inKinds('PersistentVolume', 'spec/nfs/server'),
  ...inKinds('Deployment', 'spec/template/metadata/annotations'),
  ...['spec/rules/host', 'spec/tls/hosts', 'spec/tls/secretName'].flatMap((path) => inKinds('Ingress', path)),
  ...['spec/ports/port', 'spec/ports/targetPort'].flatMap((path) => inKinds('Service', path)),
  { path: 'metadata/labels' },
  { path: 'metadata/annotations' },
]

const IMAGES = [...CONTAINERS.map((containers) => `${containers}[]/image`), 'volumes[]/image/reference']

export const USUAL_SETTINGS: Settings = {
  namePrefix: [{ path: 'metadata/name' }],
  nameSuffix: [{ path: 'metadata/name' }],
  namespace: [
    ...inKinds('Namespace', 'metadata/name', true),
    ...inKinds('APIService.apiregistration.k8s.io', 'spec/service/namespace', true),
    ...inKinds(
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
  replicas: inKinds('Deployment ReplicationController ReplicaSet StatefulSet', 'spec/replicas', true),
  nameReference: USUAL_REFERENCES,
}

export const NO_SETTINGS = {
  ...Object.fromEntries(Object.keys(LISTS).map((list) => [list, []])),
  nameReference: [],
} as unknown as Settings

const covers = (one: FieldSpec, other: FieldSpec): boolean =>
  one.path === other.path &&
  (['group', 'version', 'kind'] as const).every((field) => !other[field] || other[field] === one[field])

/** Adds new FieldSpecs. Two specs for the same field conflict if they disagree on `create`. */
export function mergedPlaces(known: readonly FieldSpec[], more: readonly FieldSpec[]): readonly FieldSpec[] | Refusal {
  const all = [...known]
  for (const place of more) {
    const same = all.find((one) => covers(one, place))
    if (!same) all.push(place)
    else if (Boolean(same.create) !== Boolean(place.create)) return refuse('conflicting fieldspecs')
  }
  return all
}

export function mergedSettings(known: Settings, more: Partial<Settings>): Settings | Refusal {
  const merged: Partial<Record<ListName, readonly FieldSpec[]>> = {}
  for (const [list, title] of Object.entries(LISTS) as [ListName, string][]) {
    const places = mergedPlaces(known[list], more[list] ?? [])
    if (isRefusal(places)) return refuse(`failed to merge ${title} fieldSpec: conflicting fieldspecs`)
    merged[list] = places
  }
  const nameReference = more.nameReference === known.nameReference ? [] : (more.nameReference ?? [])
  return { ...(merged as Settings), nameReference: [...new Set([...known.nameReference, ...nameReference])] }
}

function settingsIn(root: Root, path: string): Partial<Settings> | Refusal {
  const text = loadFile(root, path)
  if (isRefusal(text)) return text
  const parsed = parseYaml(String(text))
  if (!parsed.ok) return refuse(`error converting YAML to JSON: yaml: ${parsed.problem.says}`)
  const value: TreeMap = isMap(parsed.value) ? parsed.value : {}
  const wrong = fieldProblem(value, { structure: 'TransformerConfig', path: [] })
  if (wrong) return refuse(`error unmarshaling JSON: while decoding JSON: json: ${wrong}`)
  const lists = Object.keys(LISTS).map((list) => [list, placesIn(value[list])])
  return { ...Object.fromEntries(lists), nameReference: referencesIn(value.nameReference) }
}

/** Merges in the files listed in `configurations`. */
export const settingsWith = (root: Root, known: Settings, paths: readonly string[]): Settings | Refusal =>
  fold(paths, known, (settings, path) => {
    const more = settingsIn(root, path)
    return isRefusal(more) ? more : mergedSettings(settings, more)
  })
