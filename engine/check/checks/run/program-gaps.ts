/**
 * Keeps a Check from failing because of a command that kubefold does not model. The real program might have succeeded, so a
 * violation or a failed step that concerns its workload proves nothing.
 *
 * For example, the model of the image postgres lacks `pg_dump`. A Job that runs it fails here, and
 * `eventually: {kind: Job, status: {succeeded: 1}}` is then `undecided`.
 *
 * A program gap records such a command and its workload. It comes from a refusal, which is the notice that a simulated program raises when
 * it is asked for something that is not modelled.
 */
import type { KubeObject } from '../../../api/object.ts'
import { allContainers } from '../../../api/pod-template.ts'
import type { Container, ContainerStatus, Pod } from '../../../api/types.generated.ts'
import { allPods, type World } from '../../../cluster/world.ts'
import { allContainerStatuses, type Snapshot } from '../../../conditions/functions/objects.ts'
import { objectsSeenBy } from '../../../conditions/seen-objects.ts'
import { objectChangesSince } from '../../../etcd/store.ts'
import { runsPlausibleImages } from '../../../images/registry/image-settings.ts'
import { uidOnMachine } from '../../../kinds/core/pod/pod-state.ts'
import { readContainerLog, startRefusals } from '../../../node/log.ts'
import { distinctBy } from '../../../std/lists.ts'
import { isRefusal, type Notice, noticeSummary } from '../../../std/notice.ts'
import { getSorted, sortedValues } from '../../../std/sorted.ts'
import type { ProgramGap } from '../../findings/checks/unmodelled.ts'
import { baseName } from '../../model/files/paths.ts'
import { conditionsOf, type Expectation } from '../file/check-file.ts'
import type { CheckRun } from './check-run.ts'
import { workloadsBehind } from './involved-pods.ts'
import { workloadOfObject, workloadOfPod } from './pod-workload.ts'
import { cronJobsSeenBy, jobsSeenBy } from './seen-jobs.ts'
import { listsKind } from './seen-objects.ts'
import { dependsOnRunningPods } from './unknown-effects.ts'

const gapOf = (world: World, pod: Pod, notice: Notice): ProgramGap => ({
  type: 'unmodelled-program',
  workload: workloadOfPod(world, pod),
  notice: notice.missingProgram
    ? `kubefold does not model the program "${notice.missingProgram}"`
    : noticeSummary(notice),
})

const hasFailed = ({ state, lastState }: ContainerStatus): boolean =>
  Boolean((state?.terminated ?? lastState?.terminated)?.exitCode)

/**
 * Tells whether a container has failed or may be stuck. A running one may be stuck if it is not ready or is meant to
 * end, as when the script of an init container or a Job retries the missing command for ever.
 */
function isInTrouble(pod: Pod, status: ContainerStatus): boolean {
  const mustEnd = pod.spec.restartPolicy !== 'Always'
  return hasFailed(status) || (status.state?.running !== undefined && (mustEnd || !status.ready))
}

/** Finds a command that is not modelled, and that kept a container of the Pod from starting, or made it fail or get stuck. */
function gapInMainProcess(world: World, pod: Pod): ProgramGap | undefined {
  const machine = getSorted(world.machines, pod.spec.nodeName ?? '')
  if (!machine) return undefined
  const uid = uidOnMachine(pod)
  const raised = allContainerStatuses(pod)
    .filter((status) => isInTrouble(pod, status))
    .flatMap(({ name }) => {
      // Only the notices that come with the log are needed, so none of its lines are requested.
      const log = readContainerLog(machine, uid, name, { tailLines: 0 })
      return ('text' in log && log.notices) || []
    })
  const notice = startRefusals(machine, uid)[0] ?? raised.find(isRefusal)
  return notice && gapOf(world, pod, notice)
}

function probeAndHookCommandsOf(container: Container): readonly string[] {
  const { readinessProbe, livenessProbe, startupProbe, lifecycle } = container
  const handlers = [readinessProbe, livenessProbe, startupProbe, lifecycle?.postStart, lifecycle?.preStop]
  return handlers.flatMap((handler) => handler?.exec?.command ?? [])
}

/** Reads the name of the program from a notice. It comes first, as in `curl: kubefold does not model …`, or is in quotes. */
const programOf = ({ missingProgram, text }: Notice): string =>
  baseName(missingProgram ?? /^([^\s:]+):/.exec(text)?.[1] ?? /"([^\s"]+)/.exec(text)?.[1] ?? '')

/**
 * Finds a command that is not modelled in the probes and lifecycle hooks of a Pod. A node does not record which Pod
 * such a refusal came from, so it is matched by the name of the program.
 */
function gapInProbeOrHook(world: World, pod: Pod, refusals: readonly Notice[]): ProgramGap | undefined {
  const commands = allContainers(pod).flatMap(probeAndHookCommandsOf)
  const words = commands.flatMap((command) => command.split(/[^\w./+-]+/).filter(Boolean)).map(baseName)
  const notice = refusals.find((one) => words.includes(programOf(one)))
  return notice && gapOf(world, pod, notice)
}

