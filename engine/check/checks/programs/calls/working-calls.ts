/** Chooses the named calls that a simulation can make: those that succeed without a fault, and form no cycle. */

import { testSourceOf } from '../../../../conditions/connections/requests.ts'
import { groupBy } from '../../../../std/group-by.ts'
import { unique } from '../../../../std/lists.ts'
import { hostOf, publishedAddressesOf, servedPortsOf, urlOf } from './addresses.ts'
import { keyOfMember, type Member } from './members.ts'
import { type Application, membersAt, type NamedCall } from './named-calls.ts'
import { requestPathOf } from './request-paths.ts'
import { answersUsers, answersWorkload, serversOf, unmodelledSettingsOf, workloadAt } from './route-tests.ts'

export interface WorkingCall extends NamedCall {
  readonly url: string
}

export interface WorkingCalls {
  readonly calls: readonly WorkingCall[]
  /** The modelled programs that make all of their calls themselves, and so need no rule. */
  readonly selfCalling: ReadonlySet<Member>
  readonly failing: readonly NamedCall[]
  readonly cyclic: readonly NamedCall[]
}

type CallsOf = (member: Member) => readonly NamedCall[]

function isExposed({ world }: Application, { owner }: Member): boolean {
  return servedPortsOf(world, owner).some(
    (route) => route.service.spec?.type !== 'ClusterIP' || publishedAddressesOf(world, route).length > 0,
  )
}

/** The number of calls between the users and each container. The nearest containers come first. */
function depthsOf(application: Application, callsOf: CallsOf): ReadonlyMap<Member, number> {
  const { members } = application
  const called = new Set(members.flatMap(callsOf).flatMap(({ callees }) => callees))
  const exposed = members.filter((member) => member.isFirst && isExposed(application, member))
  const depths = new Map<Member, number>()
  for (const roots of [exposed, members.filter((member) => !called.has(member)), ...members.map((one) => [one])]) {
    const pending = roots.filter((root) => !depths.has(root))
    for (const root of pending) depths.set(root, 0)
    // The loop also visits the containers that it appends.
    for (const member of pending)
      for (const callee of callsOf(member).flatMap(({ callees }) => callees)) {
        if (depths.has(callee)) continue
        depths.set(callee, depths.get(member)! + 1)
        pending.push(callee)
      }
  }
  return depths
}

/**
 * Workloads that share a ConfigMap of addresses do not all call each other. Such a call counts only if it leads away from the users,
 * or to a container that calls nothing, such as a database.
 */
function plausibleCalls(depths: ReadonlyMap<Member, number>, callsOf: CallsOf): readonly NamedCall[] {
  const calls = [...depths.keys()].flatMap(callsOf)
  const bySource = groupBy(calls, ({ bulkSource }) => bulkSource ?? '')
  return calls.filter(({ from, callees, bulkSource }) => {
    const isShared = bulkSource !== undefined && bySource.get(bulkSource)!.some((other) => other.from !== from)
    return !isShared || callees.every((one) => depths.get(one)! > depths.get(from)! || callsOf(one).length === 0)
  })
}

/** Of the calls in a cycle, the last in `calls` is left out. The user's own calls always stay. */
function withoutCycles(application: Application, calls: readonly NamedCall[]): readonly NamedCall[] {
  const statedCallees = (member: Member): Member[] =>
    Object.values(member.rule?.paths ?? {})
      .flatMap((path) => path.calls ?? [])
      .flatMap(({ url }) => membersAt(application, member, url))
  const edges = new Map(application.members.map((member) => [member, statedCallees(member)]))
  return calls.filter(({ from, callees }) => {
    const reached = new Set(callees)
    for (const member of reached) for (const next of edges.get(member)!) reached.add(next)
    if (!reached.has(from)) edges.get(from)!.push(...callees)
    return !reached.has(from)
  })
}

/** Whether one request to a modelled program, such as nginx, succeeds and causes all of these calls, through nothing unmodelled. */
function makesCallsItself(application: Application, member: Member, callsOf: CallsOf): boolean {
  const { world, index } = application
  const calls = callsOf(member).filter(({ callees }) => callees.length > 0)
  // The program passes on the path `/`, at which such a server calls nothing.
  if (calls.some(({ callees: [callee] }) => requestPathOf(callee!, callsOf(callee!).length > 0) !== '/')) return false
  if (calls.length === 0) return true
  return servedPortsOf(world, member.owner).some(({ service, port }) => {
    const source = testSourceOf(urlOf('http', hostOf(service.metadata), port, '/'), undefined)
    const reached = serversOf(world, source).map((server) => `${workloadAt(server)} ${server.container.name}`)
    return (
      calls.every(({ callees }) =>
        callees.some(({ workload, spec }) => reached.includes(`${workload} ${spec.name}`)),
      ) &&
      answersUsers(world, source) &&
      unmodelledSettingsOf(world, source, index.manifests).every(({ type }) => type !== 'directive')
    )
  })
}

export function workingCallsOf(application: Application, named: readonly NamedCall[]): WorkingCalls {
  const { world } = application
  const indexed = (calls: readonly NamedCall[]): CallsOf => {
    const byCaller = groupBy(calls, ({ from }) => keyOfMember(from))
    return (member) => byCaller.get(keyOfMember(member)) ?? []
  }
  const answers = ({ from }: NamedCall, url: string) => answersWorkload(world, from.workload, from.namespace, url)
  // A sidecar may listen on the port only once a rule calls it. A container that does not run makes no call fail.
  const connects = (call: NamedCall): boolean =>
    call.host === 'localhost' || answers(call, `${call.host}:${call.port}`) !== false
  const candidates = indexed(named)
  const plausible = plausibleCalls(depthsOf(application, candidates), candidates)
  const failing = plausible.filter((call) => !connects(call))
  const connecting = plausible.filter((call) => !failing.includes(call))
  const acyclic = withoutCycles(application, connecting)
  const callsOf = indexed(acyclic)
  const callers = unique(acyclic.map(({ from }) => from))
  const selfCalling = new Set(callers.filter((one) => !one.isStandIn && makesCallsItself(application, one, callsOf)))
  const withUrl = (call: NamedCall): WorkingCall => {
    const { scheme, host, port, callees } = call
    const [callee] = callees
    const hasRuleWithCalls = callee !== undefined && callsOf(callee).length > 0 && !selfCalling.has(callee)
    const url = urlOf(scheme, host, port, callee ? requestPathOf(callee, hasRuleWithCalls) : '/')
    // A modelled server may have nothing at `/`.
    const isRefused = callee && !callee.isStandIn && !hasRuleWithCalls && scheme && answers(call, url) === false
    return { ...call, url: isRefused ? `${host}:${port}` : url }
  }
  const cyclic = connecting.filter((call) => !acyclic.includes(call))
  return { calls: acyclic.map(withUrl), selfCalling, failing, cyclic }
}
