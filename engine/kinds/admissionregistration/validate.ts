/**
 * Validation of admission webhook configurations, admission policies and their bindings.
 *
 * Upstream: pkg/apis/admissionregistration/validation/validation.go
 */
import { conditionsOf, readPolicy } from '../../api/expressions/policy.ts'
import { pathSegment } from '../../api/path-segment.ts'
import type { Problem } from '../../api/problem.ts'
import type {
  AuditAnnotation,
  ExpressionWarning,
  MatchCondition,
  MatchResources,
  MutatingAdmissionPolicy,
  MutatingAdmissionPolicyBinding,
  MutatingWebhook,
  MutatingWebhookConfiguration,
  Mutation,
  NamedRuleWithOperations,
  ParamKind,
  ParamRef,
  RuleWithOperations,
  ValidatingAdmissionPolicy,
  ValidatingAdmissionPolicyBinding,
  ValidatingAdmissionPolicyStatus,
  ValidatingWebhook,
  ValidatingWebhookConfiguration,
  Validation,
  Variable,
} from '../../api/types.generated.ts'
import {
  all,
  at,
  type Check,
  child,
  each,
  FINE,
  fewItems,
  filled,
  first,
  itemsOf,
  like,
  must,
  need,
  oneOf,
} from '../../api/validate/check.ts'
import { conditions as observedConditions } from '../../api/validate/conditions.ts'
import { dns1035Label, dnsSubdomain, qualifiedName } from '../../api/validate/formats.ts'
import { internalForm } from '../../api/validate/internal-form.ts'
import { duplicate, forbidden, invalid, required } from '../../api/validate/problems.ts'
import { labelSelector } from '../../api/validate/selectors.ts'
import { reviewVersions, webhookClient } from '../../api/validate/webhook-clients.ts'
import { isProblem, parseJsonPath } from '../../lang/jsonpath/jsonpath.ts'
import { byteLength } from '../../std/byte-length.ts'

/** The wildcard `*` must be the only entry. */
const starAlone = (what: string): Check<readonly string[]> =>
  must((list) => list.length < 2 || !list.includes('*'), `if '*' is present, must not specify other ${what}`)

const notEmpty: Check<string> = (text, path) => (text === '' ? [required(path)] : FINE)

/** `pods/log` is redundant after `pods/*` or `*\/log`. */
const subresource = (list: readonly string[], index: number, path: string): readonly Problem[] => {
  const name = list[index]!
  if (!name.includes('/')) return notEmpty(name, path)
  const slash = name.indexOf('/')
  return [`${name.slice(0, slash)}/*`, `*${name.slice(slash)}`]
    .filter((other) => list.indexOf(other) >= 0 && list.indexOf(other) < index)
    .map((other) => invalid(path, name, `if '${other}' is present, must not specify ${name}`))
}

const resources: Check<readonly string[]> = (list, path) => {
  const whole = list.filter((name) => name !== '' && !name.includes('/'))
  const everything = "if '*/*' is present, must not specify other resources"
  const allWhole = "if '*' is present, must not specify other resources without subresources"
  return [
    ...list.flatMap((_name, index) => subresource(list, index, `${path}[${index}]`)),
    ...(list.length > 1 && list.includes('*/*') ? [invalid(path, list, everything)] : FINE),
    // Upstream checks only the last resource without a subresource.
    ...(whole.includes('*') && whole.at(-1) !== '*' ? [invalid(path, list, allWhole)] : FINE),
  ]
}

const rule = all<RuleWithOperations>(
  need('operations', all(starAlone('operations'), each(oneOf('*', 'CONNECT', 'CREATE', 'DELETE', 'UPDATE')))),
  need('apiGroups', starAlone('API groups')),
  need('apiVersions', all(starAlone('API versions'), each(notEmpty))),
  need('resources', resources),
  at('scope', oneOf('*', 'Cluster', 'Namespaced')),
)

const POLICIES = oneOf('Equivalent', 'Exact')
const FAILURES = oneOf('Fail', 'Ignore')

/** Names must be unique and valid path segments. */
const resourceNames: Check<readonly string[]> = (list, path) =>
  list.flatMap((name, index) => {
    const at = `${path}[${index}]`
    return [...like(pathSegment)(name, at), ...(list.indexOf(name) < index ? [duplicate(at, name)] : FINE)]
  })

const namedRule = all<NamedRuleWithOperations>(at('resourceNames', resourceNames), rule)

const matching = all<MatchResources>(
  at('matchPolicy', POLICIES),
  at('namespaceSelector', labelSelector),
  at('objectSelector', labelSelector),
  at('resourceRules', each(namedRule)),
  at('excludeResourceRules', each(namedRule)),
)

