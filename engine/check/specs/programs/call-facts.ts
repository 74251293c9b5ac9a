/**
 * Turns the calls that the manifests name into facts that a Check can try, such as that `web` calls `db:5432` for each request.
 *
 * A call that a NetworkPolicy or a wrong port blocks is tried too, because then every request fails if the program does make it.
 */
import { isOutsideName } from '../../../cluster/traffic/routes/host-names.ts'
import type { ImageRule } from '../../../images/registry/image-settings.ts'
import { portsNamedBy } from '../../../node/programs/stand-in/ports.ts'
import { distinctBy } from '../../../std/lists.ts'
import { titleOf } from '../../model/identity.ts'
import type { ManifestIndex } from '../../model/inventory.ts'
import type { Program, ProgramFact } from '../../model/ordinary-program.ts'
import { requestedPathOf } from '../../rules/images/application-containers.ts'
import { type CheckFile, conditionsOf } from '../file/check-file.ts'
import type { InitialState } from '../run/check-run.ts'
import { membersOf } from './calls/members.ts'
import { type NamedCall, namedCallsOf } from './calls/named-calls.ts'
import { probePathsOf, statedRequestPaths } from './calls/request-paths.ts'
import { type WorkingCall, workingCallsOf } from './calls/working-calls.ts'
import { shortNameOf } from './short-name.ts'

interface CallSource {
  readonly check: CheckFile
  readonly initial: InitialState
  readonly index: ManifestIndex
  readonly rules: readonly ImageRule[]
}

/** A running sidecar does not begin to listen on a port only because another container now calls it. */
const reachesListener = ({ host, port, callees: [sidecar] }: NamedCall): boolean =>
  host !== 'localhost' || (sidecar!.rule?.listens ?? portsNamedBy(sidecar!.spec)).includes(port)

function callsIn({ initial: { world, images }, index, rules }: CallSource): readonly WorkingCall[] {
  const workloads = distinctBy(index.workloads, ({ manifest }) => titleOf(manifest))
  const members = workloads.flatMap((workload) => membersOf(workload, images, rules))
  const application = { world, index, members }
  const named = members
    .filter((member) => statedRequestPaths(member).length === 0)
    .flatMap((member) => namedCallsOf(application, member).calls)
    .filter(({ isTelemetry }) => !isTelemetry)
  const { calls, failing } = workingCallsOf(application, named)
  // The Pods behind any other Service are not in the files, so a call to it fails only in the simulation.
  const blocked = failing
    .filter(({ callees, host }) => callees.length > 0 || isOutsideName(world, host))
    // A policy of Calico or Cilium may allow the call.
    .filter(({ from, callees }) => ![from, ...callees].some(({ namespace }) => index.hasThirdPartyPolicies(namespace)))
  return [...calls, ...blocked.map((call) => ({ ...call, url: `${call.host}:${call.port}` }))].filter(reachesListener)
}

/** If users request the very path that a probe does, such as `/`, that path makes the calls too. */
function pathsOfUsers({ traffic = [], expect }: CheckFile): readonly string[] {
  const asksForUrl = expect.flatMap(conditionsOf).some(({ testsRequests }) => testsRequests)
  return [...traffic.map(({ url }) => requestedPathOf(url)), ...(asksForUrl ? ['/'] : [])]
}

function calleeNameOf({ host, callees: [callee] }: NamedCall): string {
  if (!callee) return host
  return host === 'localhost' ? `its container "${callee.spec.name}"` : shortNameOf(callee.workload)
}

export function callFactsOf(source: CallSource, programs: readonly Program[]): readonly ProgramFact[] {
  if (programs.length === 0) return []
  const requested = pathsOfUsers(source.check)
  return callsIn(source).flatMap((call): ProgramFact | readonly [] => {
    const { from, url } = call
    const program = programs.find((one) => one.workload === from.workload && one.container === from.spec.name)
    if (!program) return []
    const probePaths = probePathsOf(from).filter((path) => !requested.includes(path))
    return { program, type: 'call', url, callee: calleeNameOf(call), probePaths }
  })
}
