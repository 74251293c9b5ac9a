/**
 * `kubectl auth reconcile`: adds missing rules and subjects to RBAC roles and bindings, keeps extra ones by default,
 * and creates missing namespaces.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/auth/reconcile.go,
 * component-helpers/auth/rbac/{reconciliation,validation}
 * Left out: the panic in v1.36.3 when the server rejects one of several objects. The error is printed instead.
 */

import { RBAC_AUTOUPDATE_ANNOTATION } from '../../api/well-known-names.ts'
import { goValue } from '../../std/go-value.ts'
import { type JsonObject, type JsonValue, jsonEquals, withoutKey } from '../../std/json-value.ts'
import { getOwn } from '../../std/own.ts'
import type { Command, CommandResult, Invocation } from '../command.ts'
import { combineErrors, isKubectlError, isNotFound, type KubectlError, kubectlError, withContext } from '../errors.ts'
import { listAt, mapAt, textAt } from '../object-fields.ts'
import { DRY_RUN_FLAG, dryRunOf, PRINT_FLAGS, printerFor } from '../printers/output.ts'
import { FILENAME_FLAGS, filenameOptionsOf, nameAt, planTargets } from '../resource-builder.ts'
import { ACCEPT_TYPED, type RestRequest, requestObject, type Session, writeStderr } from '../session.ts'
import { validateFilenameFlags } from './apply.ts'

type Rule = Readonly<Record<(typeof RULE_FIELDS)[number], readonly string[]>>

const RULE_FIELDS = ['verbs', 'apiGroups', 'resources', 'resourceNames', 'nonResourceURLs'] as const

const ruleOf = (json: JsonObject): Rule =>
  Object.fromEntries(RULE_FIELDS.map((name) => [name, (json[name] ?? []) as readonly string[]])) as Rule

const each = (values: readonly string[]): readonly (readonly string[])[] =>
  values.length === 0 ? [[]] : values.map((item) => [item])

/** Splits a rule into rules with one verb and one resource or URL each. */
const breakdownRule = ({ verbs, apiGroups, resources, resourceNames, nonResourceURLs }: Rule): readonly Rule[] => [
  ...apiGroups.flatMap((group) =>
    resources.flatMap((resource) =>
      verbs.flatMap((verb) =>
        each(resourceNames).map((names) => ({
          verbs: [verb],
          apiGroups: [group],
          resources: [resource],
          resourceNames: names,
          nonResourceURLs: [],
        })),
      ),
    ),
  ),
  ...nonResourceURLs.flatMap((url) =>
    verbs.map((verb) => ({ verbs: [verb], apiGroups: [], resources: [], resourceNames: [], nonResourceURLs: [url] })),
  ),
]

const hasAll = (granted: readonly string[], requested: readonly string[]): boolean =>
  granted.includes('*') || requested.every((item) => granted.includes(item))

const hasResource = (granted: readonly string[], requested: string): boolean =>
  hasAll(granted, [requested]) || (requested.includes('/') && granted.includes(`*/${requested.split('/')[1]}`))

const hasUrl = (granted: readonly string[], requested: string): boolean =>
  granted.some((url) => url === requested || (url.endsWith('*') && requested.startsWith(url.slice(0, -1))))

const covers = (granted: Rule, subrule: Rule): boolean =>
  hasAll(granted.verbs, subrule.verbs) &&
  hasAll(granted.apiGroups, subrule.apiGroups) &&
  subrule.resources.every((item) => hasResource(granted.resources, item)) &&
  subrule.nonResourceURLs.every((item) => hasUrl(granted.nonResourceURLs, item)) &&
  (granted.resourceNames.length === 0 ||
    (subrule.resourceNames.length > 0 && subrule.resourceNames.every((name) => granted.resourceNames.includes(name))))

const rulesIn = (role: JsonObject): readonly Rule[] => listAt(role, 'rules').map(ruleOf)

const uncovered = (granted: readonly Rule[], requested: readonly Rule[]): readonly Rule[] =>
  requested.flatMap(breakdownRule).filter((subrule) => !granted.some((rule) => covers(rule, subrule)))

