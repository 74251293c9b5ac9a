/**
 * Checks that a validator did not modify the resources.
 *
 * Upstream: sigs.k8s.io/kustomize/api/internal/target/kusttarget.go (runValidators)
 */
import { isMap, type JsonObject, jsonAtPath, jsonEquals, withoutKey } from '../../std/json-value.ts'
import { type KubectlError, kubectlError } from '../errors.ts'
import { addressOf } from '../go-types.ts'
import type { Loader } from './loader.ts'
import { formatWithInternalAnnotations, type Resource } from './resource.ts'

/** Go's `%#v` dump of a resource. */
const dump = ({ client }: Loader, ...purpose: readonly string[]): string =>
  `&resource.Resource{RNode:yaml.RNode{fieldPath:[]string(nil), value:(*yaml.Node)(${addressOf(client, ...purpose)}), ShouldKeep:false, Match:[]string(nil)}, refVarNames:[]string(nil)}`

const VALIDATED_BY_LABEL = 'validated-by'

/** Removes the `validated-by` label, which a validator is allowed to add. */
function withoutValidatedBy(resource: Resource): Resource {
  const { labels, ...metadata } = resource.object.metadata as JsonObject
  if (!isMap(labels) || !(VALIDATED_BY_LABEL in labels)) return resource
  const rest = withoutKey(labels, VALIDATED_BY_LABEL)
  const next = Object.keys(rest).length > 0 ? { ...metadata, labels: rest } : metadata
  return { ...resource, object: { ...resource.object, metadata: next } }
}

/** Upstream also reports a change if that label joins existing labels, or if a JSON patch only runs a `test`. */
function isUntouched(before: Resource, after: Resource): boolean {
  const addedToLabels =
    withoutValidatedBy(after) !== after && jsonAtPath(before.object, 'metadata', 'labels') !== undefined
  return (
    !addedToLabels &&
    before.previousIds.length === after.previousIds.length &&
    jsonEquals(before.object, withoutValidatedBy(after).object)
  )
}

export function validateUnmodified(
  root: Loader,
  before: readonly Resource[],
  after: readonly Resource[],
): KubectlError | undefined {
  const context = "validator shouldn't modify the resource map: "
  if (after.length !== before.length) return kubectlError(`${context}lists have different number of entries`)
  const modifiedIndex = before.findIndex((one, index) => !isUntouched(one, after[index]!))
  if (modifiedIndex < 0) return undefined
  const [one, other] = [before[modifiedIndex]!, withoutValidatedBy(after[modifiedIndex]!)].map(
    formatWithInternalAnnotations,
  )
  return kubectlError(
    `${context}nodes unequal: \n -- ${one},\n -- ${other}\n\n--\n${dump(root, 'before')}\n------\n${dump(root, 'after')}\n`,
  )
}
