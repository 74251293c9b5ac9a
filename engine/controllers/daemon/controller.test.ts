import { expect, test } from 'vitest'
import type { KubeObject } from '../../api/object.ts'
import { indexRules } from '../../apiserver/indexes.ts'
import type { Command } from '../../client/controller.ts'
import { viewOf } from '../../client/view.ts'
import { emptyStore, put, type Store } from '../../etcd/store.ts'
import { daemonSetController } from './controller.ts'

const KEY = 'demo/agent'
const at = { now: 0, draw: () => 0.5 }
const labels = { app: 'agent' }

const set = {
  apiVersion: 'apps/v1',
  kind: 'DaemonSet',
  metadata: { name: 'agent', namespace: 'demo', uid: 'set', generation: 1 },
  spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers: [] } } },
}

const write = (store: Store, resource: string, key: string, object: object): Store =>
  put(store, indexRules, resource, key, object as KubeObject)[0]

const sync = (store: Store, savedState?: unknown, observed = store): readonly Command[] =>
  daemonSetController.reconcile(viewOf(store, at, observed), KEY, savedState)

/** Applies the create requests of a plan to the store. */
const created = (store: Store, plan: readonly Command[]): Store =>
  plan.reduce((state, command, index) => {
    if (command.kind !== 'request' || command.request.verb !== 'create') return state
    const body = command.request.body as KubeObject
    const metadata = { ...body.metadata, name: body.metadata.name ?? `agent-${index}`, uid: `made-${index}` }
    return write(state, command.request.resource, `demo/${metadata.name}`, { ...body, metadata })
  }, store)

const requestsOf = (plan: readonly Command[]) =>
  plan.flatMap((command) => (command.kind === 'request' ? [command.request] : []))

test('only the status is updated until the informer has observed all created Pods', () => {
  const start = write(write(emptyStore(), 'nodes', 'node', { metadata: { name: 'node' } }), 'daemonsets.apps', KEY, set)
  const before = created(start, sync(start))
  const after = created(before, sync(before))
  const requests = requestsOf(sync(after, undefined, before))
  expect(requests).toMatchObject([{ subresource: 'status', body: { status: { currentNumberScheduled: 0 } } }])
  expect(requestsOf(sync(after))).toMatchObject([
    { subresource: 'status', body: { status: { currentNumberScheduled: 1 } } },
  ])
})
