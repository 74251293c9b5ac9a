/** Finds the admission policies that can apply to a kind in a namespace, and the fields that they read. */
import type { MatchResources } from '../../../../api/types.generated.ts'
import { type AdmissionAttributes, admissionAttributesOf } from '../../../../apiserver/admission/policies/attributes.ts'
import { matchedVersion } from '../../../../apiserver/admission/policies/match.ts'
import { collectParams, isParamsError } from '../../../../apiserver/admission/policies/parameters.ts'
import { type BoundPolicy, boundPolicies } from '../../../../apiserver/admission/policies/policy-bindings.ts'
import type { RequestContext } from '../../../../apiserver/request-context.ts'
import { getObject } from '../../../../etcd/store.ts'
import { type Node, parse } from '../../../../lang/cel/parser.ts'
import { jsonOfValue } from '../../../../lang/cel/values.ts'
import { constantOrigins, type FieldReads, type Origins, traceReads } from '../cel/field-reads.ts'

export interface ParsedPolicy extends BoundPolicy {
  /** By `variables.NAME`. */
  readonly variables: ReadonlyMap<string, Node>
  readonly validations: readonly Node[]
  readonly matchConditions: readonly Node[]
  /** Its mutations, and its selectors and names written as CEL. */
  readonly others: readonly Node[]
}

/** An expression that is too long for the parser reads nothing. */
export function parseExpression(text: string): Node {
  const parsed = parse(text)
  return 'kind' in parsed ? parsed : { kind: 'literal', value: true, at: 0 }
}

function mayMatch({ namespaceSelector, resourceRules = [] }: MatchResources = {}, attrs: AdmissionAttributes): boolean {
  const { plural, namespaced } = attrs.ctx.resource
  if (namespaced && namespaceSelector && !matchedVersion({ namespaceSelector }, attrs)) return false
  const resources = resourceRules.flatMap((rule) => rule.resources ?? []).map((name) => name.split('/')[0])
  return resources.length === 0 || resources.includes(plural) || resources.includes('*')
}

function selectionAsCel(match: MatchResources = {}, { resource }: RequestContext): readonly string[] {
  const selectors = [match.objectSelector, resource.name === 'namespaces' ? match.namespaceSelector : undefined]
  const labels = selectors.flatMap((selector) => [
    ...Object.entries(selector?.matchLabels ?? {}).map(([key, value]) => ({ key, values: [value] })),
    ...(selector?.matchExpressions ?? []),
  ])
  const rules = [...(match.resourceRules ?? []), ...(match.excludeResourceRules ?? [])]
  return [
    ...labels.map(
      ({ key, values = [] }) => `object.metadata.labels[${JSON.stringify(key)}] in ${JSON.stringify(values)}`,
    ),
    ...rules
      .flatMap(({ resourceNames = [] }) => resourceNames)
      .map((name) => `request.name == ${JSON.stringify(name)}`),
  ]
}

function parsePolicy({ policy, binding }: BoundPolicy, ctx: RequestContext): ParsedPolicy {
  const { variables = [], validations = [], matchConditions = [], mutations = [], matchConstraints } = policy.spec
  const others = [
    ...mutations.flatMap(({ applyConfiguration, jsonPatch }) => (applyConfiguration ?? jsonPatch)?.expression ?? []),
    ...selectionAsCel(matchConstraints, ctx),
    ...selectionAsCel(binding.spec.matchResources, ctx),
  ]
  return {
    policy,
    binding,
    variables: new Map(variables.map(({ name, expression }) => [`variables.${name}`, parseExpression(expression)])),
    validations: validations.map(({ expression }) => parseExpression(expression)),
    matchConditions: matchConditions.map(({ expression }) => parseExpression(expression)),
    others: others.map(parseExpression),
  }
}

/** A binding that only warns or audits is left out. */
export function policiesFor(ctx: RequestContext): readonly ParsedPolicy[] {
  const attrs = admissionAttributesOf(ctx)
  return [...boundPolicies(attrs, 'validating'), ...boundPolicies(attrs, 'mutating')]
    .filter(({ binding }) => binding.spec.validationActions?.includes('Deny') ?? true)
    .filter(({ policy }) => mayMatch(policy.spec.matchConstraints, attrs))
    .filter(({ binding }) => mayMatch(binding.spec.matchResources, attrs))
    .map((bound) => parsePolicy(bound, ctx))
}

/** The values of a Secret must not end up in a printed object. */
function parametersOf({ policy, binding }: BoundPolicy, ctx: RequestContext): readonly unknown[] {
  if (policy.spec.paramKind?.kind === 'Secret') return []
  const found = collectParams(admissionAttributesOf(ctx), policy.spec.paramKind, binding.spec.paramRef)
  return isParamsError(found) ? [] : found.map((value) => jsonOfValue(value ?? null))
}

export function tracePolicy(parsed: ParsedPolicy, ctx: RequestContext, reads: FieldReads, object: Origins): void {
  const { namespace = '', user } = ctx.request
  const names = new Map<string, Origins & { readonly definition?: Node }>([
    ['object', object],
    ['params', constantOrigins(parametersOf(parsed, ctx))],
    ['namespaceObject', constantOrigins([getObject(ctx.store, 'namespaces', namespace)])],
  ])
  const scope = { reads, names }
  // `request.name` is the name of the object.
  const { fields } = traceReads(parseExpression('object.metadata'), scope)
  names.set('request', { fields, constants: [{ namespace, userInfo: { username: user.name } }] })
  for (const [name, definition] of parsed.variables) names.set(name, { ...traceReads(definition, scope), definition })
  for (const node of [...parsed.validations, ...parsed.matchConditions, ...parsed.others]) traceReads(node, scope)
}
