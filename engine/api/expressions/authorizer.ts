/**
 * The CEL authorizer library: `authorizer.group('apps').resource('deployments').check('create').allowed()`. The API
 * server supplies the decision function.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/cel/library/authz.go
 */
import type { Table } from '../../lang/cel/functions.ts'
import type { Special, Value } from '../../lang/cel/values.ts'

/** The attributes collected so far. */
export interface Asked {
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

export type Decide = (asked: Asked) => Decision

interface Question {
  readonly asked: Asked
  readonly decide: Decide
}

const AUTHORIZER = 'kubernetes.authorization.Authorizer'
const PATH = 'kubernetes.authorization.PathCheck'
const GROUP = 'kubernetes.authorization.GroupCheck'
const RESOURCE = 'kubernetes.authorization.ResourceCheck'
const DECISION = 'kubernetes.authorization.Decision'

export const authorizerOf = (decide: Decide): Special => ({ type: AUTHORIZER, is: { asked: {}, decide } })

export const resourceCheckOf = (decide: Decide, asked: Asked): Special => ({ type: RESOURCE, is: { asked, decide } })

/** A builder method that sets one attribute. */
const adding =
  (type: string, name: keyof Asked) =>
  ({ is }: Special, value: Value): Special => {
    const { asked, decide } = is as Question
    return { type, is: { asked: { ...asked, [name]: value }, decide } }
  }

const check = ({ is }: Special, verb: string): Special => {
  const { asked, decide } = is as Question
  return { type: DECISION, is: decide({ ...asked, verb }) }
}

const decisionOf = ({ is }: Special): Decision => is as Decision

export const AUTHORIZER_TABLE: Table = {
  [`${AUTHORIZER}.path(string): ${PATH}`]: adding(PATH, 'path'),
  [`${AUTHORIZER}.group(string): ${GROUP}`]: adding(GROUP, 'group'),
  [`${AUTHORIZER}.serviceAccount(string, string): ${AUTHORIZER}`]: (one: Special, namespace: string, name: string) =>
    adding(AUTHORIZER, 'account')(one, { namespace, name } as never),
  [`${GROUP}.resource(string): ${RESOURCE}`]: adding(RESOURCE, 'resource'),
  [`${RESOURCE}.subresource(string): ${RESOURCE}`]: adding(RESOURCE, 'subresource'),
  [`${RESOURCE}.namespace(string): ${RESOURCE}`]: adding(RESOURCE, 'namespace'),
  [`${RESOURCE}.name(string): ${RESOURCE}`]: adding(RESOURCE, 'name'),
  [`${RESOURCE}.fieldSelector(string): ${RESOURCE}`]: adding(RESOURCE, 'fieldSelector'),
  [`${RESOURCE}.labelSelector(string): ${RESOURCE}`]: adding(RESOURCE, 'labelSelector'),
  [`${RESOURCE}.check(string): ${DECISION}`]: check,
  [`${PATH}.check(string): ${DECISION}`]: check,
  [`${DECISION}.allowed(): bool`]: (value: Special) => decisionOf(value).allowed,
  [`${DECISION}.reason(): string`]: (value: Special) => decisionOf(value).reason,
  [`${DECISION}.errored(): bool`]: () => false,
  [`${DECISION}.error(): string`]: () => '',
}
