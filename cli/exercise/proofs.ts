/**
 * Defines the tests ("proofs") of a course exercise: no task is met in the scene, each solution script meets all tasks,
 * and each script in mistakes/ is caught. `kubefold exercise test` and the tests of the course both run them.
 */

import type { World } from '../../engine/cluster/world.ts'
import { type GradeResult, type TaskResult, verifyScene } from '../../engine/grading/grade.ts'
import { CHECK_MESSAGES, formatCheckMessage } from '../../engine/grading/messages.ts'
import { commandsOf, listedFilesOf } from '../../engine/grading/prose.ts'
import { errorsIn, typeScript } from '../../engine/grading/scripts.ts'
import { gradeWhenSettled } from '../../engine/grading/settle.ts'
import { beginExercise } from '../../engine/grading/setup.ts'
import { causeOfFailedScene, causeOfUnmetTask } from '../../engine/grading/task-cause.ts'
import { DATA_FIELDS, variantCount } from '../../engine/grading/variants.ts'
import { counted } from '../../engine/std/plural.ts'
import { unknownName } from '../arguments/suggest.ts'
import { type ExerciseFolder, variantOf } from './folder.ts'

/** Each entry names its file. */
export interface Findings {
  readonly problems: readonly string[]
  /** Warnings: exit codes that differ from their `# exit` comments, and a `sleep` at the end of a solution. */
  readonly exitProblems?: readonly string[]
  /** The cluster that a solution leaves with the exercise's own seed. */
  readonly solved?: World
}

export interface Proof {
  readonly title: string
  readonly run: () => Findings
}

const begin = ({ exercise, scene }: ExerciseFolder, seed: number): World => beginExercise(exercise, scene, seed)

/** Worlds are immutable, so the proofs of an exercise share one initial state. Only the latest is kept. */
let latest: { readonly folder: ExerciseFolder; readonly world: World } | undefined

export function initialWorld(folder: ExerciseFolder, seed = folder.exercise.seed): World {
  if (seed !== folder.exercise.seed) return begin(folder, seed)
  if (latest?.folder !== folder) latest = { folder, world: begin(folder, seed) }
  return latest.world
}

interface Played extends GradeResult {
  readonly initial: World
  readonly settled: World
  readonly errors: readonly string[]
  readonly exitProblems: readonly string[]
}

function play(folder: ExerciseFolder, script: string, seed?: number): Played {
  const initial = initialWorld(folder, seed)
  const [world, exitProblems] = typeScript(initial, script)
  const [result, settled] = gradeWhenSettled(folder.exercise, initial, world)
  return { ...result, initial, settled, errors: errorsIn(world, initial), exitProblems }
}

const feedbackOf = ({ prose }: ExerciseFolder, failure: TaskResult['unmet']): string =>
  failure ? formatCheckMessage(failure.says, failure.facts, 'en', prose['en.mdx']?.messages) : ''

function startProblems(folder: ExerciseFolder): readonly string[] {
  const failure = verifyScene(folder.exercise, initialWorld(folder))
  const cause = failure && causeOfFailedScene(initialWorld(folder), folder.exercise.verify, failure)
  const met = play(folder, '').tasks.filter(({ state }) => state === 'met')
  return [
    ...(failure ? [`exercise.yaml: scene.verify: ${feedbackOf(folder, failure)}${cause ? ` ${cause}` : ''}`] : []),
    ...met.map(
      ({ id }) => `exercise.yaml: tasks.${id}: met before the learner starts. Tighten its check, or add "needs".`,
    ),
  ]
}

const MAX_ERROR_LINES = 5

