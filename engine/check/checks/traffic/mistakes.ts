/**
 * Finds the sources, calls and image rules of a Check that do not fit its manifests, so that a typo cannot decide a verdict. A
 * source is an entry of `spec.traffic`. A handler's path key is '' if the image rule does not list its path, and undefined for a
 * proxy or another modelled program.
 */
import { callersMatching } from '../../../cluster/traffic/graph/arrivals.ts'
import { callGraphOf } from '../../../cluster/traffic/graph/call-graph.ts'
import { destinationOfUrl } from '../../../cluster/traffic/graph/destination.ts'
import { publishedEntryOf } from '../../../cluster/traffic/graph/entries.ts'
import type { World } from '../../../cluster/world.ts'
import type { ImageRule } from '../../../images/registry/image-settings.ts'
import { memoizeByString } from '../../../std/cache.ts'
import { closestName } from '../../../std/did-you-mean.ts'
import { distinctBy, unique } from '../../../std/lists.ts'
import { getOwn, hasOwn } from '../../../std/own.ts'
import type { CallGraph } from '../../../traffic/graph.ts'
import { describesServer, pathKeyFor } from '../../../traffic/paths.ts'
import type { RequestCost, TrafficSource } from '../../../traffic/settings.ts'
import type { MisusedTrafficField, TrafficMistake } from '../../findings/config/invalid-traffic.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { type ApplicationContainer, probedPathsOf, requestedPathOf } from '../../rules/images/application-containers.ts'
import { isSpareDefault, mayAssembleImages, possibleImagesIn, whyUnused } from '../../rules/images/unused-rules.ts'
import {
  type CalledPath,
  type CallScope,
  callMistakes,
  listedPathsOf,
  unknownPath,
  writtenCallsOf,
} from '../../rules/images/written-calls.ts'
import type { CheckFile, ImageChange } from '../file/check-file.ts'
import { commandsOf, scriptOf } from '../inputs/step-paths.ts'
import { hostMistake } from './hosts.ts'
import { handlersBehind, pathKeyOfHandler, usedHandlers } from './used-handlers.ts'

export interface TrafficSetup {
  readonly check: CheckFile
  /** The cluster after the manifests were applied. They need not be ready. */
  readonly world: World
  /** Those of the Check, and then those of the Config. */
  readonly rules: readonly ImageRule[]
  readonly containers: readonly ApplicationContainer[]
  /** What the steps apply. */
  readonly laterManifests: readonly Manifest[]
}

function fieldOfRule({ check: { images = [] }, rules }: TrafficSetup, rule: ImageRule): readonly string[] {
  const index = rules.indexOf(rule)
  return index < images.length ? ['spec', 'images', String(index)] : ['images', String(index - images.length)]
}

const changesOfRule = ({ steps }: CheckFile, { match }: ImageRule) =>
  steps.filter((step) => 'image' in step).filter(({ image }) => image === match)

const callScopeOf = (setup: TrafficSetup): CallScope => ({
  world: setup.world,
  containers: setup.containers,
  pathsOf: (rule) => [
    { paths: rule.paths, field: fieldOfRule(setup, rule) },
    ...changesOfRule(setup.check, rule).map(({ paths, path }) => ({ paths, field: path! })),
  ],
})

const wordsIn = (text: string): readonly string[] => text.split(/[^\w-]+/)

/** A step may create a host or a port if it writes objects and mentions the name or the number. */
function mayBeCreated({ check, laterManifests }: TrafficSetup, mistake: TrafficMistake): boolean {
  const commands = commandsOf(check)
    .map(({ run }) => run)
    .filter((run) => /\b(apply|create|expose|helm|patch|replace)\b/.test(run))
  if (commands.length > 0 && check.controllers) return true
  const objects = laterManifests
    .map(({ object }) => object)
    .filter(({ kind }) => ['Service', 'Ingress', 'HTTPRoute', 'Gateway'].includes(String(kind)))
  const words = wordsIn([...commands, JSON.stringify(objects)].join(' '))
  if (mistake.type === 'unknown-port') return words.includes(String(mistake.port))
  return mistake.type === 'unknown-host' && words.includes(mistake.host.split('.')[0]!)
}

function lastingHostMistake(setup: TrafficSetup, url: string, namespace?: string): TrafficMistake | undefined {
  const mistake = hostMistake(setup.world, url, namespace)
  return mistake && !mayBeCreated(setup, mistake) ? mistake : undefined
}

