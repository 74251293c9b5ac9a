/**
 * Checks that a validator did not modify the resources.
 *
 * Upstream: sigs.k8s.io/kustomize/api/internal/target/kusttarget.go (runValidators)
 */
import { isMap, sameTree, type TreeMap, treeAt, withoutKey } from '../../std/tree.ts'
import { addressOf } from '../go-types.ts'
import { type Refusal, refuse } from '../refusal.ts'
import type { Root } from './files.ts'
import { type Resource, rememberedText } from './resource.ts'

/** Go's `%#v` dump of a resource. */
const dump = ({ client }: Root, ...purpose: readonly string[]): string =>
  `&resource.Resource{RNode:yaml.RNode{fieldPath:[]string(nil), value:(*yaml.Node)(${addressOf(client, ...purpose)}), ShouldKeep:false, Match:[]string(nil)}, refVarNames:[]string(nil)}`

const MARK = 'validated-by'

/** Removes the `validated-by` label, which a validator is allowed to add. */
function unmarked(resource: Resource): Resource {
  const { labels, ...metadata } = resource.object.metadata as TreeMap
  if (!isMap(labels) || !(MARK in labels)) return resource
  const rest = withoutKey(labels, MARK)
  const next = Object.keys(rest).length > 0 ? { ...metadata, labels: rest } : metadata
  return { ...resource, object: { ...resource.object, metadata: next } }
}

/** Upstream also reports a change if that label joins existing labels, or if a JSON patch only runs a `test`. */
function isUntouched(before: Resource, after: Resource): boolean {
  const isMarked = unmarked(after) !== after && treeAt(before.object, 'metadata', 'labels') !== undefined
  return !isMarked && before.earlier.length === after.earlier.length && sameTree(before.object, unmarked(after).object)
}

export function changeByValidator(
  root: Root,
  before: readonly Resource[],
  after: readonly Resource[],
): Refusal | undefined {
  const context = "validator shouldn't modify the resource map: "
  if (after.length !== before.length) return refuse(`${context}lists have different number of entries`)
  const unlike = before.findIndex((one, index) => !isUntouched(one, after[index]!))
  if (unlike < 0) return undefined
  const [one, other] = [before[unlike]!, unmarked(after[unlike]!)].map(rememberedText)
  return refuse(
    `${context}nodes unequal: \n -- ${one},\n -- ${other}\n\n--\n${dump(root, 'before')}\n------\n${dump(root, 'after')}\n`,
  )
}