/** A learner does not wait after the last command, so a solution that has to wait hides a fault of the grader. */
function finalSleepProblems(script: string): readonly string[] {
  const last = commandsOf(script).findLast((line) => !line.trim().startsWith('#')) ?? ''
  const sleep = /(?:^|;|&&)\s*(sleep\s+[\d.]+[smhd]?)\s*;?\s*(?:#.*)?$/.exec(last)?.[1]
  return sleep ? [`ends with "${sleep}". Remove it: the cluster is given time to settle before it is graded.`] : []
}

function testSolution(folder: ExerciseFolder, file: string, script: string, seed = folder.exercise.seed): Findings {
  const { tasks, errors, exitProblems, initial, settled } = play(folder, script, seed)
  const run = `seed ${seed}${folder.variant === 0 ? '' : ` in variant ${folder.variant}`}`
  const problems = tasks
    .filter(({ state }) => state !== 'met')
    .map(({ id, unmet }) => {
      const task = folder.exercise.tasks.find((one) => one.id === id)!
      const cause = unmet && causeOfUnmetTask(settled, { task, failure: unmet, initial }, 'en')
      return `${file}: task "${id}" is not met with ${run}: ${feedbackOf(folder, unmet)}${cause ? ` ${cause}` : ''}`
    })
  const printed = errors.slice(0, problems.length === 0 ? 0 : MAX_ERROR_LINES).map((line) => `${file} printed: ${line}`)
  const warnings = [...exitProblems, ...finalSleepProblems(script)]
  return {
    problems: [...problems, ...printed],
    exitProblems: warnings.map((problem) => `${file}: ${problem}`),
    solved: settled,
  }
}

/** Each further seed takes the next variant. */
function testSolutionWithSeeds(folder: ExerciseFolder, seeds: number): Findings {
  const candidates = new Set([folder.exercise.seed, ...Array.from({ length: seeds }, (_, at) => at + 1)])
  const exitProblems = new Set<string>()
  let solved: World | undefined
  for (const [at, seed] of [...candidates].slice(0, seeds).entries()) {
    const variant = (folder.variant + at) % variantCount(folder.exercise.vary)
    const varied = variant === folder.variant ? folder : variantOf(folder, variant)
    const findings = testSolution(varied, 'solution.sh', varied.solution, seed)
    if (findings.problems.length > 0) return findings
    solved ??= findings.solved
    for (const problem of findings.exitProblems ?? []) exitProblems.add(problem)
  }
  return { problems: [], exitProblems: [...exitProblems], ...(solved && { solved }) }
}

function mistakeProblems(folder: ExerciseFolder, file: string, script: string): readonly string[] {
  const [, id] = /^# catches: (\S+)/m.exec(script) ?? []
  const [, message] = /^# message: (\S+)/m.exec(script) ?? []
  if (!id) {
    const ids = folder.exercise.tasks.map((task) => task.id).join(', ')
    return [`${file}: missing the line "# catches: TASK". Add it with the task that this script must fail: ${ids}.`]
  }
  const { tasks } = play(folder, script)
  const task = tasks.find((candidate) => candidate.id === id)
  if (!task)
    return [
      `${file}: catches: ${unknownName(
        'task',
        id,
        tasks.map((other) => other.id),
      )}`,
    ]
  if (!task.unmet)
    return [`${file}: task "${id}" is met despite this mistake. Tighten tasks.${id}.check in exercise.yaml.`]
  if (message === undefined || task.unmet.says === message) return []
  return [
    `${file}: message: task "${id}" fails with "${task.unmet.says}", not "${message}": ${feedbackOf(folder, task.unmet)}`,
  ]
}

export const sceneProofOf = (folder: ExerciseFolder): Proof => ({
  title: 'the scene is as described, and no task is met at the start',
  run: () => ({ problems: startProblems(folder) }),
})

export const solutionProofOf = (folder: ExerciseFolder, seeds: number): Proof => ({
  title: `the solution meets every task, for ${counted(seeds, 'seed')}`,
  run: () => testSolutionWithSeeds(folder, seeds),
})

/** The proofs of the scripts in alternatives/ and mistakes/. */
export const scriptProofsOf = (folder: ExerciseFolder): readonly Proof[] => [
  ...Object.entries(folder.alternatives).map(([file, script]) => ({
    title: `${file} meets every task`,
    run: () => {
      const { solved: _, ...findings } = testSolution(folder, file, script)
      return findings
    },
  })),
  ...Object.entries(folder.mistakes).map(([file, script]) => ({
    title: `${file} is caught`,
    run: () => ({ problems: mistakeProblems(folder, file, script) }),
  })),
]

export const proofsOf = (folder: ExerciseFolder, seeds: number): readonly Proof[] => [
  sceneProofOf(folder),
  solutionProofOf(folder, seeds),
  ...scriptProofsOf(folder),
]

function unlistedFiles({ exercise, scene }: ExerciseFolder): readonly string[] {
  const listed = listedFilesOf(exercise)
  return Object.keys(scene)
    .filter((path) => !listed.includes(path))
    .map((path) => `exercise.yaml: scene.files: add "${path}", because a static server cannot list a folder.`)
}

/** The values of all `message` fields of checks. An object under `admits` is the user's data. */
const messageKeysIn = (value: unknown): readonly string[] =>
  Object.entries(typeof value === 'object' && value !== null ? value : {}).flatMap(([field, inner]) => {
    if (field === 'message') return [String(inner)]
    return DATA_FIELDS.includes(field) ? [] : messageKeysIn(inner)
  })

const undefinedMessages = ({ exercise, prose }: ExerciseFolder): readonly string[] =>
  Object.entries(prose).flatMap(([file, { messages = {} }]) =>
    [...new Set(messageKeysIn(exercise.tasks))]
      .filter((key) => !(key in messages || key in CHECK_MESSAGES.en))
      .map((key) => `${file}: messages.${key}: missing, but exercise.yaml uses it.`),
  )

const sceneErrors = (folder: ExerciseFolder): readonly string[] =>
  errorsIn(initialWorld(folder))
    .filter((line) => !line.startsWith('Warning:'))
    .map((line) => `exercise.yaml: scene.apply: ${line}`)

/** What an exercise needs in order to be played from a static server. */
export const standaloneProofsOf = (folder: ExerciseFolder): readonly Proof[] => [
  {
    title: 'every file is listed, and every message has a text',
    run: () => ({ problems: [...unlistedFiles(folder), ...undefinedMessages(folder)] }),
  },
  { title: 'the API server accepts the scene', run: () => ({ problems: sceneErrors(folder) }) },
]
