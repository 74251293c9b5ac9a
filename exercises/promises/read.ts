/**
 * Reads and validates the files of a promise's folder. docs/exercise-reference.md describes the format.
 *
 * In the mode `write`, the first expectation must be an `always` or a `never`. The learner's condition must fail on the
 * manifests and hold on the solution. The repair is still judged by the author's Check, and only the repair is graded.
 * Stored work refers to the name of the folder, so it must not be renamed.
 */

import { z } from 'zod'
import { type CheckFile, durationOf } from '../../engine/check/checks/file/check-file.ts'
import { readCheckFile } from '../../engine/check/checks/file/read-check.ts'
import { readManifests } from '../../engine/check/load/files/read-manifests.ts'
import { isCheck } from '../../engine/check/model/objects/kinds.ts'
import { type FieldProblem, validate } from '../../engine/check/schema/problems.ts'
import { FAULT_DEFINITIONS } from '../../engine/search/faults/definitions.ts'
import { type JsonObject, jsonListAt } from '../../engine/std/json-value.ts'
import { seconds } from '../../engine/std/time.ts'
import { yamlErrorText } from '../../engine/std/yaml/explain.ts'
import { formatYaml, parseYaml } from '../../engine/std/yaml.ts'
import {
  type AttackBudget,
  CHECK_FILE,
  type Files,
  type OpenCondition,
  PROMISE_FILE,
  type PromiseTask,
} from './task.ts'

export interface PromiseFolder {
  readonly task: PromiseTask
  /** Repairs that must not keep the promise, by their folder. */
  readonly mistakes: Readonly<Record<string, Files>>
  /** Unusual repairs that must keep it, by their folder. */
  readonly alternatives: Readonly<Record<string, Files>>
  /** A repair that survives the first counterexample, and that the search must still break. */
  readonly obvious: Files | undefined
}

/** Each problem starts with its file, relative to the folder. */
type Read<Value> = Value | { readonly problems: readonly string[] }

const words = z.string().min(1)

const sentence = z
  .union([words, z.strictObject({ en: words, 'zh-cn': words })])
  .transform((text) => (typeof text === 'string' ? { en: text, 'zh-cn': text } : text))

const promiseFile = z.strictObject({
  apiVersion: z.literal('kubefold/v1'),
  kind: z.literal('Promise'),
  title: sentence,
  also: z.array(sentence).default([]),
  chart: z.strictObject({ label: sentence, good: sentence.optional(), bad: sentence.optional() }).optional(),
  mode: z.enum(['words', 'read', 'write']).default('read'),
  hints: z.array(sentence).default([]),
  attackHint: sentence.optional(),
  conditionHint: sentence.optional(),
  fixed: z.array(words).default([]),
})

const problemText = (place: string, { message, fix = '' }: Omit<FieldProblem, 'path'>): string =>
  `${place}: ${message}. ${fix}`.trim()

function readSettings(text: string): Read<z.output<typeof promiseFile>> {
  const parsed = parseYaml(text)
  if (!parsed.ok) return { problems: [`${PROMISE_FILE}: ${yamlErrorText(text, parsed.problem)}`] }
  const read = validate(promiseFile, parsed.value)
  return 'value' in read ? read.value : { problems: read.problems.map((one) => problemText(PROMISE_FILE, one)) }
}

function readCheck(text: string): Read<{ readonly check: CheckFile; readonly written: unknown }> {
  const { manifests, findings } = readManifests(text, CHECK_FILE)
  if (findings.length > 0)
    return { problems: findings.map((one) => problemText(`${CHECK_FILE}:${one.place.line}`, one)) }
  const [manifest] = manifests
  if (!manifest || manifests.length > 1 || !isCheck(manifest.object))
    return {
      problems: [`${CHECK_FILE}: it must contain one Check and nothing else. Put the manifests into files beside it.`],
    }
  const { check, errors } = readCheckFile(manifest.object)
  if (!check)
    return { problems: errors.map((one) => problemText(`${CHECK_FILE}:${manifest.placeOf(one.path).line}`, one)) }
  if (check.faults?.search === 'exhaustive') return { check, written: manifest.object }
  return {
    problems: [
      `${CHECK_FILE}: spec.faults: a promise must hold in every case within a bound. Add "faults" with "search: exhaustive".`,
    ],
  }
}

