/**
 * The componentstatuses resource, which checks the health of the scheduler, controller manager and etcd on each read.
 *
 * Upstream: pkg/registry/core/componentstatus
 */

import type { Draft } from '../../api/object.ts'
import type { VirtualObject } from '../request.ts'
import type { RequestContext, Stage } from '../request-context.ts'
import type { ServerContext } from '../server.ts'
import { authorize } from '../stages/authorize.ts'
import { rejectMalformed } from '../stages/reject-malformed.ts'
import { methodNotAllowed, notFound } from '../status-errors.ts'
import type { SubresourceHandler } from './handler.ts'

const COMPONENTS = [
  { name: 'scheduler', program: 'kube-scheduler', port: 10259 },
  { name: 'controller-manager', program: 'kube-controller-manager', port: 10257 },
  { name: 'etcd-0', program: 'etcd', port: 2379 },
] as const

const connectionErrorOf = (port: number): string =>
  `Get "https://127.0.0.1:${port}/healthz": dial tcp 127.0.0.1:${port}: connect: connection refused`

const currentStatuses = ({ isRunning = () => true }: ServerContext): readonly (VirtualObject & Draft)[] =>
  COMPONENTS.map(({ name, program, port }) => {
    const condition = isRunning(program)
      ? { type: 'Healthy', status: 'True', message: 'ok' }
      : { type: 'Healthy', status: 'False', message: connectionErrorOf(port) }
    return { apiVersion: 'v1', kind: 'ComponentStatus', metadata: { name }, conditions: [condition] }
  })

const respond = (ctx: RequestContext, body: VirtualObject & Draft): RequestContext => ({
  ...ctx,
  response: { code: 200, body },
})

const list: Stage = (ctx, _server, env) =>
  respond(ctx, { kind: 'ComponentStatusList', apiVersion: 'v1', metadata: {}, items: currentStatuses(env) })

const get: Stage = (ctx, _server, env) => {
  const { name } = ctx.request
  const found = currentStatuses(env)[COMPONENTS.findIndex((component) => component.name === name)]
  return found ? respond(ctx, found) : notFound({ group: '', plural: 'componentstatus' }, name ?? '')
}

export const componentStatus: SubresourceHandler = {
  resources: ['componentstatuses'],
  pipelines: {
    get: [authorize, rejectMalformed, get],
    list: [authorize, rejectMalformed, list],
    watch: [() => methodNotAllowed()],
  },
}
