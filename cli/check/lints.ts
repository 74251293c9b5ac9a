/** Which lints are looked for, as flags say it, and the list of them all. */
import { resolve } from 'node:path'
import { type Choice, choiceProblem, isWanted, LINTS, sentenceOf } from '../../engine/check/lints/lints.ts'
import type { Finding } from '../../engine/check/manifests/finding.ts'
import type { CheckResult } from '../../engine/check/spec/result.ts'
import { columns, type Given, UsageProblem } from '../command.ts'

const SAID: Readonly<Record<string, boolean>> = { on: true, off: false }

/** `all,latest-tag=off` */
export function choiceOf(given: Given): Choice {
  const said = (given.text('lint') ?? '').split(',').filter(Boolean)
  return Object.fromEntries(
    said.map((one) => {
      const [name = '', value = 'on'] = one.split('=')
      const problem = choiceProblem(name) ?? (Object.hasOwn(SAID, value) ? undefined : `"${value}" is not on or off`)
      if (problem) throw new UsageProblem(`--lint: ${problem}; kubefold check --list-lints names them all`)
      return [name, SAID[value]!]
    }),
  )
}

export const listOfLints = (): string =>
  columns(LINTS.map((one) => [`${isWanted(one, []) ? '*' : ' '} ${one.name}`, `${one.group}: ${sentenceOf(one.lint)}`]))

/** Without those in manifests for which a check says itself what is looked for. */
export function withoutLinted(findings: readonly Finding[], checks: readonly CheckResult[]): readonly Finding[] {
  const linted = new Set(checks.flatMap((one) => one.linted).map((file) => resolve(file)))
  return findings.filter(({ lint, place }) => !lint || !linted.has(resolve(place.file)))
}
