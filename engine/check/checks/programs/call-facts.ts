/**
 * Turns the calls that the manifests name into facts that a Check can try. A fact is an assumption about a program. For example, if `web`
 * has the variable `DB_HOST=db:5432`, the fact is that it calls `db:5432` for each request.
 *
 * A step may release a version of `web` with another address. Each Pod makes the calls of its own template, so a fact also says which
 * versions make the call. A `Member` is one container of a workload.
 */
import { configureImages } from '../../../cluster/configure-images.ts'
import { isOutsideName, isPrivateName, serviceNamed } from '../../../cluster/traffic/routes/host-names.ts'
import type { World } from '../../../cluster/world.ts'
import { portsNamedBy } from '../../../node/programs/stand-in/ports.ts'
import { commandNamesHost } from '../../../node/programs/stand-in/probed-request.ts'
import { distinctBy } from '../../../std/lists.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { ManifestIndex } from '../../model/objects/inventory.ts'
import type { Workload } from '../../model/objects/workload.ts'
import type { CallCircumstances, CallFact, Program } from '../../model/runs/ordinary-program.ts'
import { requestedPathOf } from '../../rules/images/application-containers.ts'
import { type CheckFile, conditionsOf } from '../file/check-file.ts'
import { indexAfterSteps, type LaterVersion, laterVersionsOf } from './calls/later-versions.ts'
import { initMembersOf, keyOfMember, type Member, membersOf } from './calls/members.ts'
import type { NamedCall } from './calls/named-calls.ts'
import { probeCommandsOf, probePathsOf } from './calls/request-paths.ts'
import { answersWorkload } from './calls/route-tests.ts'
import { type InferredCalls, inferredCallsOf, type TriedCall } from './calls/tried-calls.ts'
import { shortNameOf } from './short-name.ts'
import type { ProgramSource } from './unknown-facts.ts'

/** Infers the calls in `world`, where `versions` take the place of their workloads in the manifests. */
function callsIn(
  { initial: { images }, index: written, rules }: ProgramSource,
  world: World,
  index: ManifestIndex,
  versions: readonly LaterVersion[] = [],
): InferredCalls {
  const workloads = distinctBy<{ readonly workload: string; readonly owner: Workload }>(
    [...versions, ...written.workloads.map((owner) => ({ workload: titleOf(owner.manifest), owner }))],
    ({ workload }) => workload,
  )
  const allOf = (select: typeof membersOf): readonly Member[] =>
    workloads.flatMap(({ workload, owner }) => select(owner, images, rules).map((member) => ({ ...member, workload })))
  return inferredCallsOf({ world, index, members: allOf(membersOf) }, allOf(initMembersOf))
}

/** The calls that the containers of one later version name. */
interface VersionCalls extends Pick<InferredCalls, 'tried' | 'named'> {
  readonly version: LaterVersion
}

/**
 * Infers the calls of each version that the steps have released by the time of `world`.
 *
 * A call to a host that nothing provides is usually not tried, because that host may be in the real cluster, and the
 * lints ask about it. If a step makes an existing workload call such a host, though, the release may well be the
 * mistake, so that call is tried.
 * @param first The calls of the manifests as they were deployed.
 */
function laterCallsIn(
  world: World,
  source: ProgramSource,
  programs: readonly Program[],
  first: InferredCalls,
): readonly VersionCalls[] {
  const { check, initial } = source
  const place = source.index.manifests[0]?.place
  if (!place || check.steps.length === 0) return []
  const groups = laterVersionsOf(initial.world, world, new Set(programs.map(({ workload }) => workload)), place)
  if (groups.length === 0) return []
  const index = indexAfterSteps(source.index, world, place)
  const isNew = ({ host }: NamedCall): boolean => !first.unresolved.some((one) => one.host === host)
  return groups.flatMap((versions) => {
    const { tried, named, unresolved } = callsIn(source, world, index, versions)
    return versions.map((version) => {
      const isOwn = ({ from }: NamedCall): boolean => from.owner === version.owner
      const mistaken = version.replacesEarlier ? unresolved.filter(isNew) : []
      return { version, tried: [...tried, ...mistaken].filter(isOwn), named: named.filter(isOwn) }
    })
  })
}

const keyOfCall = ({ from, host, port }: NamedCall): string => `${keyOfMember(from)} ${host}:${port}`

/**
 * Says which versions of its container make a call. A call of the deployed manifests is made by all except those that
 * no longer name it. A call that a step has introduced is made only by those that name it.
 */
function versionsOf(call: NamedCall, isDeployed: boolean, later: readonly VersionCalls[]): CallCircumstances {
  const { workload, spec } = call.from
  const isNamedBy = ({ named }: VersionCalls): boolean => named.some((one) => keyOfCall(one) === keyOfCall(call))
  const configurationsOf = (chosen: readonly VersionCalls[]): readonly number[] =>
    chosen.flatMap(({ version }) => version.configurations.get(spec.name) ?? [])
  const own = later.filter(({ version }) => version.workload === workload)
  if (!isDeployed) return { onlyIn: configurationsOf(own.filter(isNamedBy)) }
  const exceptIn = configurationsOf(own.filter((one) => !isNamedBy(one)))
  return exceptIn.length > 0 ? { exceptIn } : {}
}

