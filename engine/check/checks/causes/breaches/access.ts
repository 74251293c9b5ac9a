/**
 * Describes a violation that is about access, and finds its cause. There are two kinds.
 *
 * `accessBreach` is for a permission. For example, the ServiceAccount `ci` may read Secrets and should not, and the cause is the rule of
 * the Role that grants that. `refusalBreach` is for a step with `refused` whose request was not refused as expected. For example, a
 * privileged Pod is admitted, and the cause is that its namespace only warns about such Pods.
 */

import type { KubeObject } from '../../../../api/object.ts'
import type { FieldPath } from '../../../../api/pod-template.ts'
import { POD_SECURITY_ENFORCE_LABEL } from '../../../../api/well-known-names.ts'
import { groupsOf, SERVICE_ACCOUNT } from '../../../../apiserver/implicit-groups.ts'
import { policyOf } from '../../../../cluster/rbac-policy.ts'
import { storeOf, type World } from '../../../../cluster/world.ts'
import { type AccessQuery, attributesOf, isAuthorized } from '../../../../conditions/functions/access.ts'
import { grantedVariantsOf } from '../../../../conditions/functions/banned-access.ts'
import type { Edit } from '../../../../diagnosis/model/edit.ts'
import { code, fullCode, named } from '../../../../diagnosis/text/cause-text.ts'
import { getObject, listObjects } from '../../../../etcd/store.ts'
import { jsonListAt } from '../../../../std/json-value.ts'
import type { UnrefusedRequest } from '../../explain/explanation.ts'
import { fieldOf, type ObjectField, setTo } from '../words/causes.ts'
import { type DetectedCause, detected } from '../words/detected-cause.ts'
import { causeOfChain, lastingChains } from '../words/diagnosed.ts'
import type { Breach } from '../words/model.ts'
import { say, settingText, subjectAt, zh } from '../words/sentences.ts'
import { grantCause, withUnnamedRule } from './grants.ts'

/**
 * Describes a permission that is granted and should not be (`isGranted`), or one that is needed and missing.
 * @param allowedNames The names of the objects on which an allow list permits this request.
 */
export function accessBreach(
  world: World,
  query: AccessQuery,
  isGranted: boolean,
  allowedNames: readonly string[] = [],
): Breach {
  // A ban is also broken by a narrower permission, such as one for a single name. That request is then the one to describe.
  const [variant] = isGranted && !isAuthorized(world, query) ? grantedVariantsOf(world, query) : []
  const attributes = attributesOf(policyOf(world), variant?.access ?? query)
  const { user, verb, group, subresource, namespace, name, path } = attributes
  const resource = path ?? [attributes.resource, subresource].filter(Boolean).join('/')
  const who = named(query.subject)
  const action = code([verb, resource, name].filter(Boolean).join(' '))
  const where = namespace
    ? say(`in the namespace ${code(namespace)}`, `在命名空间${code(namespace)}中`)
    : say('across the cluster', '在整个集群中')
  const about = {
    type: 'rule',
    objects: [],
    subjects: [subjectAt({ ...query.subject, namespace: query.subject.namespace ?? 'default' })],
  } as const
  if (isGranted) {
    const sentence = say(
      `${who} is allowed to ${action} ${where.en}, and should not be.`,
      `${who}可以${zh(where)}执行${action}，而这本应被禁止。`,
    )
    const cause = grantCause(world, attributes, query.subject, query.verb)
    const isAboutNames = Boolean(query.name) || allowedNames.length > 0
    return {
      ...about,
      sentence,
      cause: cause && isAboutNames ? withUnnamedRule(world, attributes, cause, allowedNames) : cause,
    }
  }
  const request = { user: user.name, userGroups: user.groups, verb, group, resource, namespace, name }
  const [chain] = lastingChains(world, { type: 'access', request })
  const sentence = say(
    `${who} is not allowed to ${action} ${where.en}, and needs to be.`,
    `${who}需要${zh(where)}执行${action}，但没有权限。`,
  )
  return {
    ...about,
    sentence,
    cause: chain && causeOfChain(world, chain),
  }
}

/** For a request that was made as another user, as with `kubectl --as`, blames the RBAC rule that allows it for that user. */
function impersonationCause(
  world: World,
  { impersonated, verb, group, resource: full, namespace, name }: UnrefusedRequest,
): DetectedCause | undefined {
  const account = SERVICE_ACCOUNT.exec(impersonated)?.[2]
  const groups = groupsOf({ name: impersonated, groups: [] })
  const [resource = '', subresource = ''] = full.split('/')
  const attributes = { user: { name: impersonated, groups }, verb, group, resource, subresource, namespace, name }
  return grantCause(world, attributes, { kind: account ? 'ServiceAccount' : 'User', name: account ?? impersonated })
}

