/**
 * Runs the scheduler with a KubeSchedulerConfiguration file, and calls its extenders over the network from the leader's
 * machine.
 *
 * Upstream: cmd/kube-scheduler/app
 */

import type { ClientFact } from '../../client/component.ts'
import { viewOf } from '../../client/view.ts'
import { DIALLED, urlOf } from '../../images/http-clients.ts'
import { isFetchFailure } from '../../images/program.ts'
import { readSchedulerFile } from '../../images/scheduler-file.ts'
import { withOutput } from '../../node/log.ts'
import { HOST, type Machine } from '../../node/slice.ts'
import { type Configuration, unsupported } from '../../scheduler/configuration.ts'
import type { ExtenderAnswer, ExtenderQuestion } from '../../scheduler/configured/asking-extenders.ts'
import { configuredScheduler, throughBinders } from '../../scheduler/configured/scheduler.ts'
import type { SchedulerFact } from '../../scheduler/fact.ts'
import type { Pod } from '../../scheduler/objects.ts'
import type { Orders } from '../../scheduler/orders.ts'
import { DEFAULT_SCHEDULER } from '../../scheduler/profile.ts'
import { newScheduler } from '../../scheduler/scheduler.ts'
import type { HttpRequest } from '../../std/http.ts'
import { klogLine } from '../../std/klog.ts'
import { getSorted, sortedKeys } from '../../std/sorted.ts'
import { EPOCH } from '../../std/time.ts'
import { plainTree } from '../../std/tree.ts'
import { askApiServer, askServer } from '../asking-servers.ts'
import { obey, SCHEDULER } from '../components.ts'
import { arrivedAt, destinationOf } from '../network.ts'
import { record } from '../send.ts'
import { atOf, cohortOf, type World, withMachine } from '../world.ts'
import { podOf, textBehind } from './server-settings.ts'

const LEASE = 'kube-scheduler'

const machineOfLeader = ({ controlPlane, machines }: World): string | undefined =>
  controlPlane?.leaders[LEASE].holder?.machine ?? sortedKeys(machines)[0]

function configurationOn(machine: Machine): Configuration | undefined {
  const text = textBehind(machine, 'config', LEASE)
  const read = text === undefined ? undefined : readSchedulerFile(text)
  return read && 'found' in read ? (plainTree(read.found) as Configuration) : undefined
}

/** Starts the leading scheduler with its configuration, and logs a warning for each unsupported setting. */
export function schedulerBegan(world: World): World {
  const machine = getSorted(world.machines, machineOfLeader(world) ?? '')
  const configuration = machine && configurationOn(machine)
  const begun = { ...world, scheduler: newScheduler(configuration) }
  const inVain = configuration ? unsupported(configuration) : []
  const pod = machine && podOf(machine, LEASE)
  if (!pod || inVain.length === 0) return begun
  const lines = inVain.map((says) => klogLine('W', EPOCH + world.now, 'kubefold', says)).join('')
  return withMachine(begun, machine.name, withOutput(machine, pod.metadata.uid, LEASE, lines, world.now))
}

const GAVE_UP = 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)'

/** Sends a request from the scheduler's machine to an extender. The call can change the extender's state. */
function askExtender(desk: { world: World }, { url, timeout, body }: ExtenderQuestion): ExtenderAnswer {
  const { world } = desk
  const name = machineOfLeader(world) ?? ''
  const machine = getSorted(world.machines, name)
  const { host, port, path, isSecure } = urlOf(url)!
  const from = { machine: name, pod: (machine && podOf(machine, LEASE)?.metadata.uid) ?? HOST }
  const to = destinationOf(world, from, host, port, { protocol: 'tcp', attempt: `${world.happened} ${url}` })
  if ('error' in to) {
    if ((to.after ?? 0) > timeout) return { problem: GAVE_UP }
    const place = to.error === 'no-such-host' ? `: lookup ${host}` : ` ${to.address ?? host}:${port}`
    return { problem: `dial tcp${place}: ${DIALLED[to.error]}` }
  }
  const headers = [['Content-Type', 'application/json'] as const]
  const request: HttpRequest = { method: 'POST', path, headers, body, remote: '', local: `${host}:${port}`, isSecure }
  if ('isApiServer' in to) return askApiServer(desk, request)
  const [after, answer] = askServer(world, to, arrivedAt(to, request))
  desk.world = after
  if (isFetchFailure(answer)) return { problem: `dial tcp ${to.address}:${port}: ${DIALLED[answer.error]}` }
  return (answer.after ?? 0) > timeout ? { problem: GAVE_UP } : answer
}

/** Each profile records Events under its own scheduler name. */
function recordFrom(world: World, order: Orders[number]): World {
  if (order.do !== 'record') return world
  const { schedulerName: component = DEFAULT_SCHEDULER } = (order.about as Pod).spec
  return record(world, { ...SCHEDULER, source: { ...SCHEDULER.source, component } }, order)
}

export function onConfiguredScheduler(world: World, fact: SchedulerFact | ClientFact): World {
  const desk = { world }
  const call = (question: ExtenderQuestion): ExtenderAnswer => askExtender(desk, question)
  const at = { ...atOf(world), view: viewOf(cohortOf(world, LEASE).seen, atOf(world)) }
  const [slice, orders] = throughBinders(configuredScheduler(world.scheduler, fact, at, call), at, call)
  const told = orders.reduce(recordFrom, { ...desk.world, scheduler: slice })
  return obey(
    told,
    LEASE,
    orders.filter((order) => order.do !== 'record'),
  )
}
