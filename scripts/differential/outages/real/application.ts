/** Deploys one application on the real cluster, sends its requests, acts on it, and removes it. */

import { randomBytes } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Pod, Service } from '../../../../engine/api/types.generated.ts'
import { RESTARTED_AT_ANNOTATION } from '../../../../engine/api/well-known-names.ts'
import { type Millis, seconds } from '../../../../engine/std/time.ts'
import type { Connection } from '../../clusters/connection.ts'
import { signalContainer } from '../../clusters/processes.ts'
import { sendOrThrow } from '../../clusters/real-nodes.ts'
import { manifestsOf, PORT } from '../manifests.ts'
import { DISRUPTED_NODE, LEAD_TIME, type Outage, type OutageRun, observedTimeOf, timeoutOf } from '../outage.ts'
import type { Client } from './client.ts'
import { containerOf } from './host.ts'
import { sleepUntil, waitUntil } from './pacing.ts'
import { isPodReady, type PodWatch } from './pod-watch.ts'

/** The name under which the cluster's registry has the test server. */
export const SERVER_IMAGE = 'nginx:1.27'

/** What the applications share. */
export interface Testbed {
  readonly connection: Connection
  readonly namespace: string
  readonly nodes: readonly string[]
  readonly clientNodeAddress: string
  readonly watch: PodWatch
  readonly clients: { readonly internal: Client; readonly external: Client }
  readonly takeTurn: (pods: number) => Promise<void>
}

export interface Application {
  readonly testbed: Testbed
  readonly outage: Outage
  readonly name: string
  readonly address: string
}

const pathOf = ({ namespace }: Testbed, group: 'core' | 'apps' | 'policy', rest: string): string =>
  `${group === 'core' ? '/api' : `/apis/${group}`}/v1/namespaces/${namespace}/${rest}`

/** The time in which the EndpointSlice controller and kube-proxy follow a ready Pod, with a margin. */
const PROGRAMMING_TIME: Millis = seconds(3)

/** Returns once every Pod is available, listens and gets requests. */
export async function deploy(testbed: Testbed, outage: Outage): Promise<Application> {
  const { connection, nodes, watch } = testbed
  const { replicas, features } = outage
  const name = `web-${randomBytes(3).toString('hex')}`
  const { deployment, service, budget } = manifestsOf(outage, { name, image: SERVER_IMAGE, nodes })
  const create = (path: string, body: object) => sendOrThrow<Service>(connection, { method: 'POST', path, body })
  await testbed.takeTurn(replicas)
  const { spec } = await create(pathOf(testbed, 'core', 'services'), service)
  await create(pathOf(testbed, 'apps', 'deployments'), deployment)
  if (budget) await create(pathOf(testbed, 'policy', 'poddisruptionbudgets'), budget)
  await waitUntil(`Deployment ${name} is ready`, () => watch.podsOf(name).filter(isPodReady).length === replicas)
  const { startDelay = 0, minReadySeconds = 0, readiness, isExternal } = features
  await sleep(Math.max(PROGRAMMING_TIME + seconds(readiness ? 0 : startDelay), seconds(minReadySeconds)))
  const address = isExternal ? `${testbed.clientNodeAddress}:${spec.ports![0]!.nodePort}` : `${spec.clusterIP}:${PORT}`
  return { testbed, outage, name, address }
}

export async function remove({ testbed, outage, name }: Application): Promise<void> {
  await testbed.takeTurn(outage.replicas / 2)
  const selector = `?labelSelector=app%3D${name}`
  const paths = [
    pathOf(testbed, 'core', `services/${name}`),
    pathOf(testbed, 'policy', `poddisruptionbudgets${selector}`),
    pathOf(testbed, 'apps', `deployments/${name}`),
    pathOf(testbed, 'apps', `replicasets${selector}`),
    pathOf(testbed, 'core', `pods${selector}`),
  ]
  for (const path of paths)
    await sendOrThrow(testbed.connection, { method: 'DELETE', path, body: { gracePeriodSeconds: 1 } })
}

const podsOn = ({ testbed, name }: Application, node: number): readonly Pod[] =>
  testbed.watch.podsOf(name).filter(({ spec }) => spec.nodeName === testbed.nodes[node])

/** As `kubectl drain` does, it tries again every five seconds while a budget refuses. */
async function evict({ testbed }: Application, { metadata: { name } }: Pod, until: Millis): Promise<void> {
  const path = pathOf(testbed, 'core', `pods/${name}/eviction`)
  const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } }
  while (Date.now() < until && (await testbed.connection.send({ method: 'POST', path, body })).code === 429)
    await sleepUntil(Math.min(until, Date.now() + seconds(5)))
}

async function hang(pod: Pod, duration: Millis): Promise<void> {
  signalContainer(containerOf(pod), 'SIGSTOP')
  await sleep(duration)
  signalContainer(containerOf(pod), 'SIGCONT')
}

async function operate(application: Application, until: Millis): Promise<unknown> {
  const { testbed, name, outage } = application
  const { operation, placement } = outage
  const { connection, watch } = testbed
  switch (operation.type) {
    case 'lost node':
      return
    case 'drain':
      return Promise.all(podsOn(application, DISRUPTED_NODE).map((pod) => evict(application, pod, until)))
    case 'rollout': {
      const annotations = { [RESTARTED_AT_ANNOTATION]: new Date().toISOString() }
      const body = { spec: { template: { metadata: { annotations } } } }
      return sendOrThrow(connection, { method: 'PATCH', path: pathOf(testbed, 'apps', `deployments/${name}`), body })
    }
  }
  const targets = operation.hitsAll ? watch.podsOf(name) : podsOn(application, placement.nodes[0]!).slice(0, 1)
  if (targets.length === 0) throw new Error(`Deployment ${name} has no Pod on its preferred node. Start a new cluster.`)
  return Promise.all(
    targets.map((pod) => {
      if (operation.type === 'hang') return hang(pod, seconds(operation.seconds))
      if (operation.type === 'crash') return signalContainer(containerOf(pod), 'SIGKILL')
      return sendOrThrow(connection, { method: 'DELETE', path: pathOf(testbed, 'core', `pods/${pod.metadata.name}`) })
    }),
  )
}

/** Sends the requests, and performs the operation at `start`. The caller cordons or cuts off a node. */
export async function observe(application: Application, start: Millis): Promise<OutageRun> {
  const { testbed, outage, name, address } = application
  const { isExternal, latency = 0, keepAlive } = outage.features
  const until = start + observedTimeOf(outage)
  const [{ sent, failures, clientDelay }] = await Promise.all([
    testbed.clients[isExternal ? 'external' : 'internal'].run({
      url: `http://${address}/sleep?s=${latency}`,
      from: start - LEAD_TIME,
      until,
      timeout: timeoutOf(outage),
      keepAlive,
    }),
    sleepUntil(start).then(() => operate(application, until)),
  ])
  return {
    sent,
    failures: failures.map(({ sentAt, endedAt, error }) => ({
      sentAt: sentAt - start,
      endedAt: endedAt - start,
      error,
    })),
    podStartTime: testbed.watch.longestStartOf(name, start),
    clientDelay,
    timeline: testbed.watch.timelineOf(name, start),
  }
}