const POLICY_BINDINGS = 'validatingadmissionpolicybindings.admissionregistration.k8s.io'

/** An object that can make the API server refuse a request, such as a ResourceQuota, with the field that decides. */
interface Guard extends ObjectField {
  readonly setting: string | undefined
  /** The edit that makes a guard refuse requests if it only warns about them. */
  readonly edit?: Edit | undefined
}

/**
 * Returns the Pod Security labels of a namespace as one guard. Its edit enforces the level of the `warn` or `audit` label, or else
 * `restricted`.
 */
function podSecurityGuards(namespace: KubeObject | undefined): readonly Guard[] {
  // The pattern matches the labels that end in `/enforce`, `/warn` and `/audit`, and not those that end in `-version`.
  const levels = Object.entries(namespace?.metadata.labels ?? {}).filter(([key]) => /^pod-security\..*\/\w+$/.test(key))
  if (!namespace || levels.length === 0) return []
  const blamed = fieldOf(namespace, 'metadata', 'labels', POD_SECURITY_ENFORCE_LABEL)
  const [, warned = 'restricted'] = levels.find(([key]) => key !== POD_SECURITY_ENFORCE_LABEL) ?? []
  return [{ ...blamed, setting: levels.map((label) => label.join(': ')).join(', '), edit: setTo(blamed, warned) }]
}

/**
 * Returns at most three objects that could have refused the request. For an eviction or a request about a node, as in a drain, those are
 * the PodDisruptionBudgets.
 */
function guardsOf(world: World, { resource, namespace }: UnrefusedRequest): readonly Guard[] {
  const store = storeOf(world)
  const withField = (objects: readonly KubeObject[], ...field: FieldPath): readonly Guard[] =>
    objects.map((object) => ({ ...fieldOf(object, ...field), setting: settingText(world, object, field) }))
  if (resource === 'pods/eviction' || resource === 'nodes')
    return withField(listObjects(store, 'poddisruptionbudgets.policy'), 'status', 'disruptionsAllowed')
  const policies = listObjects(store, 'validatingadmissionpolicies.admissionregistration.k8s.io')
  const bindings = listObjects(store, POLICY_BINDINGS)
  const lenient = bindings.filter((binding) => !jsonListAt(binding, 'spec', 'validationActions').includes('Deny'))
  return [
    ...podSecurityGuards(getObject(store, 'namespaces', namespace)),
    ...(lenient.length > 0
      ? withField(lenient, 'spec', 'validationActions').map((guard) => ({ ...guard, edit: setTo(guard, ['Deny']) }))
      : withField(policies, 'spec', 'validations', 0, 'expression')),
    ...withField(listObjects(store, 'resourcequotas', namespace), 'spec', 'hard'),
    ...withField(listObjects(store, 'limitranges', namespace), 'spec', 'limits', 0, 'max'),
  ].slice(0, 3)
}

function admissionCause(world: World, request: UnrefusedRequest): DetectedCause {
  const found = guardsOf(world, request)
  const [first] = found
  if (!first) return detected({ type: 'request-not-guarded' })
  const guards = found.map(({ object, setting }) => ({ object, setting }))
  return {
    ...detected({ type: 'lenient-guards', guards }, { object: first.object, field: first.field }),
    edits: found.flatMap(({ edit }) => (edit ? [[edit]] : [])),
    subjects: found.map(({ object, setting }) => subjectAt(object, setting)),
  }
}

/**
 * Describes a step that should have been refused with the text `expected`. If its request is not known, there is no cause. Otherwise the
 * API server has refused the request for another reason, or has accepted it.
 */
export function refusalBreach(world: World, expected: string, request: UnrefusedRequest | undefined): Breach {
  const about = { type: 'rule', objects: [], subjects: [] } as const
  if (!request)
    return {
      ...about,
      sentence: say('The command succeeds, but it should have been refused.', '命令成功了，但它本应被拒绝。'),
    }
  const action = code(`${request.verb} ${request.resource} ${request.name}`.trim())
  if (request.error)
    return {
      ...about,
      sentence: say(
        `The API server refuses the request to ${action}, but not with ${fullCode(expected)}.`,
        `API服务器拒绝了${action}请求，但理由不是${fullCode(expected)}。`,
      ),
      cause: detected({ type: 'refused-for-other-reason', error: request.error }),
    }
  return {
    ...about,
    sentence: say(
      `The API server accepts the request to ${action}. It should have refused it with ${fullCode(expected)}.`,
      `API服务器接受了${action}请求，而它本应以${fullCode(expected)}为由拒绝。`,
    ),
    cause: (request.impersonated && impersonationCause(world, request)) || admissionCause(world, request),
  }
}
