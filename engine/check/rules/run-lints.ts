/** Runs the enabled lints on every subject, and turns their results into findings. */

import type { KubeObject } from '../../api/object.ts'
import { groupBy } from '../../std/group-by.ts'
import { lintFailedRule } from '../findings/config/lint-failed.ts'
import type { LintCause } from '../findings/lints/lint-cause.ts'
import { createFinding } from '../findings/rule.ts'
import type { LintSelection } from '../model/applications/config.ts'
import type { Finding } from '../model/findings/finding.ts'
import { withDoubts } from '../model/findings/grade.ts'
import { originalOf } from '../model/objects/applied-manifest.ts'
import { builtInKindOf, nameOf, titleOf } from '../model/objects/identity.ts'
import type { Manifest } from '../model/objects/manifest.ts'
import { annotationFindings, isIgnored } from './ignore-annotations.ts'
import { isDummyValue } from './lints/input/dummy-values.ts'
import { indexLintInput } from './lints/input/indexed-input.ts'
import type { LintContext, LintProblem, LintResult } from './lints/input/lint.ts'
import { applicationManifestsOf, type LintInput } from './lints/input/lint-input.ts'
import { type LintSubject, subjectsOf } from './lints/input/subjects.ts'
import { isEnabled, LINTS, type NamedLint } from './lints/lints.ts'

/** Problems with the same message count once. */
function lintProblemsIn(result: LintResult): readonly LintProblem[] {
  if (!result) return []
  if (typeof result === 'string') return [{ message: result }]
  if ('message' in result) return [result]
  return [...new Map(result.map((problem) => [problem.message, problem])).values()]
}

const fieldOf = (lint: NamedLint['lint'], subject: LintSubject, { path }: LintProblem): readonly string[] => [
  ...subject.path,
  ...(path ?? lint.field.split('.')),
]

function judgesDummyValue(named: NamedLint, subject: LintSubject, problem: LintProblem, context: LintContext): boolean {
  if (named.lint.holdsWithDummyValue || problem.place) return false
  return isDummyValue(context.lintInput, context.manifest, fieldOf(named.lint, subject, problem))
}

function lintFinding(
  { name, lint }: NamedLint,
  manifest: Manifest,
  subject: LintSubject,
  problem: LintProblem,
): Finding {
  const { message, value, doubt, details = [] } = problem
  const path = fieldOf(lint, subject, problem)
  const cause: LintCause = problem.cause ?? { type: 'linted-field', path, value }
  const finding: Finding = {
    severity: problem.impact ?? 'warning',
    rule: name,
    isLint: true,
    ...(problem.isAdvice !== undefined && { isAdvice: problem.isAdvice }),
    place: problem.place ?? manifest.placeOf(path, value),
    object: titleOf(manifest),
    message,
    because: [...details, problem.why ?? lint.why],
    fix: problem.fix ?? lint.fix,
    cause,
    ...(problem.rootCause && { rootCause: problem.rootCause }),
  }
  return withDoubts(finding, doubt ? [doubt] : [])
}

function lintFailedFinding({ name }: NamedLint, manifest: Manifest, thrown: unknown): Finding {
  const location = { place: manifest.place, object: titleOf(manifest) }
  const error = thrown instanceof Error ? thrown.message : String(thrown)
  return createFinding(lintFailedRule, location, { type: 'lint-threw', lint: name, error })
}

/** A lint that throws is reported once, and still runs on the other subjects. */
export function runLints(input: LintInput, lints: readonly NamedLint[]): readonly Finding[] {
  const lintInput = indexLintInput(input)
  const bySubject = groupBy(lints, ({ lint }) => lint.subject)
  const crashes = new Map<string, Finding>()
  const lintsFor = ({ kind }: LintSubject): readonly NamedLint[] => bySubject.get(kind) ?? []
  const runLint = (named: NamedLint, subject: LintSubject, context: LintContext): readonly Finding[] => {
    // An annotation can turn a lint off for its object. With `keepsIgnored`, the caller applies those annotations itself.
    if (!input.keepsIgnored && isIgnored(context.object, named)) return []
    try {
      const check = named.lint.check as (subject: unknown, context: LintContext) => LintResult
      const problems = lintProblemsIn(check(subject.value, context))
      return problems
        .filter((problem) => !judgesDummyValue(named, subject, problem, context))
        .map((problem) => lintFinding(named, context.manifest, subject, problem))
    } catch (error) {
      if (!crashes.has(named.name)) crashes.set(named.name, lintFailedFinding(named, context.manifest, error))
      return []
    }
  }

  const aboutStoredObjects = lintInput.appliedObjects.flatMap((entry) => {
    const { applied, object, pod } = entry
    const context = { lintInput, manifest: originalOf(applied), object, pod }
    return subjectsOf(entry).flatMap((subject) =>
      lintsFor(subject)
        // A lint that runs in only one mode, static or simulation, skips an object that already has an error.
        .filter(({ lint }) => !lint.onlyIn || !lintInput.hasError(entry))
        .flatMap((named) => runLint(named, subject, context)),
    )
  })

  // These lints read manifests as they are written, so they also see custom resources whose CRDs are unknown.
  const accepted = new Set(input.applied.map(({ manifest }) => titleOf(manifest)))
  const aboutManifests = applicationManifestsOf(input).flatMap((manifest) => {
    const isCustom = !builtInKindOf(manifest)
    if (!nameOf(manifest) || !(isCustom || accepted.has(titleOf(manifest)))) return []
    const context = { lintInput, manifest, object: manifest.object as unknown as KubeObject, pod: undefined }
    const kinds = isCustom ? ['CustomResource', 'Manifest'] : ['Manifest']
    const subjects = kinds.map((kind): LintSubject => ({ kind, value: manifest, path: [] }))
    return subjects.flatMap((subject) => lintsFor(subject).flatMap((named) => runLint(named, subject, context)))
  })
  return [...aboutStoredObjects, ...aboutManifests, ...crashes.values()]
}

/** `choices` turn lints on or off. The first one that mentions a lint decides. */
export function findLints(lintInput: LintInput, choices: readonly LintSelection[]): readonly Finding[] {
  const mode = lintInput.isStatic ? 'static' : 'simulation'
  const lints = LINTS.filter((named) => (named.lint.onlyIn ?? mode) === mode && isEnabled(named, choices))
  return [...runLints(lintInput, lints), ...lintInput.applied.flatMap(annotationFindings)]
}
