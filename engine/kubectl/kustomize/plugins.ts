/**
 * Configures the built-in generator and transformer plugins, both from kustomization fields, in their fixed order, and
 * from configuration files.
 *
 * Upstream: sigs.k8s.io/kustomize/api/internal/target/kusttarget_configplugin.go, api/internal/plugins/loader
 * Left out: containerized KRM functions and exec plugins (`--enable-alpha-plugins`).
 */
import { isList, isMap, type Tree, type TreeMap } from '../../std/tree.ts'
import { formatYaml } from '../../std/yaml.ts'
import { isRefusal, type Refusal, refuse, withContext } from '../refusal.ts'
import { chartProblem, inflated } from './charts.ts'
import { placesIn } from './fields.ts'
import type { Root } from './files.ts'
import { GENERATORS, type Generator, optionsOf } from './generators.ts'
import { identityOf, kindOf, type Resource, resourceText } from './resource.ts'
import { mergedPlaces, type Settings } from './settings.ts'
import { configProblem } from './shape.ts'
import { type Change, TRANSFORMERS } from './transformers.ts'

/** A plugin's kind and configuration, and its origin for build annotations. */
export interface Plugin {
  readonly kind: string
  readonly config: TreeMap
  readonly origin: TreeMap
  /** The configuration file, unless a kustomization field configures the plugin. */
  readonly file?: Resource
}

const CHARTS = 'HelmChartInflationGenerator'

const ALL_GENERATORS: Readonly<Record<string, Generator>> = { ...GENERATORS, [CHARTS]: inflated }

type Own = readonly [kind: string, config: TreeMap]

const mapsIn = (value: Tree | undefined): readonly TreeMap[] => (isList(value) ? value.filter(isMap) : [])

const some = (value: Tree | undefined): boolean => (isList(value) ? value.length > 0 : Boolean(value))

/** Configures a plugin only if its kustomization field is set. */
const when = (value: Tree | undefined, kind: string, config: TreeMap): readonly Own[] =>
  some(value) ? [[kind, config]] : []

/** The FieldSpecs of one entry of `labels`. */
function labelPlaces({ includeSelectors, includeTemplates, fields }: TreeMap, settings: Settings) {
  const own = mergedPlaces(placesIn(fields), settings.labels)
  const wide = includeSelectors ? settings.commonLabels : includeTemplates ? settings.templateLabels : []
  const more = isRefusal(own) ? own : mergedPlaces(own, wide)
  if (isRefusal(more) && includeTemplates && !includeSelectors)
    return withContext(more, 'failed to merge template fieldSpec: ')
  const all = isRefusal(more) ? more : mergedPlaces(more, [{ path: 'metadata/labels', create: true }])
  return isRefusal(all) ? withContext(all, 'failed to merge labels: ') : all
}

function labelSteps({ labels, commonLabels }: TreeMap, settings: Settings): readonly Own[] | Refusal {
  const steps: Own[] = []
  for (const label of mapsIn(labels)) {
    const places = labelPlaces(label, settings)
    if (isRefusal(places)) return places
    steps.push(['LabelTransformer', { labels: label.pairs ?? {}, fieldSpecs: places as unknown as Tree }])
  }
  if (!some(labels) && !isMap(commonLabels)) return steps
  return [
    ...steps,
    ['LabelTransformer', { labels: commonLabels ?? {}, fieldSpecs: settings.commonLabels as unknown as Tree }],
  ]
}

/** The transformers that the kustomization's fields configure, in the order in which they run. */
export function ownTransformers(kustomization: TreeMap, settings: Settings): readonly Own[] | Refusal {
  const { namespace, namePrefix, nameSuffix, commonAnnotations, patchesStrategicMerge, replacements } = kustomization
  const at = (list: keyof Settings): Tree => settings[list] as unknown as Tree
  const labels = labelSteps(kustomization, settings)
  if (isRefusal(labels)) return labels
  return [
    ...when(patchesStrategicMerge, 'PatchStrategicMergeTransformer', { paths: patchesStrategicMerge! }),
    ...mapsIn(kustomization.patches).map((patch): Own => ['PatchTransformer', patch]),
    ...when(namespace, 'NamespaceTransformer', { metadata: { namespace: namespace! }, fieldSpecs: at('namespace') }),
    ...when(namePrefix, 'PrefixTransformer', { prefix: namePrefix!, fieldSpecs: at('namePrefix') }),
    ...when(nameSuffix, 'SuffixTransformer', { suffix: nameSuffix!, fieldSpecs: at('nameSuffix') }),
    ...labels,
    ...when(commonAnnotations, 'AnnotationsTransformer', {
      annotations: commonAnnotations!,
      fieldSpecs: at('commonAnnotations'),
    }),
    ...mapsIn(kustomization.patchesJson6902).map(
      ({ patch, ...where }): Own => ['PatchJson6902Transformer', { ...where, ...(patch && { jsonOp: patch }) }],
    ),
    ...mapsIn(kustomization.replicas).map(
      (replica): Own => ['ReplicaCountTransformer', { replica, fieldSpecs: at('replicas') }],
    ),
    ...[...mapsIn(kustomization.images), ...mapsIn(kustomization.imageTags)].map(
      (imageTag): Own => ['ImageTagTransformer', { imageTag, fieldSpecs: at('images') }],
    ),
    ...when(replacements, 'ReplacementTransformer', { replacements: replacements! }),
  ]
}

