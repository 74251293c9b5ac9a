/**
 * Unusual right solutions and near misses, from grading-cases/CHAPTER.yaml. Each case grades one task once, so it costs much less than a
 * script in an exercise's alternatives/ or mistakes/.
 */
import { globSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { describe, expect, test } from 'vitest'
import '../../engine/parts/index.ts'
import { type ExerciseFolder, readExerciseFolder } from '../../cli/exercise/folder.ts'
import { initialWorld } from '../../cli/exercise/proofs.ts'
import type { Task } from '../../engine/grading/exercise.ts'
import { gradeWorld } from '../../engine/grading/grade.ts'
import { typeScript } from '../../engine/grading/scripts.ts'
import { gradingOf } from '../../engine/grading/setup.ts'
import { parseYaml } from '../../engine/std/yaml.ts'

interface Case {
  readonly title: string
  readonly task: string
  /** The key of the expected feedback. Without it, the task must be met. */
  readonly failsWith?: string
  /** If set, the reference solution runs first, with these replacements. */
  readonly solution?: Readonly<Record<string, string>>
  readonly run?: string
}

function casesIn(file: string): Readonly<Record<string, readonly Case[]>> {
  const parsed = parseYaml(readFileSync(file, 'utf8'))
  if (!parsed.ok) throw new Error(`${file}: ${parsed.problem.message}`)
  return parsed.value as unknown as Record<string, Case[]>
}

function scriptOf(folder: ExerciseFolder, { solution, run = '' }: Case): string {
  let script = solution ? folder.solution : ''
  for (const [from, to] of Object.entries(solution ?? {})) {
    expect(script).toContain(from)
    script = script.replaceAll(from, () => to)
  }
  return `${script}\n${run}\nsleep 60`
}

const withNeeds = (tasks: readonly Task[], id: string): readonly Task[] =>
  tasks
    .filter((task) => task.id === id)
    .flatMap((task) => [...task.needs.flatMap((need) => withNeeds(tasks, need)), task])

for (const file of globSync(join(import.meta.dirname, 'grading-cases/*.yaml')))
  describe.each(Object.entries(casesIn(file)))('%s', (name, cases) => {
    const folder = readExerciseFolder(join(import.meta.dirname, '../../exercises', basename(file, '.yaml'), name))
    test.each(cases)('$task: $title', (one) => {
      // Without the other tasks, their objects would count as bystanders.
      const { protect: _, ...whole } = folder.exercise
      const exercise = { ...whole, tasks: withNeeds(whole.tasks, one.task) }
      const initial = initialWorld(folder)
      const [world] = typeScript(initial, scriptOf(folder, one))
      const { unmet } = gradeWorld(exercise, world, gradingOf(exercise, initial, world)).tasks.at(-1)!
      expect(unmet?.says, JSON.stringify(unmet?.facts)).toBe(one.failsWith)
    })
  })
