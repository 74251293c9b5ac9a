/**
 * Tells whether two revisions have the same layout: they give the scheduler, the budgets and the Services the same rules. Their Pods may
 * still land on other nodes, but each placement of one revision is possible in the other too.
 */

import { kindOf, nameOf, namespaceOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { ApplicationModel } from '../../model/risks/application-model.ts'
import { type Counterparts, fieldsOf } from './counterparts.ts'

/** These objects and fields configure programs, and what follows from them is in the model. */
const CONFIGURING_KINDS = ['ConfigMap', 'Secret', 'Namespace']
const CONFIGURING_FIELD = /\.(env|envFrom|serviceAccountName|template\.metadata\.annotations)(\.|$)/

const LABEL = /\.(labels|matchLabels|selector|labelSelector)\./
const NAMESPACE = /\.namespace$/
const NAME = /name$/i

const shapesLayout = (manifest: Manifest): boolean => !CONFIGURING_KINDS.includes(kindOf(manifest))

const layoutFieldsOf = (manifest: Manifest): ReadonlyMap<string, string> =>
  new Map([
    ...fieldsOf(manifest.object).filter(([path]) => !CONFIGURING_FIELD.test(path)),
    ['.metadata.namespace', namespaceOf(manifest)],
  ])

interface Comparison {
  readonly path: string
  readonly old: string | undefined
  readonly next: string | undefined
}

function comparisonsOf([after, before]: readonly [Manifest, Manifest]): readonly Comparison[] {
  const old = layoutFieldsOf(before)
  const next = layoutFieldsOf(after)
  return [...new Set([...old.keys(), ...next.keys()])].map((path) => ({
    path,
    old: old.get(path),
    next: next.get(path),
  }))
}

/** Values that were equal still are, and no others have become equal. */
function isOneToOne(fields: readonly Comparison[]): boolean {
  const countOf = (keyOf: (field: Comparison) => unknown): number => new Set(fields.map(keyOf)).size
  const pairs = countOf(({ old, next }) => `${old}\0${next}`)
  return pairs === countOf(({ old }) => old) && pairs === countOf(({ next }) => next)
}

export function haveSameLayout(
  before: readonly Manifest[],
  after: readonly Manifest[],
  counterparts: Counterparts,
): boolean {
  const pairs = [...counterparts].filter(([next]) => shapesLayout(next))
  if ([before, after].some((side) => side.filter(shapesLayout).length !== pairs.length)) return false
  const fields = pairs.flatMap(comparisonsOf)
  const renames = new Set([...counterparts].map(([next, old]) => `${nameOf(old)}\0${nameOf(next)}`))
  const isRenamed = ({ path, old, next }: Comparison): boolean => {
    if (old === undefined || next === undefined || /\.(operator|key)$/.test(path)) return false
    return LABEL.test(path) || NAMESPACE.test(path) || (NAME.test(path) && renames.has(`${old}\0${next}`))
  }
  return (
    fields.every((field) => field.old === field.next || isRenamed(field)) &&
    [LABEL, NAMESPACE].every((kind) => isOneToOne(fields.filter(({ path }) => kind.test(path))))
  )
}

/** Equal for two models in which the same workloads depend on each other in the same way. */
export const modelOutline = (model: ApplicationModel, titleOf: (title: string) => string): readonly string[] =>
  [
    ...model.workloads.map(({ workload, replicas }) => `${titleOf(workload)} has ${replicas}`),
    ...model.entryPoints.map(({ workload, type }) => `${titleOf(workload)} serves ${type}`),
    ...model.calls.flatMap(({ from, to }) => (to ? `${titleOf(from)} calls ${titleOf(to)}` : [])),
    ...model.stores.map(({ workload, medium }) => `${titleOf(workload)} stores on ${medium}`),
    ...model.quorums.map(({ workload, needed }) => `${titleOf(workload)} needs ${needed}`),
  ].sort()
