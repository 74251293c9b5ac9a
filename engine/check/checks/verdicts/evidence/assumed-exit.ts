/**
 * Finds an expectation that rests on the exit of a stand-in whose real program probably never exits. In a Job or an init container,
 * every stand-in exits with code 0.
 *
 * There are two signs of such a program. Its image is that of a known daemon, such as the Cloud SQL Auth Proxy beside a migration, for
 * which `not-working` warns too. Or a server runs the same image with the same command, as when an init container lacks its `command`.
 * An image rule with `exitCode` states that the program does exit.
 */
import type { KubeObject } from '../../../../api/object.ts'
import type { Container, Pod } from '../../../../api/types.generated.ts'
import { imageSettingsOf } from '../../../../cluster/configure-images.ts'
import { allPods, type World } from '../../../../cluster/world.ts'
import type { Snapshot } from '../../../../conditions/functions/objects.ts'
import { nextPodOf } from '../../../../diagnosis/requests/policies/in-cluster.ts'
import { runsHelperDaemon, unstoppedHelperOf } from '../../../../images/products/helper-daemons.ts'
import { withoutTagAndDigest } from '../../../../images/registry/image-reference.ts'
import { statesOnlyPorts } from '../../../../images/registry/image-settings.ts'
import { initContainersOf, isSidecar } from '../../../../node/kubelet/kuberuntime/container-kind.ts'
import { standInOf } from '../../../../node/programs/program-registry.ts'
import { isApplicationPod } from '../../../../search/faults/targets.ts'
import { jsonEquals } from '../../../../std/json-value.ts'
import type { AssumedExit } from '../../../findings/checks/unmodelled.ts'
import { conditionsOf, type Expectation } from '../../file/check-file.ts'
import type { CheckRun } from '../../run/check-run.ts'
import { snapshotOf } from '../../run/monitors.ts'
import { workloadOfObject, workloadOfPod } from '../../run/pod-workload.ts'
import { jobsBehind, workloadsConcerning } from '../../run/program-gaps.ts'
import { cronJobsSeenBy } from '../../run/seen-jobs.ts'
import { listsKind } from '../../run/seen-objects.ts'
import { dependsOnStartedPods } from '../../run/unknown-effects.ts'
import { readsOutcomeOfJobs } from './assumed-success.ts'

/**
 * Whether nothing says that the container exits. A rule says so with an `exitCode`, with the user's own program
 * (`defined`), or by describing this container alone as a task, for example by the time that it takes.
 */
function isExitGuessed(world: World, pod: Pod, container: Container): boolean {
  const standIn = standInOf(imageSettingsOf(world), pod, container)
  const rule = standIn?.rule
  if (!rule) return standIn !== undefined
  return !rule.defined && rule.exitCode === undefined && (rule.container === undefined || statesOnlyPorts(rule))
}

const inputsOf = ({ env = [], envFrom = [], volumeMounts = [] }: Container): readonly unknown[] => [
  ...env,
  ...envFrom,
  ...volumeMounts.map(({ mountPath }) => mountPath),
]

/**
 * Whether a container that should exit (`task`) has the same image and command line as a server. It must also have no
 * variable or mount that the server lacks, because that may tell the program to do something else.
 */
const runsSameProgram = (task: Container, server: Container): boolean =>
  task.image === server.image &&
  jsonEquals([task.command ?? [], task.args ?? []], [server.command ?? [], server.args ?? []]) &&
  inputsOf(task).every((input) => inputsOf(server).some((other) => jsonEquals(input, other)))

function serverWithProgramOf(world: World, task: Container): string | undefined {
  const pod = allPods(world).find(
    ({ spec }) => spec.restartPolicy === 'Always' && spec.containers.some((server) => runsSameProgram(task, server)),
  )
  return pod && workloadOfPod(world, pod)
}

/**
 * Lists the containers of the Pod that must exit, but probably do not. It examines the init containers, and in a Job
 * also the main ones.
 */
function doubtfulExitsIn(world: World, workload: string, pod: Pod, isJob: boolean): readonly AssumedExit[] {
  const initContainers = initContainersOf(pod).filter((container) => !isSidecar(container))
  const daemons = [...initContainers.filter(runsHelperDaemon), isJob && unstoppedHelperOf(pod.spec)]
  return [...initContainers, ...(isJob ? pod.spec.containers : [])].flatMap((container) => {
    const server = serverWithProgramOf(world, container)
    if (!(server || daemons.includes(container)) || !isExitGuessed(world, pod, container)) return []
    const match = withoutTagAndDigest(container.image ?? '')
    return { type: 'assumed-exit', workload, container: container.name, match, server } as const
  })
}

/**
 * Returns the Jobs and CronJobs whose end could change the expectation. If it reads their outcome, all of its Jobs and
 * CronJobs matter. If it only counts Jobs, only its CronJobs do, because the number of other Jobs does not depend on
 * their end.
 */
function jobsWhoseEndMatters(expectation: Expectation, state: Snapshot): readonly KubeObject[] {
  if (readsOutcomeOfJobs(expectation)) return jobsBehind(expectation, state)
  const countsJobs = conditionsOf(expectation).some((one) => one.readsCounts && listsKind(one, 'Job'))
  return countsJobs ? cronJobsSeenBy(expectation, state) : []
}

/**
 * Returns the first such container that the expectation depends on. It looks at the expectation's Jobs, and then at the
 * init containers of the servers that the expectation needs.
 */
export function assumedExitOf(run: CheckRun, expectation: Expectation): AssumedExit | undefined {
  const { world } = run
  const state = snapshotOf(run)
  const jobs = jobsWhoseEndMatters(expectation, state)
  const [inJob] = jobs.flatMap((job) => doubtfulExitsIn(world, workloadOfObject(world, job), nextPodOf(job), true))
  if (inJob || !dependsOnStartedPods(expectation)) return inJob
  const inServers = allPods(world)
    .filter((pod) => isApplicationPod(pod) && pod.spec.restartPolicy === 'Always')
    .flatMap((pod) => doubtfulExitsIn(world, workloadOfPod(world, pod), pod, false))
  if (inServers.length === 0) return undefined
  const concerned = workloadsConcerning(run, expectation, state)
  return inServers.find(({ workload }) => concerned.has(workload))
}