/** The first stand-ins behind the proxies, which may rewrite the path. */
function firstHandlersOf(graph: CallGraph, source: string): readonly string[] {
  const routes = hasOwn(graph.sources, source) ? [graph.sources[source]!] : []
  const isProxy = (id: string) => pathKeyOfHandler(id) === undefined
  return handlersBehind(graph, routes, isProxy).filter((id) => !isProxy(id))
}

/** A running container has a copy of its rule once a step has changed it. */
export const writtenRuleOf = ({ rules }: TrafficSetup, rule: ImageRule): ImageRule | undefined =>
  rules.includes(rule)
    ? rule
    : rules.find(({ match, container }) => match === rule.match && container === rule.container)

function unknownPathOfSource(
  setup: TrafficSetup,
  graph: CallGraph,
  { name, url }: TrafficSource,
): TrafficMistake | undefined {
  const unlisted = firstHandlersOf(graph, name).filter((id) => pathKeyOfHandler(id) === '')
  return usedHandlers(setup.world, graph, unlisted)
    .map(({ rule }) => unknownPath(callScopeOf(setup), writtenRuleOf(setup, rule), url))
    .find(Boolean)
}

function sourceMistake(setup: TrafficSetup, graph: CallGraph, source: TrafficSource): TrafficMistake | undefined {
  const { url, from } = source
  const namespaces =
    from === undefined
      ? [undefined]
      : unique(callersMatching(setup.world, from).map(({ record }) => record.pod.metadata.namespace))
  return (
    namespaces.map((namespace) => lastingHostMistake(setup, url, namespace)).find(Boolean) ??
    unknownPathOfSource(setup, graph, source)
  )
}

/** A call to the host of an Ingress or an HTTPRoute takes the same route as a source with its URL. */
function pathsBehindProxy({ world, containers }: TrafficSetup, url: string): readonly CalledPath[] {
  if (!publishedEntryOf(world, destinationOfUrl(url).host)) return []
  const graph = callGraphOf(world, [{ name: 'call', url, rate: 1 }], [])
  return firstHandlersOf(graph, 'call').flatMap((id) =>
    usedHandlers(world, graph, [id]).flatMap(({ server, listener }) =>
      containers
        .filter(({ workload, spec }) => workload === server.workload && spec.name === listener.container.name)
        .map((callee) => ({ callee, pathKey: pathKeyOfHandler(id)! })),
    ),
  )
}

const unknownPathBehindProxy = (scope: Required<CallScope>, url: string): TrafficMistake | undefined =>
  scope
    .pathsBehindProxy(url)
    .map(({ callee, pathKey }) => (pathKey === '' ? unknownPath(scope, callee.rule, url) : undefined))
    .find(Boolean)

function unmatchedRule({ check, containers, rules }: TrafficSetup, rule: ImageRule): TrafficMistake | undefined {
  const script = scriptOf(check)
  const specs = containers.map(({ spec }) => spec)
  const mistake = whyUnused(rule, rules, specs, possibleImagesIn(script))
  const mayMatchLater = mayAssembleImages(script) || (script !== '' && check.controllers)
  return mistake?.type === 'unmatched-rule' && mayMatchLater ? undefined : mistake
}

function uselessRule(setup: TrafficSetup, rule: ImageRule): TrafficMistake | undefined {
  const mistake = unmatchedRule(setup, rule)
  return mistake?.type === 'shadowed-rule' && isSpareDefault(rule, setup.rules) ? undefined : mistake
}

/** Every path that can be requested has its own value for each of these costs. */
function overridesCosts(setup: TrafficSetup, rule: ImageRule, request: RequestCost): boolean {
  if (!rule.paths) return false
  const listed = listedPathsOf(callScopeOf(setup), rule)
  const probed = setup.containers
    .flatMap((container) => (container.rule === rule ? probedPathsOf(container.spec) : []))
    .map(({ path }) => pathKeyFor(listed, path))
  return [...listed, ...probed].every((key) =>
    Object.keys(request).every((cost) => cost in (getOwn(rule.paths, key) ?? {})),
  )
}

/** A step that changes no server would let every expectation hold. */
function uselessChange(setup: TrafficSetup, { image, request }: ImageChange): TrafficMistake | undefined {
  const mistakes = setup.rules
    .filter(({ match }) => match === image)
    .map((rule): TrafficMistake | undefined =>
      request && overridesCosts(setup, rule, request)
        ? { type: 'overridden-request', match: image }
        : unmatchedRule(setup, rule),
    )
  return mistakes.includes(undefined) ? undefined : mistakes[0]
}