const serializeRule = (rule: Rule): JsonObject =>
  Object.fromEntries(Object.entries(rule).filter(([, values]) => values.length > 0)) as JsonObject

const ruleText = (rule: Rule): string =>
  `{Verbs:${goValue(rule.verbs)} APIGroups:${goValue(rule.apiGroups)} Resources:${goValue(rule.resources)} ResourceNames:${goValue(rule.resourceNames)} NonResourceURLs:${goValue(rule.nonResourceURLs)}}`

interface ReconcileResult {
  readonly operation: 'none' | 'create' | 'update' | 'recreate'
  readonly object: JsonObject
  readonly isProtected: boolean
  /** The missing and the extra rules or subjects, formatted for the report. */
  readonly missing: readonly string[]
  readonly extra: readonly string[]
}

interface ReconcileOptions {
  readonly expected: JsonObject
  readonly existing: JsonObject
  readonly removesExtra: boolean
}

/** Merges the manifest's labels and annotations. Existing values take precedence. */
function mergeMetadata({ expected, existing }: ReconcileOptions): JsonObject {
  const merged = (['labels', 'annotations'] as const).flatMap((name) => {
    const all = { ...mapAt(expected, 'metadata', name), ...mapAt(existing, 'metadata', name) }
    return Object.keys(all).length > 0 ? [[name, all] as const] : []
  })
  return { ...existing, metadata: { ...mapAt(existing, 'metadata'), ...Object.fromEntries(merged) } }
}

/** Appends the missing items to a list, or replaces the list when extras are to be removed. */
function mergeList(
  options: ReconcileOptions,
  field: string,
  missing: readonly JsonValue[],
  extra: readonly JsonValue[],
): JsonObject {
  const { expected, existing, removesExtra } = options
  const withMetadata = mergeMetadata(options)
  if (missing.length === 0 && !(removesExtra && extra.length > 0)) return withMetadata
  return { ...withMetadata, [field]: removesExtra ? listAt(expected, field) : [...listAt(existing, field), ...missing] }
}

const SELECTORS = 'clusterRoleSelectors'

const missingFrom = (granted: readonly JsonObject[], requested: readonly JsonObject[]): readonly JsonObject[] =>
  requested.filter((item) => !granted.some((other) => jsonEquals(item, other)))

/** Merges the clusterRoleSelectors of an aggregated ClusterRole. */
function mergeAggregationRule(role: JsonObject, { expected, existing, removesExtra }: ReconcileOptions): JsonObject {
  const requested = listAt(expected, 'aggregationRule', SELECTORS)
  const granted = listAt(existing, 'aggregationRule', SELECTORS)
  if (!expected.aggregationRule) return existing.aggregationRule ? withoutKey(role, 'aggregationRule') : role
  const missing = missingFrom(granted, requested)
  const extra = missingFrom(requested, granted)
  if (missing.length === 0 && !(removesExtra && extra.length > 0)) return role
  return { ...role, aggregationRule: { [SELECTORS]: removesExtra ? requested : [...granted, ...missing] } }
}

function buildResult(
  { existing }: ReconcileOptions,
  object: JsonObject,
  missing: readonly string[],
  extra: readonly string[],
): ReconcileResult {
  const isProtected = mapAt(existing, 'metadata', 'annotations')[RBAC_AUTOUPDATE_ANNOTATION] === 'false'
  return { operation: jsonEquals(object, existing) ? 'none' : 'update', object, isProtected, missing, extra }
}

function computeReconciledRole(options: ReconcileOptions): ReconcileResult {
  const requested = rulesIn(options.expected)
  const granted = rulesIn(options.existing)
  const missing = uncovered(granted, requested)
  const extra =
    options.expected.aggregationRule && options.existing.aggregationRule ? [] : uncovered(requested, granted)
  const role = mergeList(options, 'rules', missing.map(serializeRule), extra.map(serializeRule))
  return buildResult(options, mergeAggregationRule(role, options), missing.map(ruleText), extra.map(ruleText))
}

const subjectText = (subject: JsonObject): string =>
  `{Kind:${textAt(subject, 'kind')} APIGroup:${textAt(subject, 'apiGroup')} Name:${textAt(subject, 'name')} Namespace:${textAt(subject, 'namespace')}}`

