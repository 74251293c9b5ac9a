/**
 * The CEL authorizer library: `authorizer.group('apps').resource('deployments').check('create').allowed()`. The API
 * server supplies the decision function.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/cel/library/authz.go
 */
import type { FunctionTable } from '../../lang/cel/functions.ts'
import type { TaggedValue } from '../../lang/cel/values.ts'

/** The attributes collected so far. */
export interface CheckAttributes {
  readonly path?: string
  readonly group?: string
  readonly resource?: string
  readonly subresource?: string
  readonly namespace?: string
  readonly name?: string
  readonly verb?: string
  readonly fieldSelector?: string
  readonly labelSelector?: string
  readonly account?: { readonly namespace: string; readonly name: string }
}

export interface Decision {
  readonly allowed: boolean
  readonly reason: string
}

export type Decide = (attributes: CheckAttributes) => Decision

interface PendingCheck {
  readonly attributes: CheckAttributes
  readonly decide: Decide
}

const AUTHORIZER = 'kubernetes.authorization.Authorizer'
const PATH = 'kubernetes.authorization.PathCheck'
const GROUP = 'kubernetes.authorization.GroupCheck'
const RESOURCE = 'kubernetes.authorization.ResourceCheck'
const DECISION = 'kubernetes.authorization.Decision'

export const authorizerOf = (decide: Decide): TaggedValue => ({ type: AUTHORIZER, value: { attributes: {}, decide } })

export const resourceCheckOf = (decide: Decide, attributes: CheckAttributes): TaggedValue => ({
  type: RESOURCE,
  value: { attributes, decide },
})

/** A builder method that sets one attribute. */
const setter =
  <Name extends keyof CheckAttributes>(type: string, name: Name) =>
  (receiver: TaggedValue, value: CheckAttributes[Name]): TaggedValue => {
    const { attributes, decide } = receiver.value as PendingCheck
    return { type, value: { attributes: { ...attributes, [name]: value }, decide } }
  }

const check = (receiver: TaggedValue, verb: string): TaggedValue => {
  const { attributes, decide } = receiver.value as PendingCheck
  return { type: DECISION, value: decide({ ...attributes, verb }) }
}

const decisionOf = (receiver: TaggedValue): Decision => receiver.value as Decision

export const AUTHORIZER_TABLE: FunctionTable = {
  [`${AUTHORIZER}.path(string): ${PATH}`]: setter(PATH, 'path'),
  [`${AUTHORIZER}.group(string): ${GROUP}`]: setter(GROUP, 'group'),
  [`${AUTHORIZER}.serviceAccount(string, string): ${AUTHORIZER}`]: (
    one: TaggedValue,
    namespace: string,
    name: string,
  ) => setter(AUTHORIZER, 'account')(one, { namespace, name }),
  [`${GROUP}.resource(string): ${RESOURCE}`]: setter(RESOURCE, 'resource'),
  [`${RESOURCE}.subresource(string): ${RESOURCE}`]: setter(RESOURCE, 'subresource'),
  [`${RESOURCE}.namespace(string): ${RESOURCE}`]: setter(RESOURCE, 'namespace'),
  [`${RESOURCE}.name(string): ${RESOURCE}`]: setter(RESOURCE, 'name'),
  [`${RESOURCE}.fieldSelector(string): ${RESOURCE}`]: setter(RESOURCE, 'fieldSelector'),
  [`${RESOURCE}.labelSelector(string): ${RESOURCE}`]: setter(RESOURCE, 'labelSelector'),
  [`${RESOURCE}.check(string): ${DECISION}`]: check,
  [`${PATH}.check(string): ${DECISION}`]: check,
  [`${DECISION}.allowed(): bool`]: (value: TaggedValue) => decisionOf(value).allowed,
  [`${DECISION}.reason(): string`]: (value: TaggedValue) => decisionOf(value).reason,
  [`${DECISION}.errored(): bool`]: () => false,
  [`${DECISION}.error(): string`]: () => '',
}