/**
 * For a call to localhost on a port that nothing declares, names the container of the Pod that must be made to listen
 * there.
 */
function sidecarOf({ host, port, callees: [callee] }: NamedCall): CallCircumstances {
  if (host !== 'localhost' || (callee!.rule?.listens ?? portsNamedBy(callee!.spec)).includes(port)) return {}
  return { sidecar: { container: callee!.spec.name, port } }
}

/** Notes the host of a call if the command of an exec probe names it too, as `pg_isready -h db` does. */
function probedHostOf({ from, host }: NamedCall): CallCircumstances {
  const commands = probeCommandsOf(from)
  return host !== 'localhost' && commands.some((command) => commandNamesHost(command, host)) ? { probedHost: host } : {}
}

/**
 * Marks a call to a host outside the cluster, such as `api.stripe.com`, so that it is tried with a public address. The
 * name does not tell whether the address is private, so no pass may rest on an `ipBlock` of a private range.
 * `needsPrivateAddress` says that the NetworkPolicies allow the call only through such a block.
 */
function publicHostOf(
  { initial, afterSteps, index }: ProgramSource,
  { from, host, port }: NamedCall,
): CallCircumstances {
  const { workload, namespace, spec } = from
  const service = serviceNamed(afterSteps, namespace, host)?.service
  const name = service ? service.spec.externalName : host
  if (name === undefined || !isOutsideName(afterSteps, name) || isPrivateName(name)) return {}
  if (index.allInNamespace('NetworkPolicy', namespace).length === 0) return { publicHost: host }
  const images = { ...initial.images, assumed: [{ workload, container: spec.name, publicHosts: [host] }] }
  const answersIn = (world: World): boolean | undefined =>
    answersWorkload(world, workload, namespace, `${host}:${port}`)
  const needsPrivateAddress = [initial.world, afterSteps].some(
    (world) => answersIn(world) && !answersIn(configureImages(world, images)),
  )
  return { publicHost: host, needsPrivateAddress }
}

/**
 * The paths that users request. A path that only probes request makes no calls, but one that users request too, such as
 * `/`, does.
 */
function pathsOfUsers({ traffic = [], expect }: CheckFile): readonly string[] {
  const asksForUrl = expect.flatMap(conditionsOf).some(({ testsRequests }) => testsRequests)
  return [...traffic.map(({ url }) => requestedPathOf(url)), ...(asksForUrl ? ['/'] : [])]
}

function calleeNameOf({ from, host, port, callees: [callee] }: NamedCall, world: World): string {
  if (callee) return host === 'localhost' ? `its container "${callee.spec.name}"` : shortNameOf(callee.workload)
  return serviceNamed(world, from.namespace, host)?.service.spec.selector ? `${host}:${port}` : host
}

/**
 * Returns a fact for each call of these programs. Its `probePaths` still has all paths that the probes of the container
 * request.
 */
function callsOf(source: ProgramSource, programs: readonly Program[]): readonly CallFact[] {
  if (programs.length === 0) return []
  const first = callsIn(source, source.initial.world, source.index)
  const { betweenSteps = [], afterSteps } = source
  const later = [...betweenSteps, afterSteps].flatMap((world) => laterCallsIn(world, source, programs, first))
  const calls: readonly TriedCall[] = distinctBy([...first.tried, ...later.flatMap(({ tried }) => tried)], keyOfCall)
  return calls.flatMap((call): CallFact | readonly [] => {
    const { from, url } = call
    const program = programs.find((one) => one.workload === from.workload && one.container === from.spec.name)
    if (!program) return []
    const isDeployed = first.tried.includes(call)
    return {
      program,
      type: 'call',
      url,
      callee: calleeNameOf(call, afterSteps),
      probePaths: probePathsOf(from),
      ...versionsOf(call, isDeployed, later),
      ...sidecarOf(call),
      ...probedHostOf(call),
      ...publicHostOf(source, call),
      ...(isDeployed && call.preventsCompletion && { failsInstallation: true }),
    }
  })
}

/** The calls that the programs make for the requests of users, or to finish. */
export function callFactsOf(source: ProgramSource, programs: readonly Program[]): readonly CallFact[] {
  const requested = pathsOfUsers(source.check)
  return callsOf(source, programs).map((call) => ({
    ...call,
    probePaths: call.probePaths.filter((path) => !requested.includes(path)),
  }))
}

/**
 * Returns the calls that a server may also make to answer its probes: those of a container whose probes request a path, or name the host.
 */
export const probeCallFactsOf = (source: ProgramSource, servers: readonly Program[]): readonly CallFact[] =>
  callsOf(source, servers)
    .filter(({ probePaths, probedHost }) => probePaths.length > 0 || probedHost !== undefined)
    .map((call) => ({ ...call, isOfProbes: true }))
