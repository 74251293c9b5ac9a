/** Stages that load the stored object for a request. */
import type { KubeObject } from '../../api/object.ts'
import { pathSegment } from '../../api/path-segment.ts'
import { isStatus, type Status } from '../../api/status.ts'
import { getObject } from '../../etcd/store.ts'
import { goQuote } from '../../std/go-text.ts'
import type { Exchange, Stage } from '../exchange.ts'
import { asAnswered } from '../in-few-words.ts'
import { badRequest, notFound } from '../refusals.ts'
import { storedName } from '../resources.ts'

/** Rejects names that are not valid path segments. */
function unstorable({ request }: Exchange): Status | undefined {
  const [problem] = request.trusted || request.name === undefined ? [] : pathSegment(request.name)
  return problem === undefined ? undefined : badRequest(`Name parameter invalid: ${goQuote(request.name!)}: ${problem}`)
}

export const storedObject = ({ store, resource, key }: Exchange): KubeObject | undefined =>
  key === undefined ? undefined : getObject(store, storedName(resource.name), key)

export const lookUp: Stage = (exchange) => {
  if (exchange.key === undefined) return exchange
  const refusal = unstorable(exchange)
  if (refusal) return refusal
  const old = storedObject(exchange)
  return old ? { ...exchange, old: asAnswered(exchange, old) } : exchange
}

export const mustExist: Stage = (exchange) =>
  exchange.old ? exchange : notFound(exchange.resource, exchange.request.name ?? '')

export const find: Stage = (exchange, server, at) => {
  const found = lookUp(exchange, server, at)
  return isStatus(found) ? found : mustExist(found, server, at)
}

/** Only some kinds allow a PUT to create the object (AllowCreateOnUpdate). */
export const mayCreate: Stage = (exchange) =>
  exchange.old || exchange.resource.strategy.createsOnUpdate
    ? exchange
    : notFound(exchange.resource, exchange.request.name ?? '')
