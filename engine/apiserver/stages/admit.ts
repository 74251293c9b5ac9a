/**
 * The mutating and validating admission stages, which run the plugins that handle a request.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/admission, pkg/kubeapiserver/options/plugins.go
 */

import { isStatus, type Status } from '../../api/status.ts'
import { remembered } from '../../std/remembered.ts'
import { restrictNode } from '../admission/node-restriction.ts'
import { type Admission, type AdmissionOperation, PLUGINS } from '../admission/plugins.ts'
import { change } from '../admission/policies/policies.ts'
import type { Exchange, Stage } from '../exchange.ts'
import type { Resource } from '../resources.ts'
import type { ApiServer, AtServer } from '../server.ts'

type Half = 'mutate' | 'validate'

function operationOf({ request, old }: Exchange): AdmissionOperation {
  if (request.verb === 'delete' || request.verb === 'deletecollection') return 'delete'
  return old ? 'update' : 'create'
}

const saying = (half: Half, plugins: readonly Admission[]): readonly Stage[] =>
  plugins.flatMap((plugin) => plugin[half] ?? [])

/** The plugin stages for a main resource, by operation. */
const aboutResource = remembered(({ name }: Resource) => {
  const about = (operation: AdmissionOperation) => {
    const concerned = PLUGINS.filter(
      ({ operations, resources, subresources }) =>
        (!subresources || subresources === 'any') &&
        operations.includes(operation) &&
        (!resources || resources.includes(name)),
    )
    return { mutate: saying('mutate', concerned), validate: saying('validate', concerned) }
  }
  return { create: about('create'), update: about('update'), delete: about('delete'), connect: about('connect') }
})

const LOOKING_DEEPER = PLUGINS.filter(({ subresources }) => subresources)

const aboutSubresource = (half: Half, operation: AdmissionOperation, { request, resource }: Exchange) =>
  saying(
    half,
    LOOKING_DEEPER.filter(
      ({ operations, resources, subresources }) =>
        (subresources === 'any' || subresources!.includes(request.subresource!)) &&
        operations.includes(operation) &&
        (!resources || resources.includes(resource.name)),
    ),
  )

function through(half: Half, exchange: Exchange, server: ApiServer, at: AtServer): Exchange | Status {
  const operation = operationOf(exchange)
  const stages = exchange.request.subresource
    ? aboutSubresource(half, operation, exchange)
    : aboutResource(exchange.resource)[operation][half]
  let admitted = exchange
  for (const say of stages) {
    const result = say(admitted, server, at)
    if (isStatus(result)) return result
    admitted = result
  }
  return admitted
}

/** Runs NodeRestriction for untrusted requests, then the built-in mutating plugins, then dynamic admission. */
export const admit: Stage = (exchange, server, at) => {
  const permitted = exchange.request.trusted ? exchange : restrictNode(exchange, server, at)
  const admitted = isStatus(permitted) ? permitted : through('mutate', permitted, server, at)
  if (!server.isGuarded || isStatus(admitted)) return admitted
  return change(admitted, (given) => through('mutate', given, server, at), at)
}

export const admitValidating: Stage = (exchange, server, at) => through('validate', exchange, server, at)
