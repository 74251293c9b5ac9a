/**
 * SubjectAccessReview, its Self and Local variants, and SelfSubjectRulesReview. They use the same authorizer as real
 * requests.
 *
 * Upstream: pkg/registry/authorization, pkg/apis/authorization/validation
 */
import type { Draft, KubeObject, ResourceName } from '../../api/object.ts'
import type { Problem } from '../../api/problem.ts'
import type { ResourceAttributes } from '../../api/types.generated.ts'
import { asWritten } from '../../api/validate/internal-form.ts'
import { invalid as invalidField } from '../../api/validate/problems.ts'
import type { Exchange, Stage } from '../exchange.ts'
import { missingRoles } from '../missing-roles.ts'
import { nodeOf } from '../node-authorizer.ts'
import { objectionTo } from '../permission.ts'
import { type Attributes, grantFor, grantsFor, MASTERS, type PolicyRule } from '../rbac.ts'
import { badRequest, invalid } from '../refusals.ts'
import type { User } from '../request.ts'
import { authorize } from '../stages/authorize.ts'
import { withoutSystemFields } from '../stages/place.ts'
import { understand } from '../stages/understand.ts'
import { passedOver, selectorProblems } from './asked-selectors.ts'
import type { Door } from './door.ts'
import { bodyOf, expecting, ownBody, readAs } from './read-body.ts'

const GROUP = 'authorization.k8s.io'

interface ReviewSpec {
  readonly resourceAttributes?: ResourceAttributes
  readonly nonResourceAttributes?: { readonly path?: string; readonly verb?: string }
  readonly user?: string
  readonly groups?: readonly string[]
  readonly uid?: string
  readonly extra?: User['extra']
}

interface Review {
  readonly metadata?: Draft & { readonly namespace?: string }
  readonly spec?: ReviewSpec
}

function attributesFrom(spec: ReviewSpec, user: User): Attributes {
  const {
    namespace = '',
    verb = '',
    group = '',
    resource = '',
    subresource = '',
    name = '',
  } = spec.resourceAttributes ?? {}
  const path = spec.nonResourceAttributes?.path
  const asked = { user, group, resource, subresource, namespace, name }
  if (spec.nonResourceAttributes) return { ...asked, verb: spec.nonResourceAttributes.verb ?? '', path: path ?? '' }
  return { ...asked, verb }
}

/** RBAC's reason for allowing the request. */
function reasonFor(exchange: Exchange, asked: Attributes): string {
  if (asked.user.groups.includes(MASTERS)) return ''
  const grant = grantFor(exchange.store, asked)
  if (!grant) return ''
  const { binding } = grant
  const subject = binding.subjects?.find(({ kind, name }) =>
    kind === 'Group' ? asked.user.groups.includes(name) : asked.user.name.endsWith(name),
  )
  const whole = binding.metadata.namespace
    ? `${binding.metadata.name}/${binding.metadata.namespace}`
    : binding.metadata.name
  const who = subject?.kind === 'ServiceAccount' ? `${subject.name}/${subject.namespace ?? ''}` : (subject?.name ?? '')
  return `RBAC: allowed by ${binding.kind} "${whole}" of ${binding.roleRef.kind} "${binding.roleRef.name}" to ${subject?.kind} "${who}"`
}

function answered(exchange: Exchange, kind: string, asked: Attributes): Exchange {
  const { metadata = {}, spec = {} } = bodyOf<Review>(exchange)
  const objection = objectionTo(exchange.store, asked)
  const allowed = objection === undefined
  const reason = allowed ? reasonFor(exchange, asked) : objection || missingRoles(exchange.store, asked)
  const evaluationError = passedOver(spec.resourceAttributes)
  const status = { allowed, ...(reason && { reason }), ...(evaluationError && { evaluationError }) }
  const body = { kind, apiVersion: `${GROUP}/v1`, metadata, spec, status }
  return { ...exchange, response: { code: 201, body: body as never } }
}

/** Uses the field names of upstream's internal type. */
const printed = ({ path = '', verb = '' }: NonNullable<ReviewSpec['nonResourceAttributes']>) => ({
  Path: path,
  Verb: verb,
})

function attributeProblems({ resourceAttributes, nonResourceAttributes }: ReviewSpec): readonly Problem[] {
  const which = 'exactly one of nonResourceAttributes or resourceAttributes must be specified'
  if (resourceAttributes && nonResourceAttributes)
    return [
      invalidField(
        'spec.nonResourceAttributes',
        printed(nonResourceAttributes),
        `cannot be specified in combination with resourceAttributes`,
      ),
    ]
  if (!resourceAttributes && !nonResourceAttributes) return [invalidField('spec.resourceAttributes', null, which)]
  return []
}

/** A review's metadata may contain only the namespace. */
function namelessProblems({ metadata = {} }: Review): readonly Problem[] {
  const { namespace: _place, managedFields: _owners, ...more } = metadata
  return Object.keys(more).length === 0
    ? []
    : [invalidField('metadata', asWritten('meta.v1.ObjectMeta', metadata), 'must be empty except for namespace')]
}

