/**
 * Builds a kustomization: accumulates resources from files and bases, then runs generators, components, transformers
 * and validators. Name hashes and name references are resolved last, because any resource can refer to any other.
 *
 * Upstream: sigs.k8s.io/kustomize/api/internal/target/kusttarget.go, api/krusty/kustomizer.go
 * Left out: git repositories outside GitHub, which produce an error.
 */
import { goQuote } from '../../std/go-text.ts'
import { isList, isMap, type Tree, type TreeMap, treeAt } from '../../std/tree.ts'
import { formatYaml, parseYaml } from '../../std/yaml.ts'
import { klog } from '../discovery.ts'
import { absolutePath, joinPath, listFiles, readFile } from '../paths.ts'
import { fold, isRefusal, type Refusal, refuse, withContext } from '../refusal.ts'
import { STATUS_TEXTS } from '../request-log.ts'
import type { Session } from '../session.ts'
import { getPage, isWebAddress } from '../web-page.ts'
import type { ChartOptions } from './charts.ts'
import { definedSettings } from './definitions.ts'
import { isWithin, loadFile, MALFORMED, notThere, objectsIn, type Root } from './files.ts'
import { absorbed, hashed } from './generators.ts'
import { readKustomization } from './kustomization.ts'
import { describedSchema, type MergeSchema } from './merge-schema.ts'
import { isForOthers, noted } from './notes.ts'
import { inOrder, type KindOrder, USUAL_ORDER } from './order.ts'
import { changeOf, generatorOf, ownGenerators, ownTransformers, type Plugin, pluginIn } from './plugins.ts'
import { followNames } from './references.ts'
import { cloned, isRepository } from './remote.ts'
import { identityText, type Resource, resourceText, withRevision } from './resource.ts'
import { mergedSettings, NO_SETTINGS, type Settings, settingsWith, USUAL_SETTINGS } from './settings.ts'
import { changeByValidator } from './validators.ts'
import { withVariables } from './variables.ts'

/** The resources, vars and transformer configuration that a base passes to its overlay. */
interface Gathered {
  readonly resources: readonly Resource[]
  readonly variables: readonly TreeMap[]
  readonly settings: Settings
}

interface Place extends Root {
  readonly session: Session
  /** The enclosing kustomization directories, for cycle detection. */
  readonly visited: readonly string[]
  /** The path from the root kustomization, used in origin annotations. */
  readonly way: string
  /** The namespace inherited from overlays, which is the default for Helm charts. */
  readonly namespace?: Tree | undefined
}

const NOTHING: Gathered = { resources: [], variables: [], settings: NO_SETTINGS }

const textsIn = (value: Tree | undefined): readonly string[] => (isList(value) ? value.map(String) : [])

function fetchResources({ session, directory }: Place, address: string) {
  const { code, body } = getPage(session.client, address)
  const from = `accumulating resources from '${address}': `
  if (code === 200) return objectsIn(String(body), address)
  if (code > 0) return refuse(`${from}HTTP Error: status code ${code} (${STATUS_TEXTS[code] ?? ''})`)
  const noDirectory = notThere(session.client, joinPath(directory, address))
  return refuse(
    `accumulation err='${from}Get "${address}": ${body}': must build at directory: not a valid directory: ${noDirectory}`,
  )
}

function readResources(place: Place, path: string): readonly Resource[] | Refusal {
  const { session, directory } = place
  if (isWebAddress(path)) return fetchResources(place, path)
  const absolute = absolutePath(session.client, joinPath(directory, path))
  const context = `accumulation err='accumulating resources from '${path}': `
  const content = loadFile(place, path)
  if (isRefusal(content) && readFile(session.client, absolute) === undefined) {
    const reason = notThere(session.client, absolute)
    return refuse(`${context}${reason}': must build at directory: not a valid directory: ${reason}`)
  }
  const read = isRefusal(content) ? content : objectsIn(String(content), path)
  const twice = isRefusal(read) ? undefined : doubled([], read)
  const found = twice ? refuse(twice) : read
  if (!isRefusal(found) || found.by !== 'kubectl') return found
  return found.message.startsWith(MALFORMED)
    ? refuse(`accumulating resources from '${path}': ${found.message}`)
    : refuse(`${context}${found.message}': must build at directory: '${absolute}': file is not directory`)
}