function computeReconciledBinding(options: ReconcileOptions): ReconcileResult {
  const { expected, existing } = options
  if (!jsonEquals(expected.roleRef, existing.roleRef))
    return { ...buildResult(options, expected, [], []), operation: 'recreate' }
  const requested = listAt(expected, 'subjects')
  const granted = listAt(existing, 'subjects')
  const missing = missingFrom(granted, requested)
  const extra = missingFrom(requested, granted)
  return buildResult(
    options,
    mergeList(options, 'subjects', missing, extra),
    missing.map(subjectText),
    extra.map(subjectText),
  )
}

const GROUP = 'rbac.authorization.k8s.io'

const PLURALS: Readonly<Record<string, string>> = {
  Role: 'roles',
  ClusterRole: 'clusterroles',
  RoleBinding: 'rolebindings',
  ClusterRoleBinding: 'clusterrolebindings',
}

const isBinding = (object: JsonObject): boolean => textAt(object, 'kind').endsWith('Binding')

const isClusterScoped = (object: JsonObject): boolean => textAt(object, 'kind').startsWith('Cluster')

/** The namespace is not defaulted: if the manifest has none, neither does the path. */
function collectionOf(object: JsonObject): string {
  const namespace = isClusterScoped(object) ? '' : textAt(object, 'metadata', 'namespace')
  return `/apis/${GROUP}/v1${namespace ? `/namespaces/${namespace}` : ''}/${getOwn(PLURALS, textAt(object, 'kind'))}`
}

const send = (
  session: Session,
  method: RestRequest['method'],
  path: string,
  body?: JsonObject,
): JsonObject | KubectlError =>
  requestObject(session, { method, path, accept: ACCEPT_TYPED, ...(body && { contentType: 'application/json', body }) })

const hasReason = (error: KubectlError, ...reasons: readonly string[]): boolean =>
  error.origin === 'server' && reasons.includes(error.status.reason ?? '')

/**
 * Creates the namespace if needed. Forbidden is ignored, because the user may still be allowed to write roles in it.
 */
function ensureNamespace(session: Session, object: JsonObject): KubectlError | undefined {
  if (isClusterScoped(object)) return undefined
  const name = textAt(object, 'metadata', 'namespace')
  if (!name) return kubectlError('resource name may not be empty')
  const found = send(session, 'GET', `/api/v1/namespaces/${name}`)
  if (!isKubectlError(found)) return undefined
  if (!hasReason(found, 'NotFound', 'Forbidden')) return found
  const body = { apiVersion: 'v1', kind: 'Namespace', metadata: { name }, spec: {}, status: {} }
  const response = send(session, 'POST', '/api/v1/namespaces', body)
  return isKubectlError(response) && !hasReason(response, 'AlreadyExists', 'Forbidden') ? response : undefined
}

const create = (session: Session, object: JsonObject): JsonObject | KubectlError =>
  ensureNamespace(session, object) ?? send(session, 'POST', collectionOf(object), object)

function recreate(session: Session, object: JsonObject, existing: JsonObject): JsonObject | KubectlError {
  const preconditions = { uid: textAt(existing, 'metadata', 'uid') }
  const body = { apiVersion: `${GROUP}/v1`, kind: 'DeleteOptions', preconditions }
  const deleted = send(session, 'DELETE', `${collectionOf(existing)}/${nameAt(existing)}`, body)
  return isKubectlError(deleted) && !isNotFound(deleted) ? deleted : create(session, object)
}

function applyResult(
  session: Session,
  { operation, object }: ReconcileResult,
  existing: JsonObject,
): JsonObject | KubectlError {
  if (operation === 'none') return object
  if (operation === 'create') return create(session, object)
  if (operation === 'recreate') return recreate(session, object, existing)
  return send(session, 'PUT', `${collectionOf(object)}/${nameAt(object)}`, object)
}

const REMOVE_EXTRA_FLAGS = { rules: 'remove-extra-permissions', subjects: 'remove-extra-subjects' } as const

