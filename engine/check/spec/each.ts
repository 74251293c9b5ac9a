/**
 * One check tried with many manifests, each by itself: to see whether it tells what is good from what is not, or which of one's applications
 * live up to it.
 */
import { rememberedByText } from '../../std/remembered.ts'
import { type Manifest, readManifests } from '../manifests/manifest.ts'
import { isCheck } from './check-file.ts'
import { manifestsIn, type TextFile } from './inputs.ts'
import type { CheckResult } from './result.ts'
import { runCheck } from './run-check.ts'

export interface How {
  readonly seed: number
  /** Instead of what the check says. */
  readonly runs?: number
}

/** What came of one check with the manifests of one file. */
export interface Fate {
  readonly check: string
  readonly is: 'held' | 'broken' | 'unknown'
  /** Which expectation was broken, or why nobody knows. */
  readonly text: string
}

const checksIn = ({ text, path }: TextFile): readonly Manifest[] =>
  readManifests(text, path).manifests.filter(({ object }) => isCheck(object))

function fateOf({ name, expectations, findings }: CheckResult): Fate {
  const broken = expectations.find(({ verdict }) => verdict === 'broken')
  if (broken) return { check: name, is: 'broken', text: broken.because ?? broken.says }
  if (expectations.length > 0 && expectations.every(({ verdict }) => verdict === 'held'))
    return { check: name, is: 'held', text: '' }
  const unreached = expectations.find(({ verdict }) => verdict === 'not reached')
  const why = unreached
    ? `nothing gave an occasion for ${unreached.says}`
    : findings.find(({ severity }) => severity === 'error')?.message
  return { check: name, is: 'unknown', text: why ?? 'it was not tried' }
}

/** All of it follows from the texts, and people try again when they have changed one of many. */
const fates = rememberedByText((asked: string): readonly Fate[] => {
  const [checks, file, how] = JSON.parse(asked) as readonly [TextFile, TextFile, How]
  const luggage = { ...manifestsIn([file]), files: {} }
  return checksIn(checks).map((manifest) => fateOf(runCheck({ manifest, inputsOf: () => luggage, ...how })))
})

/** How each check in a file fares with the manifests of another. */
export const runChecksWith = (checks: TextFile, file: TextFile, how: How): readonly Fate[] =>
  fates(JSON.stringify([checks, file, how]))

const fateText = ({ is, text }: Fate): string => (text === '' ? is : `${is}: ${text}`)

/** A line for each, in two columns. */
export function tableText(rows: readonly (readonly [file: string, fates: readonly Fate[]])[]): string {
  const lines = rows.flatMap(([file, all]) =>
    all.map((fate) => [all.length === 1 ? file : `${file} ${fate.check}`, fateText(fate)] as const),
  )
  const width = Math.max(0, ...lines.map(([name]) => name.length))
  return lines.map(([name, says]) => `${name.padEnd(width)}  ${says}\n`).join('')
}