export function ownGenerators(kustomization: TreeMap): readonly Own[] {
  const { generatorOptions, configMapGenerator, secretGenerator, helmCharts, helmGlobals, namespace } = kustomization
  const withOptions = (config: TreeMap): TreeMap => ({
    ...config,
    options: optionsOf(generatorOptions, config.options),
  })
  return [
    ...mapsIn(configMapGenerator).map((config): Own => ['ConfigMapGenerator', withOptions(config)]),
    ...mapsIn(secretGenerator).map((config): Own => ['SecretGenerator', withOptions(config)]),
    ...mapsIn(helmCharts).map(
      (chart): Own => [CHARTS, { ...(isMap(helmGlobals) && helmGlobals), ...(namespace && { namespace }), ...chart }],
    ),
  ]
}

/** Builds a plugin from a configuration file in `generators` or `transformers`. */
export function pluginIn(file: Resource): Plugin {
  const { name, namespace } = identityOf(file)
  const configuredBy = {
    apiVersion: file.object.apiVersion!,
    kind: kindOf(file),
    name,
    ...(namespace && { namespace }),
  }
  return { kind: kindOf(file), config: file.object, origin: { configuredIn: file.origin!.path!, configuredBy }, file }
}

/** Drops empty values, like Go's `omitempty`. */
const written = (value: Tree): Tree =>
  isMap(value)
    ? Object.fromEntries(
        Object.entries(value).flatMap(([key, one]) =>
          !one || (isList(one) && one.length === 0) ? [] : [[key, written(one)]],
        ),
      )
    : isList(value)
      ? value.map(written)
      : value

/** Formats a configuration for an error message. Upstream's `Replacements` field has no JSON tag. */
const shown = ({ replacements, ...config }: TreeMap): string =>
  formatYaml(written(replacements ? { Replacements: replacements } : config))

function unavailable(file: Resource): Refusal | undefined {
  const kind = kindOf(file)
  if (file.object.apiVersion !== 'builtin')
    return refuse(`external plugins disabled; unable to load external plugin '${kind}'`)
  return kind in ALL_GENERATORS || kind in TRANSFORMERS
    ? undefined
    : refuse(`unable to load builtin ${resourceText(file).split('/')[0]}`)
}

function refused({ kind, config, file }: Plugin, refusal: Refusal): Refusal {
  return withContext(
    refusal,
    file
      ? `plugin ${resourceText(file)} fails configuration: `
      : `trouble configuring builtin ${kind} with config: \`\n${shown(config)}\`: `,
  )
}

function problemWith(root: Root, plugin: Plugin): Refusal | undefined {
  const { file, kind, config } = plugin
  const uncharted = kind === CHARTS ? chartProblem(root, config) : undefined
  if (uncharted) return refused(plugin, uncharted)
  const wrong = file && unavailable(file)
  if (wrong || !file) return wrong
  const problem = configProblem(kind, config)
  return problem ? refused(plugin, refuse(`error unmarshaling JSON: while decoding JSON: json: ${problem}`)) : undefined
}

const inWrongPlace = (file: Resource | undefined, wanted: string): Refusal =>
  refuse(`plugin ${file ? resourceText(file) : ''} not a ${wanted}`)

export function changeOf(root: Root, plugin: Plugin): Change | Refusal {
  const problem = problemWith(root, plugin)
  if (problem) return problem
  const configure = TRANSFORMERS[plugin.kind]
  if (!configure) return inWrongPlace(plugin.file, 'transformer')
  const change = configure(root, plugin.config)
  return isRefusal(change) ? refused(plugin, change) : change
}

export const generatorOf = (root: Root, plugin: Plugin): Generator | Refusal =>
  problemWith(root, plugin) ?? ALL_GENERATORS[plugin.kind] ?? inWrongPlace(plugin.file, 'generator')
