/** The competencies of the certification exams, read from `lessons/competencies.yaml` at build time. */
import { readFileSync } from 'node:fs'
import { parse } from 'yaml'
import type { Language } from '../platform/language.ts'

type Titled = Readonly<Record<Language, string>>

export interface Competency extends Titled {
  readonly lessons: readonly string[]
  readonly tasks: readonly string[]
}

export interface Domain extends Titled {
  /** As in `exam.domain` of a question. */
  readonly id: string
  /** The domain's share of the exam, in percent. */
  readonly weight: number
  readonly competencies: readonly Competency[]
}

/** By exam id. */
export const DOMAINS: Readonly<Record<string, readonly Domain[]>> = parse(
  readFileSync('lessons/competencies.yaml', 'utf8'),
)

/** The weights of an exam's domains, by domain id. */
export const weightsOf = (exam: string): Readonly<Record<string, number>> =>
  Object.fromEntries(DOMAINS[exam]!.map(({ id, weight }) => [id, weight]))