/** Returns an error message if a resource ID occurs twice. */
function doubled(known: readonly Resource[], more: readonly Resource[]): string | undefined {
  const texts = new Set(known.map(resourceText))
  const twice = more.map(resourceText).find((text) => texts.size === texts.add(text).size)
  return twice && `may not add resource with an already registered id: ${twice}`
}

function doubledFromFile({ session, directory }: Place, all: Gathered, more: readonly Resource[], path: string) {
  const twice = doubled(all.resources, more)
  const file = absolutePath(session.client, joinPath(directory, path))
  return twice === undefined
    ? undefined
    : refuse(
        `accumulation err='merging resources from '${path}': ${twice}': must build at directory: '${file}': file is not directory`,
      )
}

/** Returns an error message if a var name occurs twice. */
const doubledVariable = (known: readonly TreeMap[], more: readonly TreeMap[]): string | undefined => {
  const names = [...known, ...more].map(({ name }) => String(name))
  const twice = names.find((name, index) => names.indexOf(name) < index)
  return twice && `var '${twice}' already encountered`
}

function gatherBelow(place: Place, path: string, all: Gathered): Gathered | Refusal {
  const below = inside(place, path)
  const { directory } = below
  const context = `accumulation err='accumulating resources from '${path}': '${directory}' must resolve to a file': `
  const known = below.visited.find((one) => one === directory || isWithin(one, directory))
  if (known) return refuse(`${context}cycle detected: candidate root '${directory}' contains visited root '${known}'`)
  const gathered = gather(below, NOTHING)
  if (isRefusal(gathered)) return withContext(gathered, context)
  const twice = doubled(all.resources, gathered.resources) ?? doubledVariable(all.variables, gathered.variables)
  return twice ? refuse(`${context}recursed merging from path '${directory}': ${twice}`) : gathered
}

const inside = (place: Place, path: string): Place => ({
  ...place,
  directory: absolutePath(place.client, joinPath(place.directory, path)),
  visited: [...place.visited, place.directory],
  way: joinPath(place.way, path),
})

const from = (resources: readonly Resource[], origin: TreeMap): readonly Resource[] =>
  resources.map((one) => ({ ...one, origin, revisions: [{ object: one.object, origin }] }))

function gatherRepository(place: Place, address: string): Gathered | Refusal {
  const found = cloned(place.session, address)
  if (isRefusal(found)) return withContext(found, `accumulating resources from '${address}': `)
  const { session, directory } = found
  return gather({ ...place, session, client: session.client, directory, visited: [] }, NOTHING)
}

function joined(all: Gathered, below: Gathered): Gathered | Refusal {
  const settings = mergedSettings(all.settings, below.settings)
  if (isRefusal(settings)) return settings
  return {
    resources: [...all.resources, ...below.resources],
    variables: [...all.variables, ...below.variables],
    settings,
  }
}

function withResource(place: Place, all: Gathered, path: string): Gathered | Refusal {
  const isElsewhere = isRepository(path)
  if (!isElsewhere && /^(git@|ssh:)/.test(path))
    return refuse(`accumulating resources from '${path}': git repositories over SSH are not modelled`)
  if (isElsewhere || listFiles(place.session.client, joinPath(place.directory, path)) !== undefined) {
    const below = isElsewhere ? gatherRepository(place, path) : gatherBelow(place, path, all)
    return isRefusal(below) ? below : joined(all, below)
  }
  const found = readResources(place, path)
  if (isRefusal(found)) return found
  return (
    doubledFromFile(place, all, found, path) ?? {
      ...all,
      resources: [...all.resources, ...from(found, { path: joinPath(place.way, path) })],
    }
  )
}

const withResources = (place: Place, begun: Gathered, paths: readonly string[]): Gathered | Refusal =>
  fold(paths, begun, (all, path) => withResource(place, all, path))

const FILE = 'kustomization.yaml'

/**
 * Loads the entries of `generators`, `transformers` or `validators`: inline configurations first, then files and
 * directories.
 */
