/**
 * Runs a plan on the real cluster.
 *
 * The pauses of the course add up to hours. So a pause ends once the real Pods are in the same states as the simulated ones. If the next
 * commands then print something else, those that only read are repeated for the rest of the pause. So is the first write, if it failed.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Pod } from '../../engine/api/types.generated.ts'
import { ADD_ONS } from '../../engine/cluster/presets/add-ons.ts'
import { type Millis, seconds } from '../../engine/std/time.ts'
import type { Procedure } from '../../lessons/site/build/real-cluster/procedures.ts'
import { INTERRUPTIONS } from '../../lessons/site/build/real-cluster/results.ts'
import { commandOf } from '../../lessons/transcript.ts'
import { compare, type Printed, summarisePods } from './compare.ts'
import { openShell, type Shell } from './confined-shell.ts'
import { equalNodesOf, LONGEST_WAIT, type Plan, type PlannedStep } from './plan.ts'
import type { RealCluster } from './real-cluster.ts'

export type RecordedCommand =
  | { readonly command: string; readonly ours: Printed; readonly real: Printed }
  | { readonly command: string; readonly reason: string }

export interface Recording {
  readonly commands: readonly RecordedCommand[]
  readonly finalPods?: { readonly ours: string; readonly real: string }
}

/** Real containers start more slowly than simulated ones, so a pause may last this much longer. */
const ALLOWANCE = seconds(10)
const SETTLING_TIME = seconds(45)

const PODS = '/api/v1/pods'

const READS = /\bkubectl (?:-n \S+ )?(?:get|describe|logs|events|top|auth|exec)\b|^curl /
const WRITES = /\b(?:apply|create|replace|delete|patch|label|set|insert|rpush|kill|rm)\s|>>/i

/** Ends the replay of one procedure. Its message is the reason for the remaining commands. */
class CannotContinue extends Error {}

/** The images in the Pods' specs whose containers are, or are not, waiting for a failed pull. */
const imagesOf = (pods: readonly Pod[], hasFailed: boolean): readonly (string | undefined)[] =>
  pods.flatMap(({ spec, status }) =>
    [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]
      .filter(({ state, imageID }) => (hasFailed ? state?.waiting?.reason?.includes('ImagePull') : imageID))
      .map(
        ({ name }) => [...(spec?.initContainers ?? []), ...spec!.containers].find((one) => one.name === name)?.image,
      ),
  )

function assertImages(real: readonly Pod[], ours: readonly Pod[]): void {
  const missing = imagesOf(real, true).find((image) => imagesOf(ours, false).includes(image))
  if (missing) throw new CannotContinue(`needs an image (${missing})`)
}

const countStarting = (pods: readonly Pod[]): number =>
  pods.filter(({ status }) =>
    status?.containerStatuses?.some((one) => one.state?.waiting?.reason === 'ContainerCreating'),
  ).length

/** Returns the summary of the real Pods, once it matches or the time is over. Containers that are still being created get more time. */
async function awaitPods(cluster: RealCluster, ours: readonly Pod[], patience: Millis): Promise<string> {
  const deadline = Date.now() + patience
  for (;;) {
    const pods = await cluster.list<Pod>(PODS)
    assertImages(pods, ours)
    const summary = summarisePods(pods)
    if (summary === summarisePods(ours)) return summary
    if (Date.now() >= deadline && countStarting(pods) <= countStarting(ours)) return summary
    if (Date.now() >= deadline + SETTLING_TIME) throw new CannotContinue(INTERRUPTIONS.timeout)
    await sleep(seconds(1))
  }
}

async function prepare(cluster: RealCluster, shell: Shell, { files }: Procedure, plan: Plan): Promise<void> {
  for (const [path, text] of Object.entries({ ...ADD_ONS, ...files, '.kube/config': cluster.kubeconfig }))
    await shell.save(path, text)
  for (const [at, command] of plan.setup.entries()) {
    if (at > 0) await sleep(seconds(command.startsWith('kubectl apply') ? 1 : 5))
    const { output, code } = await shell.run(command, LONGEST_WAIT)
    if (code !== 0) throw new CannotContinue(`${INTERRUPTIONS.scene} (${output.trim().split('\n').at(-1)})`)
  }
  await awaitPods(cluster, plan.initialPods, SETTLING_TIME)
}

export async function replay(cluster: RealCluster, procedure: Procedure, plan: Plan): Promise<Recording> {
  const shell = openShell(cluster.network)
  const commands: RecordedCommand[] = []
  let endOfPause = 0
  /** A command that waits may also have to wait for what the pause skipped. */
  let lastPause = 0
  let hasWrittenSincePause = false

  async function runCommand(command: string, { ours, duration }: PlannedStep): Promise<Printed> {
    const onlyReads = READS.test(command) && !WRITES.test(command)
    const mayBeEarly = !hasWrittenSincePause && ours.code === 0
    hasWrittenSincePause ||= !onlyReads
    // The simulator shows the first output of a background command with that command.
    const typed = command.endsWith('&') ? `${command} sleep 3` : command
    for (let delay = seconds(1); ; delay *= 2) {
      const real = await shell.run(typed, duration + lastPause + seconds(90))
      const isRepeatable = real.code !== null && (onlyReads || (real.code !== 0 && mayBeEarly))
      const left = endOfPause - Date.now()
      if (!isRepeatable || left <= 0 || compare(ours, real, equalNodesOf(procedure)) === 'agreed') return real
      await sleep(Math.min(delay, left, ALLOWANCE))
    }
  }

  async function runPlanned(planned: PlannedStep): Promise<void> {
    const { step, ours, duration, pods, reason } = planned
    const command = commandOf(step)
    if (step.file !== undefined) await shell.save(step.file, step.lines.join('\n'))
    else if (command === undefined) {
      hasWrittenSincePause = false
      lastPause = duration
      endOfPause = Date.now() + Math.min(duration, LONGEST_WAIT) + ALLOWANCE
      await sleep(Math.min(duration, seconds(2)))
      await awaitPods(cluster, pods, endOfPause - Date.now())
      endOfPause = Math.max(endOfPause, Date.now() + ALLOWANCE)
    } else if (reason) commands.push({ command, reason })
    else {
      const real = await runCommand(command, planned)
      if (real.code !== ours.code) assertImages(await cluster.list<Pod>(PODS), pods)
      if (real.code === null) throw new CannotContinue(INTERRUPTIONS.timeout)
      commands.push({ command, ours, real })
    }
  }

  try {
    await prepare(cluster, shell, procedure, plan)
    if (plan.setup.length > 0) endOfPause = Date.now() + ALLOWANCE
    for (const planned of plan.steps) await runPlanned(planned)
    if (!plan.finalPods) return { commands }
    await sleep(seconds(2))
    const real = await awaitPods(cluster, plan.finalPods, seconds(60) + ALLOWANCE)
    return { commands, finalPods: { ours: summarisePods(plan.finalPods), real } }
  } catch (error) {
    if (!(error instanceof CannotContinue)) throw error
    const rest = plan.steps.filter(({ step }) => commandOf(step) !== undefined).slice(commands.length)
    for (const { step, reason = error.message } of rest) commands.push({ command: commandOf(step)!, reason })
    return { commands }
  } finally {
    shell.close()
  }
}