/**
 * Records the gaps of the containers that have failed since `before`. It is called after each fact, because the Pods of a failed Job may be
 * gone by the time of a violation.
 */
export function observeProgramGaps(run: CheckRun, before: World): void {
  const { world } = run
  const { revision } = before.server.store
  if (world.server.store.revision === revision) return
  for (const { resource, after } of objectChangesSince(world.server.store, revision) ?? []) {
    if (resource !== 'pods' || !after || !allContainerStatuses(after as Pod).some(hasFailed)) continue
    const gap = gapInMainProcess(world, after as Pod)
    if (gap) run.programGaps = distinctBy([...(run.programGaps ?? []), gap], ({ workload }) => workload)
  }
}

/**
 * Lists all gaps of the run: those that were recorded earlier, those of the containers now, and those of probes and
 * hooks.
 */
function programGapsIn({ world, initial, programGaps = [] }: CheckRun): readonly ProgramGap[] {
  // Some clusters, such as the preset `laptop`, run any image that may exist (`unknownImages: 'plausible'`). There, a
  // probe or a hook that kubefold cannot run succeeds, so its refusal cannot have caused a failure.
  const refusals = sortedValues(world.machines).flatMap((machine) =>
    runsPlausibleImages(machine) ? [] : (machine.notices ?? []).filter(isRefusal),
  )
  const inProbesAndHooks = (refusals.length > 0 ? [world, initial.world] : []).flatMap((state) =>
    allPods(state).flatMap((pod) => gapInProbeOrHook(state, pod, refusals) ?? []),
  )
  return [...programGaps, ...allPods(world).flatMap((pod) => gapInMainProcess(world, pod) ?? []), ...inProbesAndHooks]
}

/** The Jobs and the CronJobs that the expectation is about. */
export const jobsBehind = (expectation: Expectation, state: Snapshot): readonly KubeObject[] => [
  ...jobsSeenBy(expectation, state),
  ...cronJobsSeenBy(expectation, state),
]

/**
 * Returns the workloads whose objects the expectation reads, and those which these may call. Each is given by its
 * title, such as `Deployment shop/web`.
 */
export function workloadsConcerning(
  run: Pick<CheckRun, 'initial'>,
  expectation: Expectation,
  state: Snapshot,
): ReadonlySet<string> {
  const seen = [
    ...conditionsOf(expectation).flatMap((one) => objectsSeenBy(one, state)),
    ...jobsBehind(expectation, state),
  ]
  return new Set([
    ...seen.map((object) => workloadOfObject(state.world, object)),
    ...workloadsBehind([expectation], state, state.world),
    ...workloadsBehind([expectation], run.initial, state.world),
  ])
}

/** Finds the gap that may have caused a violation of the expectation in this state. */
export function programGapBehind(run: CheckRun, expectation: Expectation, state: Snapshot): ProgramGap | undefined {
  if (!dependsOnRunningPods(expectation) && expectation.is !== 'converges') return undefined
  const gaps = programGapsIn(run)
  // A `converges` is about the whole cluster, so any gap may be the cause, and the first is reported.
  if (gaps.length === 0 || expectation.is === 'converges') return gaps[0]
  const concerned = workloadsConcerning(run, expectation, state)
  return gaps.find(({ workload }) => concerned.has(workload))
}

/**
 * Matches the commands that wait for objects which the script does not name: any use of `helm`, and a `kubectl wait` or
 * `kubectl rollout status` that selects them by label, by file or with `--all`.
 */
const WAITS_FOR_UNNAMED_OBJECTS = /\bhelm\b|\b(?:wait|rollout status)\b.*\s(?:-l|-f|--selector|--all|--filename)/

/** Finds the gap that may have made a script fail, such as one that runs `kubectl wait` for a Job. */
export function programGapBehindScript(run: CheckRun, script: string): ProgramGap | undefined {
  const words = script.split(/[^a-z0-9-]+/)
  return programGapsIn(run).find(
    ({ workload }) => WAITS_FOR_UNNAMED_OBJECTS.test(script) || words.includes(baseName(workload)),
  )
}

/** Whether the expectation reads the status of Jobs, or counts Pods, which may be those of Jobs. */
const readsProgressOfJobs = (expectation: Expectation): boolean =>
  conditionsOf(expectation).some((one) =>
    listsKind(one, 'Job') ? one.readsStatus : one.readsCounts && listsKind(one, 'Pod'),
  )

/**
 * Marks the expectations about Jobs with a gap as unconfirmed, at the end of a run without a violation. For example, Jobs that fail at once
 * never overlap, so the run does not show that the real ones never would.
 */
export function reportProgramGaps({ programGaps, monitors }: CheckRun, state: Snapshot): void {
  if (!programGaps) return
  for (const monitor of monitors) {
    const { expectation } = monitor
    if (!readsProgressOfJobs(expectation)) continue
    const workloads = jobsBehind(expectation, state).map((job) => workloadOfObject(state.world, job))
    const gap = programGaps.find(({ workload }) => workloads.includes(workload))
    if (gap) monitor.unconfirmed ??= gap
  }
}
