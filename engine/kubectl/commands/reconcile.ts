/**
 * `kubectl auth reconcile`: adds missing rules and subjects to RBAC roles and bindings, keeps extra ones by default,
 * and creates missing namespaces.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/auth/reconcile.go,
 * component-helpers/auth/rbac/{reconciliation,validation}
 * Left out: the panic in v1.36.3 when the server rejects one of several objects. The error is printed instead.
 */
import { goValue } from '../../std/go-value.ts'
import { sameTree, type Tree, type TreeMap, withoutKey } from '../../std/tree.ts'
import type { Command, Ending, Invocation } from '../command.ts'
import { listAt, mapAt, textAt } from '../describe/text.ts'
import { DRY_RUN_FLAG, dryRunOf, PRINT_FLAGS, printerFor } from '../printers/output.ts'
import { isNotFound, isRefusal, type Refusal, refuse, severalRefusals, withContext } from '../refusal.ts'
import { ACCEPT_TYPED, ask, complain, type Question, type Session } from '../session.ts'
import { FILENAME_FLAGS, filesOf, nameAt, planTargets } from '../targets.ts'
import { filenameProblem } from './apply.ts'

type Rule = Readonly<Record<(typeof RULE_FIELDS)[number], readonly string[]>>

const RULE_FIELDS = ['verbs', 'apiGroups', 'resources', 'resourceNames', 'nonResourceURLs'] as const

const ruleOf = (written: TreeMap): Rule =>
  Object.fromEntries(RULE_FIELDS.map((name) => [name, (written[name] ?? []) as readonly string[]])) as Rule

const each = (values: readonly string[]): readonly (readonly string[])[] =>
  values.length === 0 ? [[]] : values.map((one) => [one])