/** CEL compile errors, by field path. */
type Said = ReadonlyMap<string, Problem>

type Read = { readonly path: string; readonly problem: Problem | undefined }

const saidOf = (expressions: readonly Read[]): Said =>
  new Map(expressions.flatMap(({ path, problem }) => (problem ? [[path, problem]] : [])))

const readable =
  (said: Said): Check<string> =>
  (_text, path) =>
    said.has(path) ? [said.get(path)!] : FINE

const NOTHING: Said = new Map()

const MOST_CONDITIONS = 64

const conditions =
  (given?: Said): Check<readonly MatchCondition[]> =>
  (list, path) => {
    const said = given ?? (list.length > 0 ? saidOf(conditionsOf(list, path)) : NOTHING)
    const condition = all<MatchCondition>(need('expression', readable(said)), need('name', like(qualifiedName)))
    return [
      ...fewItems(MOST_CONDITIONS)(list, path),
      ...list.flatMap((one, index) => {
        const isAgain = one.name && list.findIndex(({ name }) => name === one.name) < index
        const at = `${path}[${index}]`
        return [...condition(one, at), ...(isAgain ? [duplicate(`${at}.name`, one.name)] : FINE)]
      }),
    ]
  }

const fullName: Check<string> = (name, path) => {
  const wrong = like(dnsSubdomain)(name, path)
  if (wrong.length > 0 || name.split('.').length > 2) return wrong
  return [invalid(path, name, 'should be a domain with at least three segments separated by dots')]
}

const TIMEOUT = 'the timeout value must be between 1 and 30 seconds'

type Webhook = ValidatingWebhook & Partial<MutatingWebhook>

const webhook = all<Webhook>(
  need('name', fullName),
  at('rules', each(rule)),
  at('failurePolicy', FAILURES),
  at('matchPolicy', POLICIES),
  ({ sideEffects }, path) =>
    sideEffects == null
      ? [required(child(path, 'sideEffects'), 'must specify one of None, NoneOnDryRun')]
      : oneOf('None', 'NoneOnDryRun')(sideEffects, child(path, 'sideEffects')),
  at(
    'timeoutSeconds',
    must((seconds) => seconds >= 1 && seconds <= 30, TIMEOUT),
  ),
  at('namespaceSelector', labelSelector),
  at('objectSelector', labelSelector),
  at('reinvocationPolicy', oneOf('IfNeeded', 'Never')),
  ({ clientConfig }, path) => webhookClient(clientConfig ?? {}, child(path, 'clientConfig')),
  at('matchConditions', conditions()),
  ({ admissionReviewVersions: list }, path) =>
    reviewVersions(list ?? [], child(path, 'admissionReviewVersions'), 'must specify one of v1, v1beta1'),
)

export const validateWebhooks = (
  configuration: ValidatingWebhookConfiguration | MutatingWebhookConfiguration,
): readonly Problem[] => {
  const list = itemsOf<Webhook>(configuration.webhooks)
  return list.flatMap((one, index) => {
    const isAgain = one.name && list.findIndex(({ name }) => name === one.name) < index
    const path = `webhooks[${index}]`
    return [...webhook(one, path), ...(isAgain ? [duplicate(`${path}.name`, one.name)] : FINE)]
  })
}

const kindName: Check<string> = (kind, path) => {
  const details = dns1035Label(kind.toLowerCase())
  const said = `may have mixed case, but should otherwise match: ${details.join(',')}`
  return details.length > 0 ? [invalid(path, kind, said)] : FINE
}

const groupVersion: Check<string> = (text, path) => {
  const parts = text.split('/')
  if (parts.length > 2) return [invalid(path, text, `unexpected GroupVersion string: ${text}`)]
  const [version, group = ''] = parts.toReversed() as [string, string?]
  const wrong = (part: string, details: readonly string[]) =>
    details.length > 0 ? [invalid(path, part, details.join(','))] : FINE
  return [
    ...(group ? wrong(group, dnsSubdomain(group)) : FINE),
    ...(version ? wrong(version, dns1035Label(version)) : [invalid(path, text, 'version must be specified')]),
  ]
}

const paramKind = all<ParamKind>(need('apiVersion', groupVersion), need('kind', kindName))

const RESERVED =
  /^(?:true|false|null|in|as|break|const|continue|else|for|function|if|import|let|loop|package|namespace|return|var|void|while)$/

const variable = (said: Said): Check<Variable> =>
  all<Variable>(
    need(
      'name',
      must((name) => /^[A-Za-z_]\w*$/.test(name) && !RESERVED.test(name), 'must be a valid CEL identifier'),
      'name is not specified',
    ),
    need('expression', readable(said), 'expression is not specified'),
  )

