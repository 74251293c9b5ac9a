/**
 * Selects the resources that a patch or replacement targets. Group, version, kind, name and namespace are anchored
 * regular expressions.
 *
 * Upstream: sigs.k8s.io/kustomize/api/types/selector.go, api/resmap/reswrangler.go (Select)
 */
import { matchesLabels } from '../../api/selector.ts'
import { isMistake, parseSelector } from '../../api/selector-text.ts'
import { goPattern } from '../../lang/regexp/go-pattern.ts'
import { type Tree, type TreeMap, treeAt } from '../../std/tree.ts'
import { type Refusal, refuse } from '../refusal.ts'
import { isNamespaced } from './references.ts'
import { groupVersionOf, type Identity, identitiesOf, kindOf, type Resource } from './resource.ts'

const whole = (wanted: Tree) => goPattern(`^(?:${String(wanted)})$`)

const fits = (wanted: Tree | undefined, ...found: readonly string[]): boolean => {
  const pattern = wanted ? whole(wanted) : undefined
  return !(pattern instanceof RegExp) || found.some((text) => pattern.test(text))
}

/** The effective namespace: `default` if empty, or a placeholder for cluster-scoped kinds. */
const placeOf =
  (resource: Resource) =>
  ({ namespace }: Identity): string =>
    isNamespaced(resource) ? namespace || 'default' : '_non_namespaceable_'

/** Whether the resource has or had this name in this namespace. No namespace means "default". */
export function hadIdentity(resource: Resource, wanted: Identity): boolean {
  const namespaceOf = placeOf(resource)
  return identitiesOf(resource).some((one) => one.name === wanted.name && namespaceOf(one) === namespaceOf(wanted))
}

/** Replacements set `isLiteral` to match the namespace as written instead of the effective one. */
export function isSelected(resource: Resource, target: TreeMap, isWritten = false): boolean {
  const { group, version } = groupVersionOf(resource)
  const identities = identitiesOf(resource)
  const places = identities.map(isWritten ? ({ namespace }) => namespace : placeOf(resource))
  const selects = (text: Tree | undefined, field: string): boolean => {
    const selector = parseSelector(String(text ?? ''))
    const marks = (treeAt(resource.object, 'metadata', field) ?? {}) as Readonly<Record<string, string>>
    return !isMistake(selector) && matchesLabels(selector, marks)
  }
  return (
    fits(target.group, group) &&
    fits(target.version, version) &&
    fits(target.kind, kindOf(resource)) &&
    fits(target.name, ...identities.map(({ name }) => name)) &&
    fits(target.namespace, ...places) &&
    selects(target.labelSelector, 'labels') &&
    selects(target.annotationSelector, 'annotations')
  )
}

/** Validates a selector's patterns and label selectors. `context` prefixes a pattern error. */
export function selectionProblem(target: TreeMap, context = ''): Refusal | undefined {
  for (const field of ['group', 'version', 'kind', 'name', 'namespace']) {
    const pattern = target[field] ? whole(target[field]) : undefined
    if (pattern && 'problem' in pattern) return refuse(`${context}${pattern.problem}`)
  }
  const selectors = [target.annotationSelector, target.labelSelector].map((text) => parseSelector(String(text ?? '')))
  const wrong = selectors.find(isMistake)
  return wrong && refuse(wrong.mistake)
}
