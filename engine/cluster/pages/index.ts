/**
 * The health, metrics and debug endpoints of cluster components. Responses are computed from the world on request; no
 * component keeps counters.
 */
import type { BehindAnswer, PageQuestion } from '../../apiserver/server.ts'
import { listenerOn } from '../../node/kubelet/local-request.ts'
import { recordIn } from '../../node/kubelet/resting-pod.ts'
import type { HttpRequest, HttpResponse } from '../../std/http.ts'
import { getSorted, hasSorted } from '../../std/sorted.ts'
import { machineOf, type World } from '../world.ts'
import { apiServerPage } from './api-server-pages.ts'
import { type Asked, nothingThere, type Pages, type Program } from './asked.ts'
import { refusalAt } from './guard.ts'
import { kubeProxyPage } from './kube-proxy-pages.ts'
import { kubeletPage } from './kubelet-pages.ts'
import { controllerManagerPage, corednsPage, etcdPage, schedulerPage } from './program-pages.ts'

const PAGES: Readonly<Record<Program, Pages>> = {
  coredns: corednsPage,
  etcd: etcdPage,
  'kube-controller-manager': controllerManagerPage,
  'kube-proxy': kubeProxyPage,
  'kube-scheduler': schedulerPage,
  kubelet: kubeletPage,
}

const isProgram = (name: string): name is Program => Object.hasOwn(PAGES, name)

interface Server {
  readonly machine: string
  readonly pod: string
  readonly port: number
}

/** The program that listens on the port, on the host or in a Pod. */
function programAt(world: World, { machine, pod, port }: Server): string {
  if (isProgram(pod)) return pod
  const record = recordIn(machineOf(world, machine), pod)
  return (record && listenerOn(record, port)?.program) ?? ''
}

/** Returns undefined if the server is not a cluster component, or handles the request itself. */
export function answerAt(world: World, to: Server, request: HttpRequest): HttpResponse | undefined {
  const program = programAt(world, to)
  if (!isProgram(program)) return undefined
  const asked: Asked = { world, machine: to.machine, pod: to.pod, port: to.port, path: request.path.split('?', 1)[0]! }
  return refusalAt(asked, program, request) ?? PAGES[program](asked)
}

const dialled = (address: string, why: string): BehindAnswer => ({
  code: 503,
  body: `error trying to reach service: dial tcp ${address}:10250: connect: ${why}\n`,
  contentType: 'text/plain; charset=utf-8',
})

function kubeletOf(world: World, machine: string, path: string): BehindAnswer {
  const found = getSorted(world.machines, machine)
  const isDown = !found || hasSorted(world.faults.down, machine)
  if (isDown || !found.kubelet.running)
    return dialled(found?.identity.address ?? machine, isDown ? 'no route to host' : 'connection refused')
  const asked: Asked = { world, machine, pod: 'kubelet', port: 10_250, path: path.split('?', 1)[0]! }
  const { code, headers = [], body } = kubeletPage(asked) ?? nothingThere()
  return { code, body, contentType: headers[0]?.[1] ?? '' }
}

/**
 * Serves the API server's own endpoints and those it proxies to a kubelet. The API server has already authorized the
 * request.
 */
export const answerServer = (world: World, { program, machine = '', path }: PageQuestion): BehindAnswer =>
  program === 'kubelet' ? kubeletOf(world, machine, path) : apiServerPage(world, path)
