/**
 * Parses and replays kubefold's transcript format: commands, their output, pauses and comments. Lessons, tests and bug
 * reports use it.
 *
 * # A Pod runs.
 * $ kubectl run web --image=nginx
 * pod/web created
 * +10s
 * $ kubectl get pod db  # exit 1
 * Error from server (NotFound): pods "db" not found
 */

import { foregroundPrompt, TYPED_INSIDE } from '../../engine/cluster/terminal/terminal.ts'
import { terminalOf, type World } from '../../engine/cluster/world.ts'
import { exitCodeProblems, logFailures, type TypedCommand } from '../../engine/grading/exit-codes.ts'
import { type Cluster, clusterFrom, minutes, seconds } from '../../engine/index.ts'
import { lastKey, sortedEntries } from '../../engine/std/sorted.ts'

type Step =
  | { readonly is: 'note'; readonly text: string }
  | { readonly is: 'wait'; readonly text: string }
  | { readonly is: 'typed'; readonly lines: readonly string[] }

const WAIT = /^\+(\d+)([sm])$/

const isStep = (line: string): boolean => line.startsWith('$ ') || line.startsWith('# ') || WAIT.test(line)

/** Parses the steps of a transcript. Output is dropped, except for blank lines before a step. */
export function readTranscript(text: string): readonly Step[] {
  const steps: Step[] = []
  const lines = text.split('\n')
  /** The last input line. It is tracked because output can also begin with `> `. */
  let typedAt = -1
  for (const [at, line] of lines.entries()) {
    const last = steps.at(-1)
    if (WAIT.test(line)) steps.push({ is: 'wait', text: line })
    else if (line.startsWith('# ')) steps.push({ is: 'note', text: line })
    else if (line.startsWith('$ ')) {
      steps.push({ is: 'typed', lines: [line.slice(2)] })
      typedAt = at
    } else if (TYPED_INSIDE.test(line)) {
      steps.push({ is: 'typed', lines: [TYPED_INSIDE.exec(line)![1]!] })
      typedAt = at
    } else if (line.startsWith('> ') && last?.is === 'typed' && typedAt === at - 1) {
      steps[steps.length - 1] = { ...last, lines: [...last.lines, line.slice(2)] }
      typedAt = at
    } else if (line === '' && isStep(lines[at + 1] ?? '')) steps.push({ is: 'note', text: '' })
  }
  return steps
}

function millisOf(text: string): number {
  const [, count, unit] = WAIT.exec(text)!
  return unit === 's' ? seconds(Number(count)) : minutes(Number(count))
}

const typedText = (lines: readonly string[], prompt: string): string =>
  lines.map((line, at) => `${at === 0 ? prompt : '> '}${line}\n`).join('')

const TERMINAL = 'main'

function runStep(cluster: Cluster, step: Step): string {
  if (step.is === 'note') return `${step.text}\n`
  if (step.is === 'wait') {
    cluster.advance(millisOf(step.text))
    return `${step.text}\n`
  }
  const currentPrompt = foregroundPrompt(terminalOf(cluster.world(), TERMINAL))
  const before = lastKey(terminalOf(cluster.world(), TERMINAL).printed) ?? 0
  for (const line of step.lines) cluster.run(line)
  const printed = sortedEntries(terminalOf(cluster.world(), TERMINAL).printed, before + 1)
    .map(([, { stream, text }]) => (stream === 'typed' ? '' : text))
    .join('')
  // A nested shell's next prompt is printed with the next command instead.
  const next = foregroundPrompt(terminalOf(cluster.world(), TERMINAL)) ?? ''
  // Its continuation prompts are removed too.
  const between = currentPrompt === undefined ? 0 : '> '.length * (step.lines.length - 1)
  const trimmed = printed
    .slice(between, printed.length - next.length)
    .replace(/[ \t]+$/gm, '')
    .trimEnd()
  return typedText(step.lines, currentPrompt ?? '$ ') + (trimmed === '' ? '' : `${trimmed}\n`)
}

/** Returns the transcript with the output of this world, and the commands whose exit codes differ from their markers. */
export function replayTranscript(
  initial: World,
  text: string,
): { readonly text: string; readonly problems: readonly string[] } {
  const cluster = clusterFrom(logFailures(initial))
  const started: TypedCommand[] = []
  const replayed = readTranscript(text).map((step) => {
    if (step.is === 'typed') started.push({ lines: step.lines, world: cluster.world() })
    return runStep(cluster, step)
  })
  return { text: replayed.join(''), problems: exitCodeProblems(started, cluster.world()) }
}
