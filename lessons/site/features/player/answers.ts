/** What a player can ask about a run. It runs in the worker, and masks the secrets in everything that is shown. */
import * as z from 'zod'
import { credentialMask } from '#engine/check/checks/explain/mask-credentials.ts'
import { disclosesSecret } from '#engine/check/checks/inputs/source-secrets.ts'
import { type Playback, playPlan, retargetPlan } from '#engine/check/checks/playback/play.ts'
import { checkSourceSchema, runPlanSchema } from '#engine/check/checks/playback/schema.ts'
import {
  type SourceHost,
  type SourceOptions,
  sourceOptionsOf,
  type Unplayable,
} from '#engine/check/checks/playback/source.ts'
import { headline } from '#engine/check/model/findings/finding.ts'
import type { Secrets } from '#engine/check/model/objects/secrets.ts'
import type { Cure, PropertyTrack, RecordedRun, Sentence } from '#engine/check/model/runs/recorded-run.ts'
import type { CheckSource, RunPlan } from '#engine/check/model/runs/run-plan.ts'
import { maskSource } from '#engine/check/report/mask/mask-source.ts'
import { complete } from '#engine/cluster/terminal/completion.ts'
import { SECOND_TERMINAL } from '#engine/cluster/terminal/second-terminal.ts'
import type { World } from '#engine/cluster/world.ts'
import { lazy } from '#engine/std/cache.ts'
import { getOwn } from '#engine/std/own.ts'
import type { Millis } from '#engine/std/time.ts'
import { fileDiff } from '#engine/std/unified-diff.ts'
import type { Language } from '../../platform/language.ts'
import { type ConditionError, conditionErrorOf } from '../conditions/errors.ts'
import { conditionNamesOf } from '../conditions/names.ts'
import { type AttackedRun, attackedRunOf } from './attacked-run.ts'
import { conditionTrack } from './condition-track.ts'
import { breakingAttackOf, failedRunOf, type Rematch, rematchOf } from './repair-runs.ts'
import { runLines } from './terminal.ts'

/** What determines a run. */
export interface Subject {
  readonly source: CheckSource
  readonly plan: RunPlan
}

export interface Played extends Subject {
  readonly host: SourceHost
  readonly options: SourceOptions
  readonly playback: () => Playback
  readonly hasSecret: () => boolean
}

export interface Fix extends Subject {
  readonly cure: Cure
}

const WRITTEN_FIX: Sentence = {
  en: 'The repaired files differ in these lines.',
  'zh-cn': '修复后的文件在这些行上有所不同。',
}

function playable<Value extends object>(value: Value | Unplayable): Value {
  if (!('findings' in value)) return value
  const lines = value.findings.map((one) => `${one.place.file}:${one.place.line}: ${headline(one)}\n${one.fix ?? ''}`)
  throw new Error(lines.join('\n').trim())
}

const subjectSchema = z.object({ source: checkSourceSchema, plan: runPlanSchema })

/** Every source may come from a link, also that of a fix. */
export function validSubject(subject: Subject): Subject {
  const { data, error } = subjectSchema.safeParse(subject)
  if (error) throw new Error(`${error.issues[0]!.path.join('.')}: ${error.issues[0]!.message}`)
  return data
}

export function openRun({ source, plan }: Subject, host: SourceHost): Played {
  const options = playable(sourceOptionsOf(source, host))
  let hasSecret: boolean | undefined
  return {
    source,
    plan,
    host,
    options,
    playback: lazy(() => playable(playPlan(source, plan, host))),
    hasSecret() {
      hasSecret ??= disclosesSecret(source, { secrets: options.secrets, areIn: options.hasSecretsIn })
      return hasSecret
    },
  }
}

/** Steps and controllers may have created further Secrets. */
function secretsIn({ options: { secrets } }: Played, world: World): Secrets {
  const mask = credentialMask(world.server.store)
  return { ...secrets, mask: (text) => mask(secrets.mask(text)) }
}