function pluginsIn(place: Place, entries: readonly string[]): readonly Plugin[] | Refusal {
  const here = entries.map((text) => ({ text, found: objectsIn(text, '') }))
  const inPlace = here.flatMap(({ found }) =>
    isRefusal(found) ? [] : from(found, { path: joinPath(place.way, FILE) }),
  )
  const paths = here.filter(({ found }) => isRefusal(found)).map(({ text }) => text)
  const all = withResources(place, { ...NOTHING, resources: inPlace }, paths)
  return isRefusal(all) ? all : all.resources.map(pluginIn)
}

/** Wraps a built-in plugin that a kustomization field configures. */
const ownPlugin =
  (place: Place) =>
  ([kind, config]: readonly [string, TreeMap]): Plugin => ({
    kind,
    config,
    origin: { configuredIn: joinPath(place.way, FILE), configuredBy: { apiVersion: 'builtin', kind } },
  })

function withGenerated(place: Place, all: readonly Resource[], kustomization: TreeMap) {
  const named = pluginsIn(place, textsIn(kustomization.generators))
  if (isRefusal(named)) return withContext(named, 'loading generator plugins: ')
  const plugins = [
    ...ownGenerators({ ...kustomization, namespace: place.namespace ?? '' }).map(ownPlugin(place)),
    ...named,
  ]
  const generators = plugins.map((plugin) => {
    const generator = generatorOf(place, plugin)
    return isRefusal(generator) && plugin.file
      ? withContext(generator, 'loading generator plugins: failed to load generator: ')
      : generator
  })
  return (
    generators.find(isRefusal) ??
    fold(plugins, all, (before, plugin) => {
      const generate = generators[plugins.indexOf(plugin)]!
      const made = isRefusal(generate) ? generate : generate(place, plugin.config)
      if (isRefusal(made)) return made
      return fold(from(made.made, plugin.origin), before, (now, one) => absorbed(place, now, one, made.behavior))
    })
  )
}

/** Records the transformer in each resource's revisions and transformation history. */
const touched = (all: readonly Resource[], { origin, config }: Plugin): readonly Resource[] =>
  all.map((one) => ({ ...withRevision(one, origin, config), changedBy: [...(one.changedBy ?? []), origin] }))

/** Configures all transformers before it runs the first. */
function transformed(place: Place, all: readonly Resource[], plugins: readonly Plugin[]) {
  const changes = plugins.map((plugin) => changeOf(place, plugin))
  return (
    changes.find(isRefusal) ??
    fold(plugins, all, (before, plugin) => {
      const change = changes[plugins.indexOf(plugin)]!
      const after = isRefusal(change) ? change : change(before)
      return isRefusal(after) ? after : touched(after, plugin)
    })
  )
}

function withTransformers(place: Place, { resources, settings }: Gathered, kustomization: TreeMap) {
  const own = ownTransformers(kustomization, settings)
  if (isRefusal(own)) return own
  const wrong = own.map((one) => changeOf(place, ownPlugin(place)(one))).find(isRefusal)
  const named = wrong ?? pluginsIn(place, textsIn(kustomization.transformers))
  return isRefusal(named) ? named : transformed(place, resources, [...own.map(ownPlugin(place)), ...named])
}

/** Validators are transformers that must not modify any resource. */
function validated(place: Place, all: readonly Resource[], kustomization: TreeMap): readonly Resource[] | Refusal {
  const plugins = pluginsIn(place, textsIn(kustomization.validators))
  if (isRefusal(plugins) || plugins.length === 0) return isRefusal(plugins) ? plugins : all
  const after = transformed(place, all, plugins)
  return isRefusal(after) ? after : (changeByValidator(place, all, after) ?? after)
}

/** A component operates on the resources that its parent has accumulated. */
function withComponent(place: Place, all: Gathered, path: string): Gathered | Refusal {
  const below = inside(place, path)
  if (below.visited.includes(below.directory))
    return refuse(`accumulating components: cycle detected: component '${below.directory}' includes itself`)
  const gathered = gather(below, all, 'Component')
  return isRefusal(gathered) && gathered.by === 'kubectl'
    ? refuse(`accumulating components: accumulateDirectory: ${goQuote(gathered.message)}`)
    : gathered
}

