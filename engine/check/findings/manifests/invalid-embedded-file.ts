/** The rule `invalid-embedded-file`. */
import type { FindingText, Rule } from '../rule.ts'

export type FileFormat = 'JSON' | 'YAML' | 'TOML' | 'XML'

export interface InvalidEmbeddedFileCause {
  /** What shows the format: the name of the key or field, or its value in the base. */
  readonly type: 'not-named-format' | 'stopped-parsing'
  readonly holder: 'key' | 'field'
  readonly name: string
  readonly format: FileFormat
  /** Within the value, counted from one. */
  readonly line: number
  /** The parser's words, without any part of the value. */
  readonly reason: string
}

function describeInvalidFile({ type, holder, name, format, line, reason }: InvalidEmbeddedFileCause): FindingText {
  const verdict = type === 'stopped-parsing' ? 'no longer' : 'not'
  return {
    message: `${holder} "${name}" is ${verdict} valid ${format}: ${reason} (line ${line} of the value)`,
    because: ['The API server accepts any text here, so the error appears only when a program reads it.'],
    fix: `Correct the ${format} at this line or just before it.`,
  }
}

export const invalidEmbeddedFileRule: Rule<InvalidEmbeddedFileCause> = {
  name: 'invalid-embedded-file',
  severity: 'warning',
  description: 'A file in a ConfigMap or Secret is not valid JSON, YAML, TOML or XML.',
  why: 'The API server accepts any text, but the program that reads the file fails to start, or keeps its old configuration. kubefold takes the format from the name of the key, such as settings.json. With --base, kubefold also reports a value under any other key, if the value was valid in one of these formats before your change and no longer is.',
  fix: 'Correct the syntax. If the program reads a more lenient dialect, ignore the rule for this object.',
  describe: describeInvalidFile,
}
