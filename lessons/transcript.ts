/**
 * The terminal sessions in lessons are real: each `console` block is replayed in the lesson's own cluster, one after another, and what it
 * prints is what stands there. `$ command` is typed, `> more` goes on with it, `+30s` lets time pass, `# remarks` are kept as they are.
 */
import { act, run, runUntil } from '../engine/cluster/run.ts'
import { isAtPrompt } from '../engine/cluster/terminal/terminal.ts'
import { terminalOf, type World } from '../engine/cluster/world.ts'
import { parseDuration } from '../engine/std/duration.ts'
import { lastKey, sortedValues } from '../engine/std/sorted.ts'
import { hours } from '../engine/std/time.ts'

const TERMINAL = 'main'
const BLOCK = /^```console\n([\s\S]*?)^```$/gm

interface Step {
  /** The lines as they are written, without output. */
  readonly lines: readonly string[]
}

/** Lines that do something; what stands between them is output. */
const isStep = (line: string): boolean => /^([$#]|\+\d)/.test(line)

function stepsOf(block: string): readonly Step[] {
  const steps: { lines: string[] }[] = []
  for (const line of block.split('\n')) {
    const last = steps.at(-1)
    if (isStep(line)) steps.push({ lines: [line] })
    else if (line.startsWith('> ') && last?.lines[0]?.startsWith('$ ')) last.lines.push(line)
  }
  return steps
}

/** Everything printed since, without the echo of what was typed. */
function printedSince(before: World, after: World): string {
  const from = (lastKey(terminalOf(before, TERMINAL).printed) ?? 0) + 1
  const pieces = sortedValues(terminalOf(after, TERMINAL).printed, from)
  return pieces
    .filter(({ stream }) => stream !== 'typed')
    .map(({ text }) => text)
    .join('')
}

const isQuiet = (world: World): boolean => isAtPrompt(terminalOf(world, TERMINAL), world.now)

function type(world: World, lines: readonly string[]): World {
  const typed = lines.reduce(
    (now, line) => act(now, { type: 'line/entered', terminal: TERMINAL, line: line.slice(2) }),
    world,
  )
  return runUntil(typed, isQuiet, typed.now + hours(1))
}

function follow(world: World, { lines }: Step): World {
  const [first = ''] = lines
  if (first.startsWith('$ ')) return type(world, lines)
  const pause = first.startsWith('+') ? parseDuration(first.slice(1)) : 0
  if (typeof pause === 'string') throw new Error(`${first}: ${pause}`)
  return run(world, world.now + pause)
}

const blocksOf = (text: string): readonly (readonly Step[])[] =>
  [...text.matchAll(BLOCK)].map(([, block = '']) => stepsOf(block))

const isRemark = ({ lines }: Step): boolean => lines[0]!.startsWith('#')

/** Everything that is done in a text, one after another. */
export const deedsIn = (text: string): readonly Step[] =>
  blocksOf(text)
    .flat()
    .filter((step) => !isRemark(step))

/** What each of these deeds prints today. */
export function printedBy(deeds: readonly Step[], beginning: World): readonly string[] {
  let world = beginning
  return deeds.map((step) => {
    const before = world
    world = follow(world, step)
    return printedSince(before, world)
  })
}

/** The text with what its deeds printed. */
export function withPrinted(text: string, printed: readonly string[]): string {
  const left = [...printed]
  return text.replace(BLOCK, (_whole, block: string) => {
    const lines = stepsOf(block).map((step) => `${step.lines.join('\n')}\n${isRemark(step) ? '' : left.shift()}`)
    return `\`\`\`console\n${lines.join('')}\`\`\``
  })
}

/** How many sessions a text has. */
export const countOfBlocks = (text: string): number => blocksOf(text).length