const SCHEMA_VERSIONS = ['v1.21.2']

/** The merge schema from the `openapi` field. The first kustomization that sets one determines it for all. */
function schemaFor(place: Place, { openapi }: TreeMap): MergeSchema | undefined | Refusal {
  const [path, version] = [treeAt(openapi, 'path'), treeAt(openapi, 'version')]
  if (version && !path && !SCHEMA_VERSIONS.includes(String(version)))
    return refuse('the specified OpenAPI version is not built in')
  if (!path) return place.schema
  const text = loadFile(place, String(path))
  if (isRefusal(text)) return text
  if (version) return refuse('builtin version and custom schema provided, cannot use both')
  const parsed = parseYaml(String(text))
  return place.schema ?? (parsed.ok ? describedSchema(parsed.value) : undefined)
}

/** Accumulates a directory, whose kustomization must have the expected kind. */
function gather(place: Place, begun: Gathered, wanted = 'Kustomization'): Gathered | Refusal {
  const { session, directory } = place
  const kustomization = readKustomization(session, directory)
  if (isRefusal(kustomization)) return withContext(kustomization, `couldn't make target for path '${directory}': `)
  const schema = schemaFor(place, kustomization)
  if (isRefusal(schema)) return schema
  const kind = String(kustomization.kind ?? 'Kustomization')
  if (kind !== wanted)
    return refuse(
      wanted === 'Component'
        ? `expected kind 'Component' for path '${directory}' but got '${kind}'`
        : `expected kind != 'Component' for path '${directory}'`,
    )
  const gathered = gatherAs(kustomization, { ...place, schema }, begun)
  return isRefusal(gathered) ? withContext(gathered, `recursed accumulation of path '${directory}': `) : gathered
}

/** Merges the default transformer configuration with that of the bases, `configurations` and `crds`. */
function settingsOf(place: Place, known: Settings, kustomization: TreeMap): Settings | Refusal {
  const own = settingsWith(place, USUAL_SETTINGS, textsIn(kustomization.configurations))
  const merged = isRefusal(own) ? own : mergedSettings(known, own)
  return isRefusal(merged)
    ? merged
    : fold(textsIn(kustomization.crds), merged, (settings, path) => {
        const defined = definedSettings(place, path)
        return isRefusal(defined) ? withContext(defined, `loading CRDs [${path}]: `) : mergedSettings(settings, defined)
      })
}

function gatherAs(kustomization: TreeMap, { namespace, ...above }: Place, begun: Gathered): Gathered | Refusal {
  const place: Place = { ...above, namespace: kustomization.namespace || namespace }
  const paths = [...textsIn(kustomization.resources), ...textsIn(kustomization.bases)]
  const gathered = withResources(place, begun, paths)
  if (isRefusal(gathered)) return withContext(gathered, 'accumulating resources: ')
  const settings = settingsOf(place, gathered.settings, kustomization)
  if (isRefusal(settings)) return settings
  const resources = withGenerated(place, gathered.resources, kustomization)
  if (isRefusal(resources)) return resources
  const whole = fold(textsIn(kustomization.components), { ...gathered, settings, resources }, (all, path) =>
    withComponent(place, all, path),
  )
  return isRefusal(whole) ? whole : changedHere(place, whole, kustomization)
}

/** Runs a kustomization's transformers and validators, and merges its vars. */
function changedHere(place: Place, whole: Gathered, kustomization: TreeMap): Gathered | Refusal {
  const changed = withTransformers(place, whole, kustomization)
  const resources = isRefusal(changed) ? changed : validated(place, changed, kustomization)
  if (isRefusal(resources)) return resources
  const own = isList(kustomization.vars) ? kustomization.vars.filter(isMap) : []
  const twice = doubledVariable(whole.variables, own)
  return twice
    ? refuse(`merging vars [${own.map(variableText).join(' ')}]: ${twice}`)
    : { ...whole, resources, variables: [...whole.variables, ...own] }
}