type PolicySpec = NonNullable<ValidatingAdmissionPolicy['spec'] | MutatingAdmissionPolicy['spec']>

const constraints =
  (more: Check<MatchResources>): Check<PolicySpec> =>
  ({ matchConstraints }, path) => {
    const at = child(path, 'matchConstraints')
    if (!matchConstraints) return [required(at)]
    const hasRules = itemsOf(matchConstraints.resourceRules).length > 0
    return [
      ...matching(matchConstraints, at),
      ...(hasRules ? FINE : [required(`${at}.resourceRules`)]),
      ...more(matchConstraints, at),
    ]
  }

/** `more` is an additional check of `matchConstraints`. */
const common = (said: Said, more: Check<MatchResources> = () => FINE): Check<PolicySpec> =>
  all<PolicySpec>(
    at('failurePolicy', FAILURES),
    at('paramKind', paramKind),
    constraints(more),
    at('matchConditions', conditions(said)),
    at('variables', each(variable(said))),
  )

/** Mutating policies cannot match DELETE. */
const changing: Check<MatchResources> = ({ resourceRules }, path) =>
  itemsOf(resourceRules).flatMap(({ operations }) =>
    itemsOf(operations).flatMap((operation) =>
      oneOf('*', 'CONNECT', 'CREATE', 'UPDATE')(operation, `${path}.resourceRules.operations`),
    ),
  )

const notBlank = must<string>((text) => text.trim() !== '', 'must be non-empty if specified')
const oneLine = must<string>((text) => !/[\r\n]/.test(text.trim()), 'must not contain line breaks')

const expression =
  (said: Said): Check<Validation> =>
  ({ expression: text = '' }, path) =>
    text.trim()
      ? readable(said)(text, child(path, 'expression'))
      : [required(child(path, 'expression'), 'expression is not specified')]

const validation = (said: Said): Check<Validation> =>
  all<Validation>(
    expression(said),
    filled('messageExpression', first(notBlank, readable(said))),
    filled('message', first(notBlank, oneLine)),
    at('reason', oneOf('Forbidden', 'Invalid', 'RequestEntityTooLarge')),
  )

const annotationValue =
  (said: Said): Check<string> =>
  (text, path) => {
    const written = text.trim()
    if (written === '') return [required(path, 'valueExpression is not specified')]
    return byteLength(written) > MOST_VALUE_BYTES
      ? [required(path, `must not exceed ${MOST_VALUE_BYTES} bytes in length`)]
      : readable(said)(text, path)
  }

/** The key is validated with the policy's name as its prefix. */
const annotation =
  (policy: string, said: Said): Check<AuditAnnotation> =>
  ({ key = '', valueExpression = '' }, path) => [
    ...(policy
      ? like(qualifiedName)(`${policy}/${key}`, child(path, 'key'))
      : [invalid(child(path, 'key'), key, 'requires metadata.name be non-empty')]),
    ...annotationValue(said)(valueExpression, child(path, 'valueExpression')),
  ]

const MOST_ANNOTATIONS = 20
const MOST_VALUE_BYTES = 5 * 1024

const fewAnnotations: Check<readonly AuditAnnotation[]> = (list, path) => {
  const shown = list.map((one) => internalForm('AuditAnnotation', one, 'admissionregistration.v1'))
  return list.length > MOST_ANNOTATIONS
    ? [invalid(path, shown, `must not have more than ${MOST_ANNOTATIONS} auditAnnotations`)]
    : FINE
}

const annotations =
  (policy: string, said: Said): Check<readonly AuditAnnotation[]> =>
  (list, path) => [
    ...fewAnnotations(list, path),
    ...list.flatMap((one, index) => {
      const isAgain = list.findIndex(({ key }) => key === one.key) < index
      const at = `${path}[${index}]`
      return [...annotation(policy, said)(one, at), ...(isAgain ? [duplicate(`${at}.key`, one.key)] : FINE)]
    }),
  ]

const NOTHING_SAID = 'validations or auditAnnotations must contain at least one item'

export function validateValidatingPolicy({ metadata, spec = {} }: ValidatingAdmissionPolicy): readonly Problem[] {
  const read = readPolicy(spec)
  const said = saidOf([
    ...read.conditions,
    ...read.variables,
    ...read.validations.flatMap((one) => [one, one.message]),
    ...read.annotations,
  ])
  const validations = itemsOf(spec.validations)
  const audited = itemsOf(spec.auditAnnotations)
  const saysNothing = validations.length + audited.length === 0
  return [
    ...common(said)(spec, 'spec'),
    ...(saysNothing
      ? [required('spec.validations', NOTHING_SAID), required('spec.auditAnnotations', NOTHING_SAID)]
      : FINE),
    ...each(validation(said))(validations, 'spec.validations'),
    ...annotations(metadata.name, said)(audited, 'spec.auditAnnotations'),
  ]
}