/** A LocalSubjectAccessReview must be about its own namespace. */
function localProblems(review: Review, namespace: string | undefined): readonly Problem[] {
  const { resourceAttributes, nonResourceAttributes: outside } = review.spec ?? {}
  const [asked, field] = [resourceAttributes?.namespace ?? '', 'spec.resourceAttributes.namespace']
  const isElsewhere = resourceAttributes !== undefined && asked !== namespace
  const internal = outside && printed(outside)
  return [
    ...namelessProblems(review),
    ...(isElsewhere ? [invalidField(field, asked, 'must match metadata.namespace')] : []),
    ...(internal ? [invalidField('spec.nonResourceAttributes', internal, 'disallowed on this kind of request')] : []),
  ]
}

const subjectProblems = ({ spec }: Review): readonly Problem[] =>
  spec?.user || (spec?.groups?.length ?? 0) > 0
    ? []
    : [invalidField('spec.user', '', 'at least one of user or group must be specified')]

const reviewing =
  (
    kind: string,
    whose: (exchange: Exchange, spec: ReviewSpec) => User,
    check: (review: Review, namespace: string | undefined) => readonly Problem[],
  ): Stage =>
  (exchange) => {
    const review = bodyOf<Review>(exchange)
    const { spec = {} } = review
    const problems = [
      ...attributeProblems(spec),
      ...(whose === another ? subjectProblems(review) : []),
      ...selectorProblems(spec.resourceAttributes),
      ...check(review, exchange.request.namespace),
    ]
    if (problems.length > 0) return invalid({ group: GROUP, kind: '' }, '', problems)
    return answered(exchange, kind, attributesFrom(spec, whose(exchange, spec)))
  }

const oneself = ({ request }: Exchange): User => request.user

const another = (_exchange: Exchange, { user = '', groups = [], uid, extra }: ReviewSpec): User => ({
  name: user,
  groups,
  ...(uid && { uid }),
  ...(extra && { extra }),
})

/** Defaults the review's namespace from the URL. */
const placed: Stage = (exchange) => {
  const { namespace } = exchange.request
  const review = withoutSystemFields({ metadata: {}, ...exchange.body } as KubeObject)
  const metadata = namespace ? { namespace, ...review.metadata } : review.metadata
  return { ...exchange, body: { ...review, metadata } }
}

const reviewDoor = (plural: string, kind: string, stage: Stage): Door => ({
  resources: [`${plural}.${GROUP}` as ResourceName],
  plans: {
    create: [
      authorize,
      understand,
      readAs(expecting(GROUP, 'v1', kind)),
      placed,
      ownBody(expecting(GROUP, 'v1', kind)),
      stage,
    ],
  },
})

const resourceRule = ({ verbs, apiGroups, resources, resourceNames }: PolicyRule): Draft => ({
  verbs,
  ...(apiGroups && { apiGroups }),
  ...(resources && { resources }),
  ...(resourceNames && { resourceNames }),
})

const rulesFor = ({ store, request }: Exchange, namespace: string): readonly PolicyRule[] =>
  grantsFor(store, request.user, namespace).flatMap(({ rules }) => rules)

/** The Node authorizer cannot list its rules. */
const UNTOLD = {
  incomplete: true,
  evaluationError: 'node authorizer does not support user rule resolution',
}

const reviewRules: Stage = (exchange) => {
  const { spec = {} } = bodyOf<{ spec?: { namespace?: string } }>(exchange)
  if (!spec.namespace) return badRequest('no namespace on request')
  const rules = rulesFor(exchange, spec.namespace)
  const resourceRules = rules.filter((rule) => rule.resources).map(resourceRule)
  const nonResourceRules = rules
    .filter((rule) => rule.nonResourceURLs)
    .map(({ verbs, nonResourceURLs }) => ({ verbs, nonResourceURLs }))
  const status = { resourceRules, nonResourceRules, incomplete: false, ...(nodeOf(exchange.request.user) && UNTOLD) }
  const body = { kind: 'SelfSubjectRulesReview', apiVersion: `${GROUP}/v1`, metadata: {}, spec: {}, status }
  return { ...exchange, response: { code: 201, body: body as never } }
}

const noProblems = (): readonly Problem[] => []

export const accessReviews: readonly Door[] = [
  reviewDoor(
    'selfsubjectaccessreviews',
    'SelfSubjectAccessReview',
    reviewing('SelfSubjectAccessReview', oneself, noProblems),
  ),
  reviewDoor('subjectaccessreviews', 'SubjectAccessReview', reviewing('SubjectAccessReview', another, noProblems)),
  reviewDoor(
    'localsubjectaccessreviews',
    'LocalSubjectAccessReview',
    reviewing('LocalSubjectAccessReview', another, localProblems),
  ),
  reviewDoor('selfsubjectrulesreviews', 'SelfSubjectRulesReview', reviewRules),
]
