/**
 * Lists the ways in which the programs of a Check may differ from their stand-ins. For a Deployment `web` with a
 * `DATABASE_URL` and no image rule, those are a start of 5s, 2ms for a request, the call to the database, and going on
 * after SIGTERM.
 *
 * The list also has the facts that a rule states, because a step may release a version that the rule does not match. They have no effect
 * where the rule applies (`engine/images/stand-in/assumed-programs.ts`).
 */

import { allContainers } from '../../../api/pod-template.ts'
import type { Container, Pod, PodSpec } from '../../../api/types.generated.ts'
import { allPods, type World } from '../../../cluster/world.ts'
import { withoutTagAndDigest } from '../../../images/registry/image-reference.ts'
import type { ImageRule, ImageSettings } from '../../../images/registry/image-settings.ts'
import { standInFor } from '../../../images/stand-in/choice.ts'
import { isSidecar } from '../../../node/kubelet/kuberuntime/container-kind.ts'
import { isApplicationPod } from '../../../search/faults/targets.ts'
import { distinctBy, unique } from '../../../std/lists.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { ManifestIndex } from '../../model/objects/inventory.ts'
import { ORDINARY_PROGRAM, type Program, type ProgramFact } from '../../model/runs/ordinary-program.ts'
import { ruleOfImage } from '../../rules/images/application-containers.ts'
import { type CheckFile, conditionsOf } from '../file/check-file.ts'
import type { InitialState } from '../run/check-run.ts'
import { workloadOfPod } from '../run/pod-workload.ts'
import { callFactsOf, probeCallFactsOf } from './call-facts.ts'
import { shortNameOf } from './short-name.ts'
import type { Programs } from './trials.ts'

export interface ProgramSource {
  readonly check: CheckFile
  readonly initial: InitialState
  /** The objects that are deployed, and those that the steps apply. */
  readonly index: ManifestIndex
  /** The cluster after the steps, which also has the workloads that a command such as `kubectl run` has created. */
  readonly afterSteps: World
  /** The states that have a version which a later step has replaced (`calls/released-versions.ts`). */
  readonly betweenSteps?: readonly World[]
  /** The user's own rules. */
  readonly rules: readonly ImageRule[]
}

interface OwnedContainer {
  readonly workload: string
  readonly pod: PodSpec
  readonly container: Container
}

function containersIn({ index, afterSteps }: ProgramSource): readonly OwnedContainer[] {
  const written = index.workloads.map(({ manifest, spec }) => ({ workload: titleOf(manifest), pod: spec }))
  const running = allPods(afterSteps)
    .filter(isApplicationPod)
    .map((pod) => ({ workload: workloadOfPod(afterSteps, pod), pod: pod.spec }))
  return [...written, ...running].flatMap(({ workload, pod }) =>
    allContainers({ spec: pod }).map((container) => ({ workload, pod, container })),
  )
}

/**
 * Whether the container runs a stand-in, and not a model of its image or a program that the user has written
 * (`defined`).
 */
function runsUnknownProgram({ pod, container }: OwnedContainer, images: ImageSettings): boolean {
  const standIn = standInFor(images, { spec: pod } as Pod, container)
  return standIn !== undefined && !standIn.rule?.defined
}

const repositoryOf = ({ image = '' }: Container): string => withoutTagAndDigest(image)

/**
 * Describes the program of one container, including the image rule that a report would tell the user to write or
 * extend.
 */
function programOf(
  { workload, pod, container }: OwnedContainer,
  all: readonly OwnedContainer[],
  { rules, initial }: ProgramSource,
): Program {
  const ruleIn = (given: readonly ImageRule[]) => ruleOfImage(given, container.image ?? '', container.name)
  const versions = all.filter((other) => other.workload === workload && other.container.name === container.name)
  const rule = ruleIn(rules)
  // A step may release another image in this container. The user's rule counts only if it applies to all of those
  // images.
  const coversVersions = versions.every((one) => ruleOfImage(rules, one.container.image ?? '', container.name) === rule)
  const match = repositoryOf(container)
  // If a container with another name runs the same image, a new rule must name this container too.
  const sharesImage = all.some(({ container: other }) => repositoryOf(other) === match && other.name !== container.name)
  const owner = shortNameOf(workload)
  const isInit = pod.initContainers?.includes(container) === true
  return {
    workload,
    container: container.name,
    name: container === pod.containers[0] ? owner : `container "${container.name}" of ${owner}`,
    scope: { match, ...(sharesImage && { container: container.name }) },
    rule: coversVersions ? rule : undefined,
    hasStatedShutdown: ruleIn(initial.images.rules)?.onSigterm !== undefined,
    runsToCompletion: isInit ? !isSidecar(container) : /^(?:Cron)?Job /.test(workload),
  }
}

/** The calls of a server matter only if something sends requests: the traffic, or a condition such as `answers`. */
const sendsRequests = ({ traffic, expect }: CheckFile): boolean =>
  traffic !== undefined || expect.flatMap(conditionsOf).some(({ view }) => view === 'requests')

/**
 * Lists the facts for all containers that run as stand-ins. The order matters: shrinking drops the last facts first,
 * and a report offers to state the first one.
 */
function unknownFactsOf(source: ProgramSource): readonly ProgramFact[] {
  const { check, initial } = source
  const all = containersIn(source)
  const standIns = distinctBy(
    all.filter((one) => runsUnknownProgram(one, initial.images)),
    ({ workload, container }) => `${workload} ${container.name}`,
  )
  const programs = standIns.map((one) => programOf(one, all, source))
  const servers = programs.filter(({ runsToCompletion }) => !runsToCompletion)
  const loaded = check.traffic ? servers : []
  return [
    ...programs.map((program): ProgramFact => ({ program, type: 'startup', time: ORDINARY_PROGRAM.startup })),
    ...loaded.map((program): ProgramFact => ({ program, type: 'request-cpu', cpu: ORDINARY_PROGRAM.requestCpu })),
    ...callFactsOf(source, sendsRequests(check) ? programs : programs.filter((one) => one.runsToCompletion)),
    ...servers.map((program): ProgramFact => ({ program, type: 'shutdown', onSigterm: ORDINARY_PROGRAM.onSigterm })),
  ]
}

/**
 * Returns the facts for servers whose probes call other workloads, as a health check that asks the database does,
 * together with the slow starts. Such a probe can also stop a bad release, and so hide a failure, which is why these
 * facts are tried apart from the others. Empty if no server has both a call and a probe that sends a request.
 */
function probeFactsOf(source: ProgramSource, unknownFacts: readonly ProgramFact[]): readonly ProgramFact[] {
  const servers = unique(unknownFacts.map(({ program }) => program)).filter(({ runsToCompletion }) => !runsToCompletion)
  const calls = probeCallFactsOf(source, servers)
  return calls.length === 0 ? [] : [...unknownFacts.filter(({ type }) => type === 'startup'), ...calls]
}

/** The programs of a deployed cluster, for a Check and for the library's `verify`. */
export function programsIn(source: ProgramSource, startWith: Programs['startWith']): Programs {
  const unknownFacts = unknownFactsOf(source)
  const { seed } = source.initial.replayRecording
  return { seed, unknownFacts, probeFacts: () => probeFactsOf(source, unknownFacts), startWith }
}