/** Masking also removes comments, so a source without a secret is shown as it is. */
function shownText({ source, options, hasSecret }: Played, path: string): string {
  const text = getOwn(source.files, path) ?? ''
  return hasSecret() ? maskSource(path, text, options.secrets).lines.join('\n') : text.replaceAll('\r\n', '\n')
}

const withoutComments = (yaml: string): string => yaml.replace(/^#.*\n/gm, '')

const diffLines = (before: string, after: string): readonly string[] =>
  fileDiff(before, after, 2)
    .split('\n')
    .filter((line) => line !== '')

function diffOfFiles(before: Played, after: Played): readonly string[] {
  const paths = Object.keys({ ...before.source.files, ...after.source.files })
  return paths.flatMap((path) => {
    const lines = diffLines(withoutComments(shownText(before, path)), withoutComments(shownText(after, path)))
    return paths.length > 1 && lines.length > 0 ? [`+++ ${path}`, ...lines] : lines
  })
}

export const ANSWERS = {
  run: ({ playback }: Played): RecordedRun => playback().run,

  fix(played: Played, written: CheckSource | undefined): Fix | undefined {
    const { source, plan, host, playback } = played
    if (!written) {
      const found = playback().fixed()
      return found && { ...found, cure: playback().run.cure! }
    }
    const fixed = openRun(validSubject({ source: written, plan }), host)
    return {
      source: written,
      plan: retargetPlan(source, plan, fixed.source, host),
      cure: { sentence: WRITTEN_FIX, diff: diffOfFiles(played, fixed), isTried: false },
    }
  },

  condition({ playback }: Played, text: string, language: Language): PropertyTrack | ConditionError {
    const evaluated = playback().evaluate(text)
    return 'error' in evaluated
      ? conditionErrorOf(evaluated.error.mistake, language)
      : conditionTrack(text, evaluated.values)
  },

  names: ({ playback }: Played, frame: number) => conditionNamesOf(playback().worldAt(frame)),

  terminal(played: Played, frame: number, lines: readonly string[], language: Language) {
    const world = played.playback().worldAt(frame)
    const { mask } = secretsIn(played, world)
    return runLines(world, lines, language).results.map((result) => ({ ...result, output: mask(result.output) }))
  },

  completion: ({ playback }: Played, frame: number, lines: readonly string[], language: Language, line: string) =>
    complete(runLines(playback().worldAt(frame), lines, language).world, line, SECOND_TERMINAL),

  files: (played: Played) =>
    [...new Set([played.source.path, ...Object.keys(played.source.files)])].map((path) => {
      const text = shownText(played, path).trimEnd()
      return { path, text, isMasked: text !== getOwn(played.source.files, path)?.replaceAll('\r\n', '\n').trimEnd() }
    }),

  hasSecret: (played: Played, fixed: CheckSource | undefined): boolean =>
    played.hasSecret() ||
    (fixed !== undefined && openRun(validSubject({ source: fixed, plan: played.plan }), played.host).hasSecret()),

  attack: ({ playback }: Played, period: Millis): AttackedRun => attackedRunOf(playback(), period),

  failedRun: failedRunOf,

  /** What kubefold suggests against the attack that breaks the source. Where possible, the diff is of the reader's files, so it can be copied. */
  cure(played: Played): Cure | undefined {
    const playback = breakingAttackOf(played)?.playback
    const cure = playback?.run.cure
    if (!cure) return undefined
    const fixed = playback.fixed()
    // A chart may have no value for the change. The diff is then that of the rendered objects.
    if (!fixed) return cure
    const diff = diffOfFiles(played, openRun(fixed, played.host))
    return { ...cure, diff: diff.filter((line) => !line.startsWith('@@')) }
  },

  rematch: (played: Played, repaired: CheckSource): Rematch | undefined =>
    rematchOf(played, validSubject({ source: repaired, plan: played.plan }).source),
}

export type Answers = typeof ANSWERS
