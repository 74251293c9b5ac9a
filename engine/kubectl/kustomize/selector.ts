/**
 * Selects the resources that a patch or replacement targets. Group, version, kind, name and namespace are anchored
 * regular expressions.
 *
 * Upstream: sigs.k8s.io/kustomize/api/types/selector.go, api/resmap/reswrangler.go (Select)
 */
import { matchesLabels } from '../../api/selector.ts'
import { isSelectorError, parseSelector } from '../../api/selector-parser.ts'
import { compileRe2 } from '../../lang/regexp/lazy-re2.ts'
import { type JsonObject, type JsonValue, jsonAtPath } from '../../std/json-value.ts'
import { type KubectlError, kubectlError } from '../errors.ts'
import { isNamespaced } from './name-references.ts'
import { groupVersionOf, type Identity, identitiesOf, kindOf, type Resource } from './resource.ts'

const anchoredPattern = (expected: JsonValue) => compileRe2(`^(?:${String(expected)})$`)

const matchesPattern = (expected: JsonValue | undefined, ...found: readonly string[]): boolean => {
  const pattern = expected ? anchoredPattern(expected) : undefined
  return !pattern || 'problem' in pattern || found.some((text) => pattern.test(text))
}

/** The effective namespace: `default` if empty, or a placeholder for cluster-scoped kinds. */
const effectiveNamespaceOf =
  (resource: Resource) =>
  ({ namespace }: Identity): string =>
    isNamespaced(resource) ? namespace || 'default' : '_non_namespaceable_'

/** Whether the resource has or had this name in this namespace. No namespace means "default". */
export function hadIdentity(resource: Resource, expected: Identity): boolean {
  const namespaceOf = effectiveNamespaceOf(resource)
  return identitiesOf(resource).some((one) => one.name === expected.name && namespaceOf(one) === namespaceOf(expected))
}

/** Replacements set `isLiteral` to match the namespace as written instead of the effective one. */
export function isSelected(resource: Resource, target: JsonObject, isLiteral = false): boolean {
  const { group, version } = groupVersionOf(resource)
  const identities = identitiesOf(resource)
  const namespaces = identities.map(isLiteral ? ({ namespace }) => namespace : effectiveNamespaceOf(resource))
  const selects = (text: JsonValue | undefined, field: string): boolean => {
    const selector = parseSelector(String(text ?? ''))
    const entries = (jsonAtPath(resource.object, 'metadata', field) ?? {}) as Readonly<Record<string, string>>
    return !isSelectorError(selector) && matchesLabels(selector, entries)
  }
  return (
    matchesPattern(target.group, group) &&
    matchesPattern(target.version, version) &&
    matchesPattern(target.kind, kindOf(resource)) &&
    matchesPattern(target.name, ...identities.map(({ name }) => name)) &&
    matchesPattern(target.namespace, ...namespaces) &&
    selects(target.labelSelector, 'labels') &&
    selects(target.annotationSelector, 'annotations')
  )
}

/** Validates a selector's patterns and label selectors. `context` prefixes a pattern error. */
export function validateSelector(target: JsonObject, context = ''): KubectlError | undefined {
  for (const field of ['group', 'version', 'kind', 'name', 'namespace']) {
    const pattern = target[field] ? anchoredPattern(target[field]) : undefined
    if (pattern && 'problem' in pattern) return kubectlError(`${context}${pattern.problem}`)
  }
  const selectors = [target.annotationSelector, target.labelSelector].map((text) => parseSelector(String(text ?? '')))
  const parseError = selectors.find(isSelectorError)
  return parseError && kubectlError(parseError.error)
}