const variableText = ({ name, objref, fieldref }: TreeMap): string => {
  const { kind = '', group = '', version = '' } = isMap(objref) ? objref : {}
  const about = identityText({ kind: String(kind), group: String(group), version: String(version) }, {}).split('/')[0]
  return `{${String(name)} ${about} {${String(treeAt(fieldref, 'fieldpath') ?? treeAt(fieldref, 'fieldPath') ?? '')}}}`
}

export interface BuildOptions {
  /** `--load-restrictor LoadRestrictionsNone` */
  readonly isFree?: boolean
  /** `--reorder none` */
  readonly keepsOrder?: boolean
  /** `--enable-managedby-label` */
  readonly isManaged?: boolean
  /** `--enable-helm` and the related flags */
  readonly charts?: ChartOptions
}

function orderOf({ sortOptions }: TreeMap): KindOrder | undefined | Refusal {
  const order = String(treeAt(sortOptions, 'order') ?? 'legacy')
  const own = treeAt(sortOptions, 'legacySortOptions')
  if (!['legacy', 'fifo'].includes(order)) return refuse("the field 'sortOptions.order' must be one of [fifo, legacy]")
  if (order === 'fifo')
    return own
      ? refuse("the field 'sortOptions.legacySortOptions' is set but the selected sort order is 'fifo', not 'legacy'")
      : undefined
  return isMap(own) ? { first: textsIn(own.orderFirst), last: textsIn(own.orderLast) } : USUAL_ORDER
}

/** Builds a kustomization into a YAML stream. */
export function buildKustomization(session: Session, path: string, options: BuildOptions = {}): string | Refusal {
  const built = objectsOf(session, path, options)
  return isRefusal(built) ? built : built.map((object) => formatYaml(object)).join('---\n')
}

/** Appends name hashes, fixes name references and resolves vars, in that order. */
function settled(session: Session, { resources, settings, variables }: Gathered): readonly Resource[] | Refusal {
  const named = followNames(resources.map(hashed), settings.nameReference)
  const expanded = isRefusal(named) ? named : withVariables(named, variables, settings.varReference)
  if (isRefusal(expanded)) return expanded
  if (expanded.unused.length > 0)
    klog(session, 'I', 'log.go:244', `well-defined vars that were never replaced: ${expanded.unused.join(',')}`)
  return expanded.resources.filter((one) => !isForOthers(one))
}

function problemWith({ client }: Session, path: string): Refusal | undefined {
  if (listFiles(client, path)) return undefined
  return refuse(
    readFile(client, path) === undefined
      ? `must build at directory: not a valid directory: ${notThere(client, path)}`
      : `must build at directory: '${path}': file is not directory`,
  )
}

/** Builds a kustomization into a sorted list of objects. */
export function objectsOf(session: Session, path: string, options: BuildOptions = {}): readonly TreeMap[] | Refusal {
  const built = buildResources(session, path, options)
  return isRefusal(built) ? built : built.map(({ object }) => object)
}

/** The same objects, each with its origin and revisions. */
export function buildResources(
  session: Session,
  path: string,
  options: BuildOptions = {},
): readonly Resource[] | Refusal {
  if (isRepository(path)) {
    const found = cloned(session, path)
    return isRefusal(found) ? found : buildResources(found.session, found.directory, options)
  }
  const { client } = session
  const directory = absolutePath(client, path)
  const kustomization = problemWith(session, path) ?? readKustomization(session, directory)
  if (isRefusal(kustomization)) return kustomization
  const begun: Place = {
    session,
    client,
    directory,
    visited: [],
    way: '',
    isFree: options.isFree ?? false,
    charts: options.charts,
  }
  const schema = schemaFor(begun, kustomization)
  if (isRefusal(schema)) return schema
  const gathered = gatherAs(kustomization, { ...begun, schema }, NOTHING)
  const resources = isRefusal(gathered) ? gathered : settled(session, gathered)
  if (isRefusal(resources)) return resources
  const order = orderOf(kustomization)
  if (isRefusal(order)) return order
  const sorted = order && !options.keepsOrder ? inOrder(resources, order) : resources
  const told = [...textsIn(kustomization.buildMetadata), ...(options.isManaged ? ['managedByLabel'] : [])]
  return sorted.map((one) => ({ ...one, object: noted(one, told) }))
}
