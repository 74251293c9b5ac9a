/** The texts of `kubefold help`: the list of commands, and the complete and the short help of one command. */
import { fileURLToPath } from 'node:url'
import { type Block, type Flag, firstSentenceOf, flagsOf, type Subcommand } from '../arguments/command.ts'
import { layOut } from './layout.ts'

/** A screen has 24 lines, and the prompt takes one. */
const SCREEN_LINES = 23

/** This module runs either as cli/help/text.ts or in the bundle in dist/cli. Both are two folders deep. */
const manualPath = (page = ''): string => fileURLToPath(new URL(`../../docs/${page}`, import.meta.url))

export const overviewText = (groups: readonly Block[], width?: number): string =>
  layOut(
    [
      'Usage: kubefold COMMAND [flags]',
      'kubefold simulates a Kubernetes cluster in one process.',
      ...groups,
      {
        title: 'New here? Start with one of these',
        rows: [
          ['kubefold check .', 'In a folder with manifests or charts, find what fails.'],
          ['kubefold course', 'Learn Kubernetes in your browser.'],
          ['kubefold help check', 'See the examples and flags of a command.'],
        ],
      },
      { title: 'The manual is in this folder', code: manualPath() },
      {
        title: 'It has three quick starts',
        rows: [
          ['start-learn.md', 'Learn or teach Kubernetes.'],
          ['start-check.md', 'Find and fix the outages of an application.'],
          ['start-test.md', 'Test your code against a simulated cluster.'],
        ],
      },
    ],
    width,
  )

export const flagSyntax = (name: string, { short, value }: Flag): string =>
  `${short ? `-${short}, ` : ''}--${name}${value ? ` ${value}` : ''}`

export const flagDescription = ({ help, isRepeatable }: Flag): string =>
  isRepeatable ? `${help} You can repeat this flag.` : help

export interface FlagGroup {
  /** Undefined for the flags that belong to no task. */
  readonly task: string | undefined
  readonly flags: readonly (readonly [name: string, flag: Flag])[]
}

/** Commands share tasks, so a task may name a flag that this command lacks. */
export function flagGroupsOf(command: Subcommand): readonly FlagGroup[] {
  const flags = flagsOf(command)
  const tasks = Object.entries(command.tasks ?? {})
  const others = Object.keys(flags).filter((name) => !tasks.some(([, names]) => names.includes(name)))
  return [...tasks, [undefined, others] as const].map(([task, names]) => ({
    task,
    flags: names.filter((name) => Object.hasOwn(flags, name)).map((name) => [name, flags[name]!] as const),
  }))
}

function flagTables(command: Subcommand): readonly Block[] {
  const otherTitle = command.tasks ? 'Other flags' : 'Flags'
  return flagGroupsOf(command).map(({ task, flags }) => ({
    title: task ? `Flags to ${task}` : otherTitle,
    rows: flags.map(([name, flag]) => [
      flagSyntax(name, flag),
      flag.default ? `${flagDescription(flag)} [default: ${flag.default}]` : flagDescription(flag),
    ]),
  }))
}

export const examplesText = (examples: NonNullable<Subcommand['examples']>): string =>
  examples.map(([purpose, commandLine]) => `# ${purpose}\n${commandLine}`).join('\n')

const exampleBlocks = (examples: Subcommand['examples']): readonly Block[] =>
  examples ? [{ title: 'Examples', code: examplesText(examples) }] : []

const introduction = ({ name, usage, summary }: Subcommand): readonly Block[] => [
  `Usage: kubefold ${name} ${usage}`,
  summary,
]

/** The complete help. Without a width, each row of a table is one line. */
export function helpText(command: Subcommand, width?: number): string {
  const { details = [], examples, appendix = [], exitCodes, pages } = command
  return layOut(
    [
      ...introduction(command),
      ...details,
      ...exampleBlocks(examples),
      ...flagTables(command),
      ...appendix,
      ...(exitCodes ? [{ title: 'Exit codes', rows: Object.entries(exitCodes) }] : []),
      ...(pages ? [{ title: 'In the manual', code: pages.map((page) => manualPath(page)).join('\n') }] : []),
    ],
    width,
  )
}

function shortHelpText(command: Subcommand, width: number): string {
  const { name, actions, examples, flags, commonFlags = Object.keys(flags) } = command
  const count = Object.keys(flags).length
  const isComplete = commonFlags.length === count
  const rows = commonFlags.map((flag) => [flagSyntax(flag, flags[flag]!), firstSentenceOf(flags[flag]!)] as const)
  return layOut(
    [
      ...introduction(command),
      ...(actions ? [`Actions: ${actions.join(', ')}`] : []),
      ...exampleBlocks(examples?.slice(0, 3)),
      ...(count > 0 ? [{ title: isComplete ? 'Flags' : 'Common flags', rows }] : []),
      `Run \`kubefold help ${name} --all\` for the details${isComplete ? '' : ` and all ${count} flags`}.`,
    ],
    width,
  )
}

/** The complete help if it fits on one screen, and otherwise the first examples and the common flags. */
export function screenText(command: Subcommand, width: number): string {
  const complete = helpText(command, width)
  return complete.split('\n').length <= SCREEN_LINES ? complete : shortHelpText(command, width)
}
