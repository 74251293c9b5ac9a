/** Runs the enabled lints on every subject, and turns their results into findings. */
import { groupBy } from '../../std/group-by.ts'
import type { Finding } from '../manifests/finding.ts'
import { titleOf } from '../manifests/identity.ts'
import { annotationFindings, isIgnored } from './ignore.ts'
import { indexScene } from './indexed-scene.ts'
import type { Context, Problem, Result } from './lint.ts'
import { type Choice, isEnabled, LINTS, type NamedLint } from './lints.ts'
import type { Scene } from './scene.ts'
import { type Entry, type Subject, subjectsOf } from './subjects.ts'

function problemsOf(result: Result): readonly Problem[] {
  if (!result) return []
  if (typeof result === 'string') return [{ message: result }]
  if ('message' in result) return [result]
  return [...new Map(result.map((problem) => [problem.message, problem])).values()]
}

function warningOf({ name, lint }: NamedLint, { applied }: Entry, subject: Subject, problem: Problem): Finding {
  return {
    severity: 'warning',
    lint: lint.formerName ?? name,
    ...(lint.formerName && { rule: name }),
    place: applied.manifest.placeOf([...subject.path, ...lint.field.split('.')], problem.value),
    object: titleOf(applied.manifest),
    message: problem.message,
    because: [...(problem.details ?? []), lint.why],
    fix: problem.fix ?? lint.fix,
  }
}

const crashNote = ({ name }: NamedLint, { applied }: Entry, error: unknown): Finding => ({
  severity: 'note',
  rule: 'lint-failed',
  place: applied.manifest.place,
  object: titleOf(applied.manifest),
  message: `the lint "${name}" failed with an internal error, so its results may be incomplete`,
  because: [error instanceof Error ? error.message : String(error)],
  fix: `This is a bug in kubefold. Please report it with this manifest. To skip the lint, pass --lint ${name}=off.`,
})

/** A lint that throws is reported once, and still runs on the other subjects. */
export function runLints(input: Scene, lints: readonly NamedLint[]): readonly Finding[] {
  const scene = indexScene(input)
  const bySubject = groupBy(lints, ({ lint }) => lint.subject)
  const crashes = new Map<string, Finding>()
  const run = (named: NamedLint, entry: Entry, subject: Subject, context: Context): readonly Finding[] => {
    const isOff = !input.keepsIgnored && isIgnored(entry.object, named)
    if (isOff || (named.lint.onlyIn && scene.hasError(entry))) return []
    try {
      const check = named.lint.check as (subject: unknown, context: Context) => Result
      return problemsOf(check(subject.value, context)).map((problem) => warningOf(named, entry, subject, problem))
    } catch (error) {
      if (!crashes.has(named.name)) crashes.set(named.name, crashNote(named, entry, error))
      return []
    }
  }
  const warnings = scene.entries.flatMap((entry) => {
    const context = { scene, object: entry.object, source: entry.applied.manifest.object, pod: entry.pod }
    return subjectsOf(entry).flatMap((subject) =>
      (bySubject.get(subject.kind) ?? []).flatMap((named) => run(named, entry, subject, context)),
    )
  })
  return [...warnings, ...crashes.values()]
}

/** Earlier choices take precedence. */
export function findLints(scene: Scene, choices: readonly Choice[]): readonly Finding[] {
  const mode = scene.isStatic ? 'static' : 'simulation'
  const lints = LINTS.filter((named) => (named.lint.onlyIn ?? mode) === mode && isEnabled(named, choices))
  return [...runLints(scene, lints), ...scene.applied.flatMap(annotationFindings)]
}
