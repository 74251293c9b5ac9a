/** The benchmark goals of `kubefold grade`. They compare real times, so they need two idle cores. */
import '../../engine/parts/index.ts'
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { availableParallelism, tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { readExerciseFolder } from '../../cli/exercise/folder.ts'
import { initialWorld } from '../../cli/exercise/proofs.ts'
import type { Gradebook } from '../../cli/grade/gradebook.ts'
import { commandsOf } from '../../engine/grading/prose.ts'
import { SUBMISSION_FORMAT } from '../../lessons/shared/submission.ts'
import { recordSession } from '../../tests/helpers/record-session.ts'
import type { Goal, OnProgress } from './goal.ts'

const COMMAND = fileURLToPath(new URL('../../cli/bin/kubefold.js', import.meta.url))
const WORKLOADS = fileURLToPath(new URL('../../exercises/03-workloads', import.meta.url))
const PODS = fileURLToPath(new URL('../../exercises/01-pods', import.meta.url))
const EXERCISES = 8
const FEW = 10
const MANY = 30

/** Each learner types the solutions at another speed, so that no two replays are the same. */
function writeSubmissions(root: string, paths: readonly string[]): readonly string[] {
  const byExercise = paths.map(readExerciseFolder).map((folder) => {
    const { id, seed } = folder.exercise
    const origin = { preset: `exercise:https://example.com/${id}/`, seed }
    return Array.from({ length: MANY }, (_, learner) => ({
      exercise: id,
      session: recordSession(origin, initialWorld(folder), commandsOf(folder.solution), 5000 + 37 * learner),
    }))
  })
  return Array.from({ length: MANY }, (_, learner) => {
    const file = join(root, `${learner}.json`)
    const sessions = byExercise.map((all) => all[learner])
    writeFileSync(file, JSON.stringify({ kubefoldSubmission: SUBMISSION_FORMAT, name: `Learner ${learner}`, sessions }))
    return file
  })
}

function secondsToGrade(files: readonly string[], paths: readonly string[], jobs: number): number {
  const argv = [COMMAND, 'grade', ...files, ...paths.map((path) => `--exercises=${path}`), '--json', `--jobs=${jobs}`]
  const startedAt = performance.now()
  const { stdout, stderr, status } = spawnSync(process.execPath, argv, { encoding: 'utf8' })
  const elapsed = (performance.now() - startedAt) / 1000
  if (status !== 0) throw new Error(`kubefold grade exited with ${status}: ${stderr}`)
  const failed = (JSON.parse(stdout) as Gradebook).learners.find(({ solved }) => solved !== EXERCISES)
  if (failed) throw new Error(`kubefold grade gave ${failed.name} ${failed.total} of ${EXERCISES} for the solutions`)
  return elapsed
}

type Times = readonly [few: number, many: number, twoJobs: number]

function measureTimes(rounds: number, onProgress: OnProgress): Times {
  const root = mkdtempSync(join(tmpdir(), 'kubefold-grade-'))
  try {
    const paths = [WORKLOADS, PODS]
      .flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)))
      .slice(0, EXERCISES)
    onProgress('recording the sessions')
    const files = writeSubmissions(root, paths)
    // In a clone, the first run may have to bundle the command.
    spawnSync(process.execPath, [COMMAND, 'version'])
    const best = (learners: number, jobs: number): number => {
      onProgress(`${learners} learners, --jobs ${jobs}`)
      return Math.min(...Array.from({ length: rounds }, () => secondsToGrade(files.slice(0, learners), paths, jobs)))
    }
    return [best(FEW, 1), best(MANY, 1), best(MANY, 2)]
  } finally {
    rmSync(root, { recursive: true })
  }
}

let times: Times | undefined

const against = (one: number, other: number): string => `${one.toFixed(1)} s against ${other.toFixed(1)} s`

export const GRADE_GOALS: readonly Goal[] = [
  {
    name: 'grade',
    title: `grade ${MANY} learners against ${FEW}`,
    unit: 'x',
    must: MANY / FEW,
    stretch: 2.5,
    better: 'lower',
    async measure({ rounds }, onProgress) {
      times ??= measureTimes(rounds, onProgress)
      const [few, many] = times
      return { value: many / few, details: `${EXERCISES} exercises each: ${against(many, few)}` }
    },
  },
  {
    name: 'grade-jobs',
    title: 'grade with two jobs against one',
    unit: 'x',
    must: 1.4,
    stretch: 1.8,
    better: 'higher',
    async measure({ rounds }, onProgress) {
      if (availableParallelism() < 2) return { value: undefined, details: 'not measured: this machine has one core' }
      times ??= measureTimes(rounds, onProgress)
      const [, many, twoJobs] = times
      return { value: many / twoJobs, details: `${MANY} learners: ${against(twoJobs, many)}` }
    },
  },
]
