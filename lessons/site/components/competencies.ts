/** The competencies of the certification exams, read from `lessons/competencies.yaml` at build time. */
import { readFileSync } from 'node:fs'
import { parse } from 'yaml'
import type { Language } from '../page/strings.ts'

type Titled = Readonly<Record<Language, string>>

export interface Competency extends Titled {
  readonly lessons: readonly string[]
  readonly tasks: readonly string[]
}

export interface Domain extends Titled {
  /** The domain's share of the exam, in percent. */
  readonly weight: number
  readonly competencies: readonly Competency[]
}

/** By exam id. */
export const DOMAINS: Readonly<Record<string, readonly Domain[]>> = parse(
  readFileSync('lessons/competencies.yaml', 'utf8'),
)
