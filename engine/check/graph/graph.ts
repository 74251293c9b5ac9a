/** Builds the graph of each application of a report, and marks the objects that are missing, have findings or change. */
import { groupBy } from '../../std/group-by.ts'
import { generatedObjects } from '../cluster/generated-objects.ts'
import { isAlwaysPresent } from '../cluster/missing-objects.ts'
import { kindOf, nameOf, namespaceOf, titleOf } from '../manifests/identity.ts'
import { inventoryOf } from '../manifests/inventory.ts'
import type { Manifest } from '../manifests/manifest.ts'
import type { ApplicationResult, Report } from '../report.ts'
import { bySeverity, levelOf } from '../results/findings.ts'
import type { Application } from '../sources/application.ts'
import { type Link, linksOf, type Target } from './links.ts'
import type { ApplicationGraph, GraphEdge, GraphNode, Presence } from './result.ts'

const keyOf = ({ kind, namespace, name }: Target): string => `${kind} ${namespace}/${name}`

const manifestKey = (manifest: Manifest): string =>
  keyOf({ kind: kindOf(manifest), namespace: namespaceOf(manifest), name: nameOf(manifest) ?? '' })

/** Who provides an object that the application itself lacks. */
type Provider = (target: Target) => Presence | undefined

function providerOf(manifests: readonly Manifest[]): Provider {
  const declared = new Set(manifests.map(manifestKey))
  const generated = new Set(generatedObjects(manifests).map((one) => keyOf({ ...one, namespace: one.namespace ?? '' })))
  return (target) => {
    if (declared.has(keyOf(target))) return 'elsewhere'
    return generated.has(keyOf(target)) || generated.has(keyOf({ ...target, namespace: '' })) ? 'generated' : undefined
  }
}

function absentNode(links: readonly Link[], provider: Provider): GraphNode {
  const { target } = links[0]!
  const presence = provider(target) ?? (links.every(({ isOptional }) => isOptional) ? 'optional' : 'missing')
  return { object: keyOf(target), kind: target.kind, presence }
}

/** Namespaces, classes and the objects that every namespace has are left out: nearly everything refers to them. */
function graphOf(manifests: readonly Manifest[], provider: Provider): ApplicationGraph {
  const inventory = inventoryOf(manifests)
  const titles = new Map(manifests.map((manifest) => [manifestKey(manifest), titleOf(manifest)]))
  const declaredAs = ({ selected, target }: Link): string | undefined => selected ?? titles.get(keyOf(target))
  const links = linksOf(inventory).filter(
    (link) => link.target.namespace !== '' && (declaredAs(link) || !isAlwaysPresent(link.target)),
  )
  const workloads = new Set(inventory.workloads.map(({ manifest }) => manifest))
  const declared = [...groupBy(manifests, titleOf)].map(
    ([object, [first]]): GraphNode => ({
      object,
      kind: kindOf(first!),
      presence: 'declared',
      ...(workloads.has(first!) && { isWorkload: true }),
    }),
  )
  const absent = groupBy(
    links.filter((link) => !declaredAs(link)),
    ({ target }) => keyOf(target),
  )
  const edges = links.map(
    (link): GraphEdge => ({
      from: titleOf(link.from),
      to: declaredAs(link) ?? keyOf(link.target),
      relation: link.relation,
    }),
  )
  return {
    nodes: [...declared, ...[...absent.values()].map((same) => absentNode(same, provider))],
    edges: [...new Map(edges.map((edge) => [`${edge.from}\0${edge.to}`, edge])).values()],
  }
}

function marked({ nodes, edges }: ApplicationGraph, { findings, change }: ApplicationResult): ApplicationGraph {
  const worst = groupBy(bySeverity(findings), ({ object = '' }) => object)
  const applied = change?.plan?.objects.filter(({ isSkipped }) => !isSkipped)
  const actions = new Map(applied?.map(({ object, action }) => [object, action]))
  const known = new Set(nodes.map(({ object }) => object))
  const removed = [...actions.keys()]
    .filter((object) => !known.has(object))
    .map((object): GraphNode => ({ object, kind: object.split(' ')[0]!, presence: 'removed' }))
  const mark = (node: GraphNode): GraphNode => {
    const [finding, action] = [worst.get(node.object)?.[0], actions.get(node.object)]
    return { ...node, ...(finding && { level: levelOf(finding) }), ...(action && { action }) }
  }
  return { nodes: [...nodes, ...removed].map(mark), edges }
}

const identityOf = ({ environment, name, path }: Application | ApplicationResult): string =>
  [environment, name, path].join('\0')

/** Call it after findings were accepted, since those mark nothing. `existing` holds the objects of `cluster.existing`. */
export function withGraphs(
  report: Report,
  applications: readonly Application[],
  existing: readonly Manifest[],
): Report {
  const inputs = new Map(applications.map((one) => [identityOf(one), one.manifests]))
  const providers = new Map(
    [...groupBy(applications, ({ environment = '' }) => environment)].map(([environment, members]) => [
      environment,
      providerOf([...existing, ...members.flatMap(({ manifests }) => manifests)]),
    ]),
  )
  const withGraph = (result: ApplicationResult): ApplicationResult => {
    if (result.change?.status === 'unchanged') return result
    const manifests = inputs.get(identityOf(result))
    const graph = manifests ? graphOf(manifests, providers.get(result.environment ?? '')!) : { nodes: [], edges: [] }
    return { ...result, graph: marked(graph, result) }
  }
  return { ...report, applications: report.applications.map(withGraph) }
}
