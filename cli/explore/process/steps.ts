/**
 * Performs the steps of an Exploration with kubectl in a simulated terminal, whose requests wait for the process's
 * webhooks.
 *
 * A script stops at the first command that fails. When its step is repeated, it goes on after errors, and only its last
 * command must succeed. A step with `apply` still applies the remaining objects if the API server rejects one. A
 * command such as `kubectl wait` can wait for up to `STEP_TIMEOUT` of simulated time, which passes at `WAITING_SPEED`.
 */
import { setTimeout } from 'node:timers/promises'
import { findFiles } from '../../../engine/check/checks/inputs/step-files.ts'
import { describeCheckInput } from '../../../engine/check/findings/checks/invalid-check-input.ts'
import { loadApplications } from '../../../engine/check/load/discovery/discover.ts'
import { mergeLoaded } from '../../../engine/check/model/applications/application.ts'
import type { FileTree } from '../../../engine/check/model/files/file-tree.ts'
import { HOST_TERMINAL } from '../../../engine/cluster/host-webhooks.ts'
import { nextStop } from '../../../engine/cluster/terminal/next-stop.ts'
import { isAtPrompt, newTerminal } from '../../../engine/cluster/terminal/terminal.ts'
import { terminalOf, type World, withTerminal } from '../../../engine/cluster/world.ts'
import { MAIN_TASK } from '../../../engine/shell/state.ts'
import { formatDuration } from '../../../engine/std/duration.ts'
import { stringifyJson } from '../../../engine/std/int64.ts'
import { sortedValues } from '../../../engine/std/sorted.ts'
import { type Millis, minutes, seconds } from '../../../engine/std/time.ts'
import type { LiveWorld } from '../../simulation/live-world.ts'
import { rejectProblems, requireNoErrors } from './errors.ts'
import type { ManifestFile, Prepared, StepResult } from './session.ts'
import type { Exploration, ExplorationStep } from './spec.ts'

function manifestFilesOf(tree: FileTree, step: ExplorationStep, index: number): readonly ManifestFile[] {
  if ('run' in step) return []
  const sources = 'apply' in step ? step.apply : step.delete
  const { manifests, findings } = mergeLoaded(loadApplications(tree, sources))
  requireNoErrors(`cannot read the manifests of step "${step.name}"`, findings)
  const files: ManifestFile[] = []
  function beginFile(source: string): void {
    files.push({ step: step.name, path: `.steps/${index}-${files.length}.json`, source, items: [] })
  }
  for (const { object, place } of manifests) {
    if (files.at(-1)?.source !== place.file) beginFile(place.file)
    files.at(-1)!.items.push(object)
  }
  if (files.length === 0) beginFile(step.name)
  return files
}

/** The manifests of `apply` and `delete`, and the files that scripts name. */
export function readStepFiles(spec: Exploration, tree: FileTree): Pick<Prepared, 'stepFiles' | 'manifestFiles'> {
  const steps = spec.steps.flatMap((step, index) =>
    'run' in step ? [{ run: step.run, at: 0, path: ['steps', String(index)] }] : [],
  )
  const { files, problems } = findFiles(tree, tree.normalize(spec.directory), { steps })
  const fix = 'Name files that exist, relative to the folder of this file, or use "apply".'
  const located = problems.map(({ path, cause }) => ({ path, message: describeCheckInput(cause).message, fix }))
  if (located.length > 0) rejectProblems(spec, located)
  const manifestFiles = spec.steps.flatMap((step, index) => manifestFilesOf(tree, step, index))
  const lists = manifestFiles.map(({ path, items }) => [path, stringifyJson({ apiVersion: 'v1', kind: 'List', items })])
  return { stepFiles: { ...files, ...Object.fromEntries(lists) }, manifestFiles }
}

/** When a step is repeated, what it has already done may fail with AlreadyExists or NotFound. */
function lineOf(files: readonly ManifestFile[], step: ExplorationStep, isRepeated: boolean): string {
  if ('run' in step) return isRepeated ? step.run : `set -e; ${step.run}`
  const flags = files.map(({ path }) => `-f ${path}`).join(' ')
  return 'apply' in step
    ? `kubectl apply ${flags}`
    : `kubectl delete --wait=false --ignore-not-found=${isRepeated} ${flags}`
}

const STEP_TIMEOUT: Millis = minutes(5)

/** A command that takes longer is waiting for something, as `kubectl wait` does, and the process needs real time for that. */
const UNPACED: Millis = seconds(1)

/** Simulated seconds per real second while a command waits. */
const WAITING_SPEED = 10

const POLL_MS = 2

const awaitsWebhook = ({ hostWebhooks }: World): boolean => (hostWebhooks?.waiting.size ?? 0) > 0

/** Whether a request from a terminal is waiting for a webhook. */
const isHeld = ({ hostWebhooks }: World): boolean =>
  hostWebhooks !== undefined &&
  sortedValues(hostWebhooks.waiting).some(({ work }) => 'fact' in work && 'terminal' in work.fact)

const hasEnded = (world: World): boolean => !isHeld(world) && isAtPrompt(terminalOf(world, HOST_TERMINAL), world.now)

/** Returns whether the command ended in time. */
async function runUntilPrompt(live: LiveWorld, isClosed: () => boolean): Promise<boolean> {
  const start = live.now().now
  const wallStart = performance.now()
  for (let world = live.now(); !hasEnded(world); world = live.now()) {
    if (isClosed() || world.now - start >= STEP_TIMEOUT) return false
    const limit = Math.floor(start + UNPACED + (performance.now() - wallStart) * WAITING_SPEED)
    const next = nextStop(world, HOST_TERMINAL, limit)
    if (!awaitsWebhook(world)) live.skipTo(next)
    if (awaitsWebhook(world) || next >= limit || live.now() === world) await setTimeout(POLL_MS)
  }
  return true
}

export async function performStep(
  { stepFiles, manifestFiles }: Prepared,
  live: LiveWorld,
  step: ExplorationStep,
  isRepeated: boolean,
  isClosed: () => boolean,
): Promise<StepResult> {
  const files = manifestFiles.filter((file) => file.step === step.name)
  live.change((world) => [withTerminal(world, HOST_TERMINAL, newTerminal(stepFiles)), undefined])
  live.act({ type: 'line/entered', terminal: HOST_TERMINAL, line: lineOf(files, step, isRepeated) })
  const isFinished = await runUntilPrompt(live, isClosed)
  const { printed, shell } = terminalOf(live.now(), HOST_TERMINAL)
  const transcript = sortedValues(printed)
    .flatMap(({ stream, text }) => (stream === 'typed' ? [] : text))
    .join('')
  const output = files.reduce((text, { path, source }) => text.replaceAll(path, () => source), transcript)
  if (isFinished) return { ok: shell.tasks[MAIN_TASK]!.scope.lastCode === 0, output }
  return {
    ok: false,
    output: `${output}The step did not finish within ${formatDuration(STEP_TIMEOUT)} of simulated time.\n`,
  }
}
