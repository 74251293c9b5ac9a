/**
 * Parses a shell script: commands, `+30s` to advance time, `^C` and `^D` for those keys, and `#` comments. If any line starts with `$ `,
 * the text is a transcript: only the lines with a prompt are commands, and the output between them is ignored.
 */
import { TYPED_INSIDE } from '../../engine/cluster/terminal/terminal.ts'
import { parseDuration } from '../../engine/std/duration.ts'
import type { Millis } from '../../engine/std/time.ts'

export type ScriptStep =
  | { readonly do: 'type'; readonly text: string }
  | { readonly do: 'wait'; readonly time: Millis; readonly text: string }
  | { readonly do: 'press'; readonly press: 'interrupt' | 'endOfInput'; readonly text: string }
  /** Inside a multi-line command, such as a here-document, the line is typed like any other. */
  | { readonly do: 'comment'; readonly text: string }

const PRESSES: Readonly<Record<string, 'interrupt' | 'endOfInput'>> = { '^C': 'interrupt', '^D': 'endOfInput' }

const TYPED = /^(?:\$|>) ?(.*)$/s

function specialStep(line: string): ScriptStep | undefined {
  const text = line.trim()
  const press = Object.hasOwn(PRESSES, text) ? PRESSES[text] : undefined
  if (press) return { do: 'press', press, text }
  const time = /^\+\S+$/.test(text) ? parseDuration(text.slice(1)) : undefined
  if (typeof time === 'number') return { do: 'wait', time, text }
  return text === '' || text.startsWith('#') ? { do: 'comment', text: line } : undefined
}

export function readScript(text: string): readonly ScriptStep[] {
  const lines = text.replace(/\r?\n$/, '').split(/\r?\n/)
  const isTranscript = lines.some((line) => line.startsWith('$ '))
  return lines.flatMap((line): readonly ScriptStep[] => {
    const special = specialStep(line)
    if (special) return [special]
    if (!isTranscript) return [{ do: 'type', text: line }]
    const typed = (TYPED.exec(line) ?? TYPED_INSIDE.exec(line))?.[1]
    return typed === undefined ? [] : [{ do: 'type', text: typed }]
  })
}

/** Whether the next step, apart from waits and comments, is Ctrl-C or Ctrl-D. */
export function endsByKey(steps: readonly ScriptStep[], after: number): boolean {
  const next = steps.slice(after + 1).find((step) => step.do !== 'wait' && step.do !== 'comment')
  return next?.do === 'press'
}
