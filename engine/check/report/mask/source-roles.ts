/** Gives each scalar of a parsed document the role that its position implies. The role decides whether a report may quote it. */
import { isAlias, isMap, isScalar, isSeq, type Scalar, type YAMLMap, type YAMLSeq } from 'yaml'
import { isCredentialFlag, isCredentialKey, isSecretDigest } from '../../load/secrets/credentials.ts'
import { isInlineValue, isParameterName, isValuesFile, isValuesText } from '../../load/secrets/inline-values.ts'
import type { Secrets } from '../../model/objects/secrets.ts'

/**
 * - `key` and `field`: it is shown, except for the copies of secrets in it;
 * - `value`: it may end up in a Secret, and is shown only if it is known not to;
 * - `document`: it is YAML text itself, such as a patch;
 * - `credential`: it is masked.
 */
export type Role = 'key' | 'field' | 'value' | 'document' | 'credential'

export interface SourceScalar {
  readonly node: Scalar.Parsed
  readonly role: Role
  readonly path: readonly string[]
  /** It is a condition of a Check in CEL, or the name of an expectation. */
  readonly isCondition?: boolean
}

interface Position {
  readonly path: readonly string[]
  /** The role of a scalar here. */
  readonly role: Role
  /** Whether the position is inside the values of a chart or the like. */
  readonly isInValues: boolean
}

/** The fields of a mapping that decide the roles of its other fields. */
interface Owner {
  /** The name of a variable or parameter, or the last key in the path of a JSON patch. */
  readonly name: string
  /** It is a ConfigMap from which Flux reads no values. */
  readonly hasPublicData: boolean
  readonly isPatchOperation: boolean
}

/** The text of a scalar. Converting any other node would resolve its aliases, which may fail. */
const scalarText = (node: unknown): string | undefined => (isScalar(node) ? node.source : undefined)

const ownerOf = (map: YAMLMap, secrets: Secrets): Owner => ({
  name: scalarText(map.get('name', true)) ?? scalarText(map.get('path', true))?.split('/').at(-1) ?? '',
  hasPublicData:
    map.get('kind') === 'ConfigMap' && !secrets.isValuesSource(scalarText(map.getIn(['metadata', 'name'], true)) ?? ''),
  isPatchOperation: map.has('op'),
})

function isCredential(owner: Owner, key: string, value: unknown): boolean {
  if (key.endsWith('last-applied-configuration')) return true
  return isCredentialKey(key === 'value' ? owner.name : key) || isSecretDigest(key, scalarText(value))
}

/** `data` may be that of a Secret, and `variables` are substituted into any object. */
const isValuesRoot = (owner: Owner, [key, ...below]: readonly string[]): boolean =>
  below.length === 0 && (key === 'variables' || (key === 'data' && !owner.hasPublicData))

function positionOfField(outer: Position, owner: Owner, key: string, value: unknown): Position {
  const path = [...outer.path, key]
  const isInValues = outer.isInValues || isInlineValue(path) || isValuesRoot(owner, path)
  const withRole = (role: Role): Position => ({ path, role, isInValues })
  if (isCredential(owner, key, value)) return withRole('credential')
  if (isParameterName(path) || (owner.isPatchOperation && key !== 'value')) return withRole('field')
  if (outer.isInValues) return withRole('value')
  if (isValuesText(path) || key === 'patch' || isValuesFile(key)) return withRole('document')
  return withRole(isInValues ? 'value' : 'field')
}

interface Walk {
  readonly secrets: Secrets
  readonly scalars: SourceScalar[]
  /** The anchors whose alias is in the position of a credential. */
  readonly credentialAnchors: Set<string>
}

function visitItems(walk: Walk, { items }: YAMLSeq, outer: Position): void {
  for (const [index, item] of items.entries()) {
    const previous = scalarText(items[index - 1]) ?? ''
    const followsFlag = isCredentialFlag(previous) && !scalarText(item)?.startsWith('-')
    const ordinaryRole = outer.isInValues ? 'value' : 'field'
    const role = followsFlag || outer.role === 'credential' ? 'credential' : ordinaryRole
    visit(walk, item, { ...outer, path: [...outer.path, String(index)], role })
  }
}

function visitFields(walk: Walk, map: YAMLMap, outer: Position): void {
  const owner = ownerOf(map, walk.secrets)
  for (const { key, value } of map.items) {
    const position = positionOfField(outer, owner, scalarText(key) ?? '', value)
    // In `password: {abc}` and `{password: a,bc}`, YAML reads the password, or a part of it, as a key without a value.
    const isKey = isScalar(key) && value !== null
    visit(walk, key, { path: position.path, role: isKey ? 'key' : 'value', isInValues: true })
    visit(walk, value, position)
  }
}

function visit(walk: Walk, node: unknown, position: Position): void {
  if (isScalar(node)) walk.scalars.push({ node: node as Scalar.Parsed, role: position.role, path: position.path })
  else if (isSeq(node)) visitItems(walk, node, position)
  else if (isMap(node)) visitFields(walk, node, position)
  else if (isAlias(node) && position.role === 'credential') walk.credentialAnchors.add(node.source)
}

/** A document without a type is a file of values, a JSON patch, or something unknown. A Config has values and variables. */
const hasKnownType = (root: unknown): boolean =>
  isMap(root) &&
  root.get('kind') !== 'Config' &&
  (root.has('apiVersion') || root.has('kubefoldBaseline') || (root.has('kind') && root.has('metadata')))

/** The fields of a Config that describe images, rules and the cluster. No tool copies them into an object. */
const DESCRIPTIVE_CONFIG_PATH =
  /^(?:apiVersion|kind|images\.\d+\.(?:match|container|listens\.\d+|startup|memory|cpu)|severity\.[\w-]+|ignore\.\d+\.(?:rule|object|path)|(?:confirm|cluster\.(?:assume|nodeLabels))\.\d+)$/

const CONDITION_PATH =
  /^spec\.(?:expect\.\d+\.(?:name|forEach|always|never|sometimes|eventually|stable|when|then|steady)|steps\.\d+\.wait)$/

const isCheck = (root: unknown): boolean =>
  isMap(root) &&
  root.get('kind') === 'Check' &&
  String(scalarText(root.get('apiVersion', true))).startsWith('kubefold/')

/**
 * The scalars of a document, in the order of the text.
 *
 * @param isConfiguration The file configures a tool, like Chart.yaml, so it is no file of values even without `apiVersion`.
 */
export function scalarsWithRoles(root: unknown, isConfiguration: boolean, secrets: Secrets): readonly SourceScalar[] {
  const walk: Walk = { secrets, scalars: [], credentialAnchors: new Set() }
  const isInValues = !isConfiguration && !hasKnownType(root)
  visit(walk, root, { path: [], role: isInValues ? 'value' : 'field', isInValues })
  const isConfig = isMap(root) && root.get('kind') === 'Config'
  return walk.scalars.map((scalar) => {
    const { node, role, path } = scalar
    if (walk.credentialAnchors.has(node.anchor ?? '')) return { ...scalar, role: 'credential' }
    if (role === 'field' && isCheck(root) && CONDITION_PATH.test(path.join('.')))
      return { ...scalar, isCondition: true }
    const isDescriptive = isConfig && role === 'value' && DESCRIPTIVE_CONFIG_PATH.test(path.join('.'))
    return isDescriptive ? { ...scalar, role: 'field' } : scalar
  })
}
