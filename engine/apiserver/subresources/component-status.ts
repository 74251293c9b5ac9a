/**
 * The componentstatuses resource, which checks the health of the scheduler, controller manager and etcd on each read.
 *
 * Upstream: pkg/registry/core/componentstatus
 */
import type { Draft } from '../../api/object.ts'
import type { Exchange, Stage } from '../exchange.ts'
import { methodNotAllowed, notFound } from '../refusals.ts'
import type { AtServer } from '../server.ts'
import { authorize } from '../stages/authorize.ts'
import { understand } from '../stages/understand.ts'
import type { Door } from './door.ts'

const COMPONENTS = [
  { name: 'scheduler', program: 'kube-scheduler', port: 10259 },
  { name: 'controller-manager', program: 'kube-controller-manager', port: 10257 },
  { name: 'etcd-0', program: 'etcd', port: 2379 },
] as const

const answerOf = (port: number): string =>
  `Get "https://127.0.0.1:${port}/healthz": dial tcp 127.0.0.1:${port}: connect: connection refused`

const statusesSeen = ({ runs = () => true }: AtServer): readonly Draft[] =>
  COMPONENTS.map(({ name, program, port }) => {
    const condition = runs(program)
      ? { type: 'Healthy', status: 'True', message: 'ok' }
      : { type: 'Healthy', status: 'False', message: answerOf(port) }
    return { apiVersion: 'v1', kind: 'ComponentStatus', metadata: { name }, conditions: [condition] }
  })

const answer = (exchange: Exchange, body: unknown): Exchange => ({
  ...exchange,
  response: { code: 200, body: body as never },
})

const list: Stage = (exchange, _server, at) =>
  answer(exchange, { kind: 'ComponentStatusList', apiVersion: 'v1', metadata: {}, items: statusesSeen(at) })

const get: Stage = (exchange, _server, at) => {
  const { name } = exchange.request
  const found = statusesSeen(at)[COMPONENTS.findIndex((component) => component.name === name)]
  return found ? answer(exchange, found) : notFound({ group: '', plural: 'componentstatus' }, name ?? '')
}

export const componentStatus: Door = {
  resources: ['componentstatuses'],
  plans: { get: [authorize, understand, get], list: [authorize, understand, list], watch: [() => methodNotAllowed()] },
}