/** Splits a rule into rules with one verb and one resource or URL each. */
const partsOf = ({ verbs, apiGroups, resources, resourceNames, nonResourceURLs }: Rule): readonly Rule[] => [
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

const hasAll = (held: readonly string[], asked: readonly string[]): boolean =>
  held.includes('*') || asked.every((one) => held.includes(one))

const hasResource = (held: readonly string[], asked: string): boolean =>
  hasAll(held, [asked]) || (asked.includes('/') && held.includes(`*/${asked.split('/')[1]}`))

const hasUrl = (held: readonly string[], asked: string): boolean =>
  held.some((url) => url === asked || (url.endsWith('*') && asked.startsWith(url.slice(0, -1))))

const covers = (held: Rule, part: Rule): boolean =>
  hasAll(held.verbs, part.verbs) &&
  hasAll(held.apiGroups, part.apiGroups) &&
  part.resources.every((one) => hasResource(held.resources, one)) &&
  part.nonResourceURLs.every((one) => hasUrl(held.nonResourceURLs, one)) &&
  (held.resourceNames.length === 0 ||
    (part.resourceNames.length > 0 && part.resourceNames.every((name) => held.resourceNames.includes(name))))

const rulesIn = (role: TreeMap): readonly Rule[] => listAt(role, 'rules').map(ruleOf)

const uncovered = (held: readonly Rule[], asked: readonly Rule[]): readonly Rule[] =>
  asked.flatMap(partsOf).filter((part) => !held.some((rule) => covers(rule, part)))

const writtenRule = (rule: Rule): TreeMap =>
  Object.fromEntries(Object.entries(rule).filter(([, values]) => values.length > 0)) as TreeMap

const ruleText = (rule: Rule): string =>
  `{Verbs:${goValue(rule.verbs)} APIGroups:${goValue(rule.apiGroups)} Resources:${goValue(rule.resources)} ResourceNames:${goValue(rule.resourceNames)} NonResourceURLs:${goValue(rule.nonResourceURLs)}}`

interface Outcome {
  readonly does: 'none' | 'create' | 'update' | 'recreate'
  readonly object: TreeMap
  readonly isProtected: boolean
  /** The missing and the extra rules or subjects, formatted for the report. */
  readonly missing: readonly string[]
  readonly extra: readonly string[]
}

interface Wish {
  readonly expected: TreeMap
  readonly existing: TreeMap
  readonly removesExtra: boolean
}

/** Merges the manifest's labels and annotations. Existing values take precedence. */
function withMarks({ expected, existing }: Wish): TreeMap {
  const marks = (['labels', 'annotations'] as const).flatMap((name) => {
    const all = { ...mapAt(expected, 'metadata', name), ...mapAt(existing, 'metadata', name) }
    return Object.keys(all).length > 0 ? [[name, all] as const] : []
  })
  return { ...existing, metadata: { ...mapAt(existing, 'metadata'), ...Object.fromEntries(marks) } }
}

/** Appends the missing items to a list, or replaces the list when extras are to be removed. */
function joined(wish: Wish, field: string, missing: readonly Tree[], extra: readonly Tree[]): TreeMap {
  const { expected, existing, removesExtra } = wish
  const marked = withMarks(wish)
  if (missing.length === 0 && !(removesExtra && extra.length > 0)) return marked
  return { ...marked, [field]: removesExtra ? listAt(expected, field) : [...listAt(existing, field), ...missing] }
}

const SELECTORS = 'clusterRoleSelectors'

const lacking = (held: readonly TreeMap[], asked: readonly TreeMap[]): readonly TreeMap[] =>
  asked.filter((one) => !held.some((other) => sameTree(one, other)))

/** Merges the clusterRoleSelectors of an aggregated ClusterRole. */
function withGathering(role: TreeMap, { expected, existing, removesExtra }: Wish): TreeMap {
  const [asked, held] = [listAt(expected, 'aggregationRule', SELECTORS), listAt(existing, 'aggregationRule', SELECTORS)]
  if (!expected.aggregationRule) return existing.aggregationRule ? withoutKey(role, 'aggregationRule') : role
  const [missing, extra] = [lacking(held, asked), lacking(asked, held)]
  if (missing.length === 0 && !(removesExtra && extra.length > 0)) return role
  return { ...role, aggregationRule: { [SELECTORS]: removesExtra ? asked : [...held, ...missing] } }
}

const AUTOUPDATE = 'rbac.authorization.kubernetes.io/autoupdate'

function outcomeOf({ existing }: Wish, object: TreeMap, missing: readonly string[], extra: readonly string[]): Outcome {
  const isProtected = mapAt(existing, 'metadata', 'annotations')[AUTOUPDATE] === 'false'
  return { does: sameTree(object, existing) ? 'none' : 'update', object, isProtected, missing, extra }
}

function reconciledRole(wish: Wish): Outcome {
  const [asked, held] = [rulesIn(wish.expected), rulesIn(wish.existing)]
  const missing = uncovered(held, asked)
  const extra = wish.expected.aggregationRule && wish.existing.aggregationRule ? [] : uncovered(asked, held)
  const role = joined(wish, 'rules', missing.map(writtenRule), extra.map(writtenRule))
  return outcomeOf(wish, withGathering(role, wish), missing.map(ruleText), extra.map(ruleText))
}

const subjectText = (subject: TreeMap): string =>
  `{Kind:${textAt(subject, 'kind')} APIGroup:${textAt(subject, 'apiGroup')} Name:${textAt(subject, 'name')} Namespace:${textAt(subject, 'namespace')}}`

function reconciledBinding(wish: Wish): Outcome {
  const { expected, existing } = wish
  if (!sameTree(expected.roleRef, existing.roleRef)) return { ...outcomeOf(wish, expected, [], []), does: 'recreate' }
  const [asked, held] = [listAt(expected, 'subjects'), listAt(existing, 'subjects')]
  const [missing, extra] = [lacking(held, asked), lacking(asked, held)]
  return outcomeOf(wish, joined(wish, 'subjects', missing, extra), missing.map(subjectText), extra.map(subjectText))
}

const GROUP = 'rbac.authorization.k8s.io'

const PLURALS: Readonly<Record<string, string>> = {
  Role: 'roles',
  ClusterRole: 'clusterroles',
  RoleBinding: 'rolebindings',
  ClusterRoleBinding: 'clusterrolebindings',
}

const isBinding = (object: TreeMap): boolean => textAt(object, 'kind').endsWith('Binding')

const isOfCluster = (object: TreeMap): boolean => textAt(object, 'kind').startsWith('Cluster')

/** The namespace is not defaulted: if the manifest has none, neither does the path. */
function collectionOf(object: TreeMap): string {
  const namespace = isOfCluster(object) ? '' : textAt(object, 'metadata', 'namespace')
  return `/apis/${GROUP}/v1${namespace ? `/namespaces/${namespace}` : ''}/${PLURALS[textAt(object, 'kind')]}`
}

const send = (session: Session, method: Question['method'], path: string, body?: TreeMap): TreeMap | Refusal =>
  ask(session, { method, path, accept: ACCEPT_TYPED, ...(body && { contentType: 'application/json', body }) })

const isOneOf = (refusal: Refusal, ...reasons: readonly string[]): boolean =>
  refusal.by === 'server' && reasons.includes(refusal.status.reason ?? '')

/**
 * Creates the namespace if needed. Forbidden is ignored, because the user may still be allowed to write roles in it.
 */
function namespaceProblem(session: Session, object: TreeMap): Refusal | undefined {
  if (isOfCluster(object)) return undefined
  const name = textAt(object, 'metadata', 'namespace')
  if (!name) return refuse('resource name may not be empty')
  const found = send(session, 'GET', `/api/v1/namespaces/${name}`)
  if (!isRefusal(found)) return undefined
  if (!isOneOf(found, 'NotFound', 'Forbidden')) return found
  const body = { apiVersion: 'v1', kind: 'Namespace', metadata: { name }, spec: {}, status: {} }
  const made = send(session, 'POST', '/api/v1/namespaces', body)
  return isRefusal(made) && !isOneOf(made, 'AlreadyExists', 'Forbidden') ? made : undefined
}

const create = (session: Session, object: TreeMap): TreeMap | Refusal =>
  namespaceProblem(session, object) ?? send(session, 'POST', collectionOf(object), object)

function recreate(session: Session, object: TreeMap, existing: TreeMap): TreeMap | Refusal {
  const preconditions = { uid: textAt(existing, 'metadata', 'uid') }
  const body = { apiVersion: `${GROUP}/v1`, kind: 'DeleteOptions', preconditions }
  const deleted = send(session, 'DELETE', `${collectionOf(existing)}/${nameAt(existing)}`, body)
  return isRefusal(deleted) && !isNotFound(deleted) ? deleted : create(session, object)
}

function carriedOut(session: Session, { does, object }: Outcome, existing: TreeMap): TreeMap | Refusal {
  if (does === 'none') return object
  if (does === 'create') return create(session, object)
  if (does === 'recreate') return recreate(session, object, existing)
  return send(session, 'PUT', `${collectionOf(object)}/${nameAt(object)}`, object)
}

const REMOVING = { rules: 'remove-extra-permissions', subjects: 'remove-extra-subjects' } as const

const CAVEAT = `, but object opted out (${AUTOUPDATE}: false)`

const told = (head: string, items: readonly string[]): readonly string[] =>
  items.length > 0 ? [`${head}:`, ...items.map((item) => `\t${item}`)] : []

function report({ flags, session }: Invocation, { does, object, isProtected, missing, extra }: Outcome): void {
  if (does === 'none') return
  const what = isBinding(object) ? 'subjects' : 'rules'
  const lines = [
    `reconciliation required ${does}${isProtected ? CAVEAT : ''}`,
    ...told(`missing ${what} added`, missing),
    ...told(`extra ${what} removed`, flags.on(REMOVING[what]) ? extra : []),
  ]
  complain(session, lines.map((line) => `\t${line}\n`).join(''))
}

const created = (object: TreeMap): Outcome => ({
  does: 'create',
  object,
  isProtected: false,
  missing: isBinding(object) ? listAt(object, 'subjects').map(subjectText) : rulesIn(object).map(ruleText),
  extra: [],
})

type Print = (object: TreeMap) => Refusal | undefined

function reconcileOne(invocation: Invocation, expected: TreeMap, isDry: boolean, print: Print): Refusal | undefined {
  const { flags, session } = invocation
  const existing = send(session, 'GET', `${collectionOf(expected)}/${nameAt(expected)}`)
  if (isRefusal(existing) && !isNotFound(existing)) return existing
  const removesExtra = flags.on(REMOVING[isBinding(expected) ? 'subjects' : 'rules'])
  const outcome = isRefusal(existing)
    ? created(expected)
    : (isBinding(expected) ? reconciledBinding : reconciledRole)({ expected, existing, removesExtra })
  const object =
    isDry || outcome.isProtected
      ? outcome.object
      : carriedOut(session, outcome, isRefusal(existing) ? expected : existing)
  if (isRefusal(object)) return object
  const refusal = print(object)
  report(invocation, outcome)
  return refusal
}

function run(invocation: Invocation): Ending {
  const { args, flags, session } = invocation
  const problem = filenameProblem(invocation) ?? (args.length > 0 ? refuse('no arguments are allowed') : undefined)
  if (problem) return problem
  const dryRun = dryRunOf(session, flags)
  if (isRefusal(dryRun)) return withContext(dryRun, 'error accessing --dry-run flag for command reconcile: ')
  if (dryRun === 'server') return refuse('--dry-run=server for command reconcile is not supported yet')
  const isDry = dryRun === 'client'
  const plan = planTargets(session, { args: [], local: true, ...filesOf(flags) })
  if (isRefusal(plan)) return plan
  const printer = printerFor(session, flags, { operation: `reconciled${isDry ? ' (dry run)' : ''}` })
  if (isRefusal(printer)) return printer
  const { targets, refusals } = plan.is === 'targets' ? plan : { targets: [], refusals: [] }
  const found = targets
    .filter(({ resource }) => resource.group === GROUP)
    .flatMap(({ object }) => reconcileOne(invocation, object, isDry, printer.print) ?? [])
  return severalRefusals([...found, ...refusals])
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
    [REMOVING.rules]: { kind: 'bool', help: 'Remove permissions that are not in the manifest.' },
    [REMOVING.subjects]: { kind: 'bool', help: 'Remove subjects that are not in the manifest.' },
  },
  run,
}