const fieldRef: Check<string> = (text, path) => {
  const read = parseJsonPath(`{${text.trim()}}`)
  return isProblem(read) ? [invalid(path, text.trim(), `invalid JSONPath: ${read.problem}`)] : FINE
}

const observed = all<ValidatingAdmissionPolicyStatus>(
  at(
    'typeChecking',
    at('expressionWarnings', each(all<ExpressionWarning>(need('warning'), need('fieldRef', fieldRef)))),
  ),
  at('conditions', observedConditions),
)

/** An update of the status subresource validates only the status. */
export const validateValidatingPolicyUpdate = (
  policy: ValidatingAdmissionPolicy,
  _old: ValidatingAdmissionPolicy,
  door: string,
): readonly Problem[] =>
  door === 'status' ? observed(policy.status ?? {}, 'status') : validateValidatingPolicy(policy)

const FORMS = { ApplyConfiguration: 'applyConfiguration', JSONPatch: 'jsonPatch' } as const

/** Requires the field that matches `patchType` and forbids the other. */
const change =
  (said: Said): Check<Mutation> =>
  (mutation, path) =>
    Object.entries(FORMS)
      .sort(([type]) => (type === mutation.patchType ? -1 : 1))
      .flatMap(([type, name]) => {
        const [at, given] = [child(path, name), mutation[name]]
        if (type !== mutation.patchType)
          return given
            ? [invalid(at, `{${name}}`, `must not be specified when patchType is ${mutation.patchType}`)]
            : FINE
        if (!given) return [required(at, `must be specified when patchType is ${type}`)]
        return need<typeof given, 'expression'>('expression', readable(said))(given, at)
      })

const mutation = (said: Said): Check<Mutation> =>
  first(need<Mutation, 'patchType'>('patchType', oneOf(...Object.keys(FORMS))), change(said))

export function validateMutatingPolicy({ spec = {} }: MutatingAdmissionPolicy): readonly Problem[] {
  const { conditions: asked, variables, mutations } = readPolicy(spec)
  const said = saidOf([...asked, ...variables, ...mutations])
  return [
    ...common(said, changing)(spec, 'spec'),
    ...need<typeof spec, 'mutations'>(
      'mutations',
      each(mutation(said)),
      'mutations must contain at least one item',
    )(spec, 'spec'),
    ...need<typeof spec, 'reinvocationPolicy'>('reinvocationPolicy', oneOf('IfNeeded', 'Never'))(spec, 'spec'),
  ]
}

const notBoth =
  (which: 'name' | 'selector'): Check<ParamRef> =>
  ({ name, selector }, path) =>
    name && selector ? [forbidden(child(path, which), 'name and selector are mutually exclusive')] : FINE

const paramRef: Check<ParamRef> = (ref, path) => [
  ...all<ParamRef>(
    filled('name', like(pathSegment)),
    notBoth('name'),
    at('selector', labelSelector),
    notBoth('selector'),
    () => (ref.name || ref.selector ? FINE : [required(path, 'one of name or selector must be specified')]),
    need('parameterNotFoundAction', oneOf('Deny', 'Allow')),
  )(ref, path),
]

type BindingSpec = NonNullable<MutatingAdmissionPolicyBinding['spec']>

const binding = all<BindingSpec>(
  need('policyName', like(dnsSubdomain)),
  at('paramRef', paramRef),
  at('matchResources', matching),
)

export const validateMutatingBinding = ({ spec = {} }: MutatingAdmissionPolicyBinding): readonly Problem[] =>
  all(binding, at<BindingSpec, 'matchResources'>('matchResources', changing))(spec, 'spec')

const actions: Check<readonly string[]> = (list, path) => [
  ...list.flatMap((action, index) => [
    ...oneOf('Audit', 'Deny', 'Warn')(action, `${path}[${index}]`),
    ...(list.indexOf(action) < index ? [duplicate(`${path}[${index}]`, action)] : FINE),
  ]),
  ...(list.includes('Deny') && list.includes('Warn')
    ? [
        invalid(
          path,
          list,
          'must not contain both Deny and Warn (repeating the same validation failure information in the API response and headers serves no purpose)',
        ),
      ]
    : FINE),
]

export function validateValidatingBinding({ spec }: ValidatingAdmissionPolicyBinding): readonly Problem[] {
  const given = spec ?? { policyName: '', validationActions: [] }
  const least = 'at least one validation action is required'
  return [
    ...binding(given, 'spec'),
    ...need<typeof given, 'validationActions'>('validationActions', actions, least)(given, 'spec'),
  ]
}
