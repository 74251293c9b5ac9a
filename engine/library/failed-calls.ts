/**
 * Remembers the calls of a test that failed without throwing: a `run` in which a command failed, and a `get` that found nothing. They
 * often explain a later timeout of `waitFor` in a cluster in which all is well.
 */

import type { Target } from './resources.ts'
import type { LoggedAnswer } from './terminal.ts'

const MAX_REMEMBERED = 3
const MAX_LINE_LENGTH = 200

/** The exit code of a command whose reader, such as `head`, has ended. */
const BROKEN_PIPE = 141

export interface FailedCalls {
  /** By command line, what failed in it and the start of its errors. The latest is last. */
  readonly commands: Map<string, string>
  /** The objects that `get` did not find since this was last cleared. */
  readonly missing: Set<string>
}

export const noFailedCalls = (): FailedCalls => ({ commands: new Map(), missing: new Set() })

const firstLineOf = (text: string): string => text.trim().split('\n')[0]!.slice(0, MAX_LINE_LENGTH)

const firstFew = (texts: readonly string[]): readonly string[] => [...new Set(texts)].slice(0, MAX_REMEMBERED)

/** A later success of the same line cancels its failure. */
export function noteCommand({ commands }: FailedCalls, line: string, { answer, failures }: LoggedAnswer): void {
  commands.delete(line)
  const outcomes = failures
    .filter(({ code, hasFallback }) => !hasFallback && code !== BROKEN_PIPE)
    .map(({ text, code, stage }) => {
      const place = stage ? ` in part ${stage} of the pipeline` : ''
      return `\`${firstLineOf(text || line)}\` exited with ${code}${place}`
    })
  if (outcomes.length === 0) return
  const errors = answer.err.split('\n').filter((text) => text.trim() !== '' && !/^warning/i.test(text))
  const parts = [`The command ${firstFew(outcomes).join(', and ')}`, firstFew(errors.map(firstLineOf)).join('\n  ')]
  commands.set(line, parts.filter(Boolean).join(': '))
  if (commands.size > MAX_REMEMBERED) commands.delete([...commands.keys()][0]!)
}

export function noteMissing({ missing }: FailedCalls, resource: string, { name, namespace }: Target): void {
  const scope = namespace === undefined ? '' : ` in namespace "${namespace}"`
  if (missing.size < MAX_REMEMBERED) missing.add(`${resource} "${name}"${scope}`)
}

export const failedCallLines = ({ commands, missing }: FailedCalls): readonly string[] => [
  ...[...missing].map((object) => `The predicate asked for ${object}, which does not exist.`),
  ...commands.values(),
]
