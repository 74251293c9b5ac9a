/** The glossary of the course, read from `lessons/glossary.yaml` at build time. */
import { readFileSync } from 'node:fs'
import { parse } from 'yaml'

export interface GlossaryEntry {
  readonly term: string
  /** Absent for names that Chinese text leaves in English. */
  readonly chinese?: string
  readonly aliases?: readonly string[]
  /** The page id of the lesson that teaches the term. */
  readonly lesson: string
  readonly en: string
  readonly 'zh-cn': string
}

export const GLOSSARY: readonly GlossaryEntry[] = parse(readFileSync('lessons/glossary.yaml', 'utf8'))

export const anchorOf = ({ term }: GlossaryEntry): string => term.toLowerCase().replaceAll(' ', '-')

const BY_NAME = new Map(
  GLOSSARY.flatMap((entry) =>
    [entry.term, entry.chinese ?? entry.term, ...(entry.aliases ?? [])].map(
      (name) => [name.toLowerCase(), entry] as const,
    ),
  ),
)

/** Finds a term, also in the plural or followed by its abbreviation in brackets. */
export function findTerm(text: string): GlossaryEntry | undefined {
  const name = text.toLowerCase().replace(/\s*[(（].*$/, '')
  const forms = [name, name.replace(/s$/, ''), name.replace(/es$/, ''), name.replace(/ies$/, 'y')]
  return forms.map((form) => BY_NAME.get(form)).find((entry) => entry !== undefined)
}