const CAVEAT = `, but object opted out (${RBAC_AUTOUPDATE_ANNOTATION}: false)`

const formatSection = (head: string, items: readonly string[]): readonly string[] =>
  items.length > 0 ? [`${head}:`, ...items.map((item) => `\t${item}`)] : []

function report(
  { flags, session }: Invocation,
  { operation, object, isProtected, missing, extra }: ReconcileResult,
): void {
  if (operation === 'none') return
  const noun = isBinding(object) ? 'subjects' : 'rules'
  const lines = [
    `reconciliation required ${operation}${isProtected ? CAVEAT : ''}`,
    ...formatSection(`missing ${noun} added`, missing),
    ...formatSection(`extra ${noun} removed`, flags.on(REMOVE_EXTRA_FLAGS[noun]) ? extra : []),
  ]
  writeStderr(session, lines.map((line) => `\t${line}\n`).join(''))
}

const resultForCreate = (object: JsonObject): ReconcileResult => ({
  operation: 'create',
  object,
  isProtected: false,
  missing: isBinding(object) ? listAt(object, 'subjects').map(subjectText) : rulesIn(object).map(ruleText),
  extra: [],
})

type Print = (object: JsonObject) => KubectlError | undefined

function reconcileOne(
  invocation: Invocation,
  expected: JsonObject,
  isDryRun: boolean,
  print: Print,
): KubectlError | undefined {
  const { flags, session } = invocation
  const existing = send(session, 'GET', `${collectionOf(expected)}/${nameAt(expected)}`)
  if (isKubectlError(existing) && !isNotFound(existing)) return existing
  const removesExtra = flags.on(REMOVE_EXTRA_FLAGS[isBinding(expected) ? 'subjects' : 'rules'])
  const outcome = isKubectlError(existing)
    ? resultForCreate(expected)
    : (isBinding(expected) ? computeReconciledBinding : computeReconciledRole)({ expected, existing, removesExtra })
  const object =
    isDryRun || outcome.isProtected
      ? outcome.object
      : applyResult(session, outcome, isKubectlError(existing) ? expected : existing)
  if (isKubectlError(object)) return object
  const error = print(object)
  report(invocation, outcome)
  return error
}

function run(invocation: Invocation): CommandResult {
  const { args, flags, session } = invocation
  const error =
    validateFilenameFlags(invocation) ?? (args.length > 0 ? kubectlError('no arguments are allowed') : undefined)
  if (error) return error
  const dryRun = dryRunOf(session, flags)
  if (isKubectlError(dryRun)) return withContext(dryRun, 'error accessing --dry-run flag for command reconcile: ')
  if (dryRun === 'server') return kubectlError('--dry-run=server for command reconcile is not supported yet')
  const isDryRun = dryRun === 'client'
  const plan = planTargets(session, { args: [], local: true, ...filenameOptionsOf(flags) })
  if (isKubectlError(plan)) return plan
  const printer = printerFor(session, flags, { operation: `reconciled${isDryRun ? ' (dry run)' : ''}` })
  if (isKubectlError(printer)) return printer
  const { targets, errors } = plan.kind === 'targets' ? plan : { targets: [], errors: [] }
  const found = targets
    .filter(({ resource }) => resource.group === GROUP)
    .flatMap(({ object }) => reconcileOne(invocation, object, isDryRun, printer.print) ?? [])
  return combineErrors([...found, ...errors])
}

export const reconcileCommand: Command = {
  name: 'reconcile',
  usage: '-f FILENAME',
  short: 'Reconciles rules for RBAC role, role binding, cluster role, and cluster role binding objects',
  examples: ['kubectl auth reconcile -f roles.yaml'],
  flags: {
    ...PRINT_FLAGS,
    ...DRY_RUN_FLAG,
    ...FILENAME_FLAGS('The files with roles and bindings.'),
    [REMOVE_EXTRA_FLAGS.rules]: { kind: 'bool', help: 'Remove permissions that are not in the manifest.' },
    [REMOVE_EXTRA_FLAGS.subjects]: { kind: 'bool', help: 'Remove subjects that are not in the manifest.' },
  },
  run,
}