function openConditionOf(written: unknown): OpenCondition | undefined {
  const check = written as { readonly spec: { readonly expect?: readonly Readonly<Record<string, unknown>>[] } }
  // The author's name and reason need not describe the learner's condition.
  const { name: _name, because: _because, ...first } = check.spec.expect?.[0] ?? {}
  const keyword = 'always' in first ? 'always' : 'never'
  const answer = first[keyword]
  if (typeof answer !== 'string') return undefined
  // A `stable` guard prolongs each run. The learner's condition must be watched for as long as the author's is.
  const waits = check.spec.expect!.flatMap((guard) => ('stable' in guard ? { ...guard, stable: 'true' } : []))
  return { keyword, answer, check: { ...check, spec: { ...check.spec, expect: [first, ...waits] } } }
}

function checkWithoutGuards(written: unknown): string {
  const check = written as { readonly spec: JsonObject }
  return formatYaml({ ...check, spec: { ...check.spec, expect: jsonListAt(check.spec, 'expect').slice(0, 1) } })
}

/** The Check must have `faults`. */
export function budgetOf(check: CheckFile): AttackBudget {
  const { max, minInterval, maxDuration, durations = [Math.min(seconds(1), maxDuration), maxDuration] } = check.faults!
  const kinds = check.faults!.kinds.map((kind) => {
    const { description, chinese } = FAULT_DEFINITIONS[kind]
    return { kind, description: { en: description, 'zh-cn': chinese } }
  })
  return {
    kinds,
    max,
    minInterval,
    durations: [...new Set(durations)].sort((a, b) => a - b),
    period: durationOf(check),
  }
}

const filesBelow = (files: Files, folder: string): Files =>
  Object.fromEntries(
    Object.entries(files).flatMap(([path, text]) =>
      path.startsWith(`${folder}/`) ? [[path.slice(folder.length + 1), text]] : [],
    ),
  )

/** The files of each folder that `pattern` matches. */
function repairsIn(files: Files, pattern: RegExp): Readonly<Record<string, Files>> {
  const folders = Object.keys(files).flatMap((path) => pattern.exec(path) ?? [])
  return Object.fromEntries(folders.map((folder) => [folder, filesBelow(files, folder)]))
}

function repairProblems(folder: string, repair: Files, editable: readonly string[]): readonly string[] {
  const names = Object.keys(repair)
  if (names.length === 0)
    return [`${folder}/: it has no files. Add the repaired version of each manifest that must change.`]
  return names
    .filter((name) => !editable.includes(name))
    .map(
      (name) =>
        `${folder}/${name}: the learner cannot edit such a file. The editable files are: ${editable.join(', ')}.`,
    )
}

/** `written` has every file of the folder, by its relative path. */
export function readPromise(name: string, written: Files): Read<PromiseFolder> {
  const missing = [PROMISE_FILE, CHECK_FILE].filter((file) => written[file] === undefined)
  if (missing.length > 0) return { problems: missing.map((file) => `${file}: the file does not exist. Add it.`) }
  const settings = readSettings(written[PROMISE_FILE]!)
  if ('problems' in settings) return settings
  const read = readCheck(written[CHECK_FILE]!)
  if ('problems' in read) return read

  const { apiVersion: _apiVersion, kind: _kind, mode, fixed, ...texts } = settings
  const names = Object.keys(written).filter((path) => !path.includes('/') && path !== PROMISE_FILE)
  const editable = names.filter((file) => ![CHECK_FILE, 'kubefold.yaml', ...fixed].includes(file))
  const solution = filesBelow(written, 'solution')
  const mistakes = repairsIn(written, /^mistakes\/[^/]+/)
  const alternatives = repairsIn(written, /^alternatives\/[^/]+/)
  const { obvious } = repairsIn(written, /^obvious(?=\/)/)
  const condition = mode === 'write' ? openConditionOf(read.written) : undefined
  const problems = [
    ...fixed
      .filter((file) => !names.includes(file))
      .map((file) => `${PROMISE_FILE}: fixed: "${file}" is not in the folder. Correct the name.`),
    ...Object.entries({ solution, ...mistakes, ...alternatives, ...(obvious && { obvious }) }).flatMap(
      ([folder, repair]) => repairProblems(folder, repair, editable),
    ),
  ]
  if (!texts.chart?.good !== !texts.chart?.bad)
    problems.push(`${PROMISE_FILE}: chart: "good" and "bad" name the two levels of the chart. Give both, or neither.`)
  if (mode === 'write' && !condition)
    problems.push(
      `${CHECK_FILE}: spec.expect[0]: with "mode: write", the learner writes this condition. Make it an "always" or a "never" in CEL.`,
    )
  if (problems.length > 0) return { problems }

  const budget = budgetOf(read.check)
  const files = Object.fromEntries(names.map((file) => [file, written[file]!]))
  const shownCheck = mode === 'words' ? undefined : checkWithoutGuards(read.written)
  const task = { name, ...texts, mode, files, editable, shownCheck, solution, budget, condition }
  return { task, mistakes, alternatives, obvious }
}