/** A path that nothing requests, beside a probe whose path is not listed, is most likely meant for that probe. */
function unusedPaths(
  setup: TrafficSetup,
  rule: ImageRule,
  requested: readonly string[],
): readonly MisusedTrafficField[] {
  const listed = listedPathsOf(callScopeOf(setup), rule)
  const specs = setup.containers.filter((container) => container.rule === rule).map(({ spec }) => spec)
  const probes = specs.flatMap((spec) => probedPathsOf(spec).map((probe) => ({ ...probe, container: spec.name })))
  const used = [...requested, ...probes.map(({ path }) => path)].map((path) => pathKeyFor(listed, path))
  const isUnused = (key: string) => !used.includes(key) && !commandsOf(setup.check).some(({ run }) => run.includes(key))
  const ownKeys = Object.keys(rule.paths ?? {})
  // A step changes every rule with that `match`, so it is enough that one of them lists the path.
  const knownKeys = setup.rules.flatMap(({ match, paths = {} }) => (match === rule.match ? Object.keys(paths) : []))
  const ofSteps = changesOfRule(setup.check, rule).flatMap(({ paths = {}, path }) =>
    Object.keys(paths)
      .filter((key) => specs.length > 0 && !knownKeys.includes(key) && isUnused(key))
      .map(
        (key): MisusedTrafficField => ({
          field: [...path!, 'paths', key],
          mistake: { type: 'unused-changed-path', match: rule.match, suggestion: closestName(key, ownKeys) },
        }),
      ),
  )
  const unlisted = probes.find(({ path }) => pathKeyFor(listed, path) === '')
  const unused = ownKeys.filter((key) => key !== '/' && isUnused(key))
  // A rule of the Config also serves other Checks.
  if (!unlisted || unused.length === 0 || !setup.check.images?.includes(rule)) return ofSteps
  const { probe, container, path: probedPath } = unlisted
  const field = [...fieldOfRule(setup, rule), 'paths', closestName(probedPath, unused) ?? unused[0]!]
  return [{ field, mistake: { type: 'unused-path', probe, container, probedPath } }, ...ofSteps]
}

const drains = ({ onSigterm }: ImageRule): boolean =>
  typeof onSigterm === 'object' ? 'drainAfter' in onSigterm : onSigterm === 'drain'

export function trafficMistakes(setup: TrafficSetup): readonly MisusedTrafficField[] {
  const { check, world, rules } = setup
  const { traffic = [], images = [] } = check
  const graph = callGraphOf(world, traffic, [])
  const scope = { ...callScopeOf(setup), pathsBehindProxy: memoizeByString((url) => pathsBehindProxy(setup, url)) }
  const calls = writtenCallsOf(scope)
  const requested = [
    ...[...traffic, ...calls].map(({ url }) => requestedPathOf(url)),
    ...handlersBehind(graph, Object.values(graph.sources)).flatMap((id) => pathKeyOfHandler(id) ?? []),
  ]
  const at = (field: readonly string[], mistake: TrafficMistake | undefined) => (mistake ? [{ field, mistake }] : [])
  const ofRules = images
    .filter((rule) => describesServer(rule) || drains(rule))
    .flatMap((rule) => at([...fieldOfRule(setup, rule), 'match'], uselessRule(setup, rule)))
  const ofSteps = check.steps
    .filter((step) => 'image' in step)
    .filter(describesServer)
    .flatMap((step) => at([...step.path!, 'image'], uselessChange(setup, step)))
  const found = [
    ...(ofRules.length > 0 ? ofRules : ofSteps),
    ...traffic.flatMap((source, index) =>
      at(['spec', 'traffic', String(index), 'url'], sourceMistake(setup, graph, source)),
    ),
    ...calls.flatMap(({ field, url, caller }) =>
      at(field, lastingHostMistake(setup, url, caller.namespace) ?? unknownPathBehindProxy(scope, url)),
    ),
    ...callMistakes(scope),
  ]
  // A path also goes unused if the URL that is meant for it is wrong.
  const all = found.length > 0 ? found : rules.flatMap((rule) => unusedPaths(setup, rule, requested))
  return distinctBy(all, ({ field }) => field.join(' '))
}
