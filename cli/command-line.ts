/** The `kubefold` command: selects a subcommand and turns its errors into exit codes. */

import { EXIT, InconclusiveError, UsageError } from './arguments/command.ts'
import { errorText } from './process/printable.ts'
import { handleStreamErrors } from './process/standard-streams.ts'
import {
  type CommandGroups,
  type CommandTable,
  helpCommand,
  loadCommand,
  parseCommandLine,
  printHelp,
  printOverview,
  tableOf,
} from './subcommands/help.ts'

/** Exported for the test that generates docs/commands.md. */
export const GROUPS: CommandGroups = {
  'Find out what fails before you deploy': {
    check: [
      'Deploy manifests to a simulated cluster, and report what fails.',
      async () => (await import('./subcommands/check.ts')).check,
    ],
    risks: [
      'List the worst outages that operations, faults and load can cause.',
      async () => (await import('./subcommands/risks.ts')).risks,
    ],
    init: [
      'Write a kubefold.yaml, or a first Check, for your manifests.',
      async () => (await import('./subcommands/init.ts')).init,
    ],
    explain: [
      'Explain a rule that a report names, with an example and its fix.',
      async () => (await import('./subcommands/explain.ts')).explain,
    ],
    render: [
      'Print the objects that check would deploy, as YAML.',
      async () => (await import('./subcommands/render.ts')).render,
    ],
  },
  'Find out why a real cluster fails': {
    why: [
      'Follow each failure in a cluster, or in a dump, to its cause.',
      async () => (await import('./subcommands/why.ts')).why,
    ],
  },
  'Run those checks in CI': {
    fetch: [
      'Download remote charts and bases, so that check can run offline.',
      async () => (await import('./subcommands/fetch.ts')).fetchCommand,
    ],
    snapshot: [
      'Save the facts of your cluster to a file, to check against them.',
      async () => (await import('./subcommands/snapshot.ts')).snapshotCommand,
    ],
    merge: [
      'Combine the results of several machines into one report.',
      async () => (await import('./subcommands/merge.ts')).merge,
    ],
  },
  'Test a controller or another client of Kubernetes': {
    explore: [
      'Search for faults that break a controller or an operator.',
      async () => (await import('./subcommands/explore.ts')).explore,
    ],
    serve: [
      'Serve a simulated cluster on localhost, for kubectl and others.',
      async () => (await import('./subcommands/serve.ts')).serve,
    ],
    ctl: [
      'Move the clock of a served cluster, inject faults, or save it.',
      async () => (await import('./subcommands/ctl.ts')).ctl,
    ],
    envtest: [
      "Run the tests of controller-runtime's envtest on kubefold.",
      async () => (await import('./envtest/envtest.ts')).envtest,
    ],
  },
  'Learn or teach Kubernetes': {
    course: [
      'Serve the Kubernetes course, to open in a browser.',
      async () => (await import('./subcommands/course.ts')).course,
    ],
    shell: [
      'Open a shell with kubectl and helm on a simulated cluster.',
      async () => (await import('./subcommands/shell.ts')).shell,
    ],
    drill: [
      'Troubleshoot a generated incident, with hints and a post-mortem.',
      async () => (await import('./subcommands/drill.ts')).drill,
    ],
    exercise: [
      'Create a graded exercise of your own, or test one.',
      async () => (await import('./subcommands/exercise.ts')).exercise,
    ],
    grade: [
      'Grade the solutions that learners have handed in.',
      async () => (await import('./subcommands/grade.ts')).grade,
    ],
  },
  'Get help with kubefold itself': {
    help: ['Show the examples and flags of a command.', async () => helpCommand(GROUPS)],
    version: [
      'Print the versions of kubefold and of the simulated Kubernetes.',
      async () => (await import('./subcommands/version.ts')).version,
    ],
    completion: [
      'Print a completion script for bash, zsh or fish.',
      async () => (await import('./subcommands/completion.ts')).completionCommand(COMMANDS),
    ],
  },
}

const COMMANDS: CommandTable = tableOf(GROUPS)

const ALIASES: ReadonlyMap<string, string> = new Map([
  ['--help', 'help'],
  ['-h', 'help'],
  ['--version', 'version'],
  ['-v', 'version'],
])

async function runCommand(name: string, argv: readonly string[]): Promise<number> {
  const command = await loadCommand(COMMANDS, name)
  const args = parseCommandLine(command, argv)
  return args.isSet('help') ? printHelp(command, args) : command.run(args)
}

async function main([first, ...argv]: readonly string[]): Promise<number> {
  if (first === undefined) {
    printOverview(GROUPS)
    return EXIT.usage
  }
  const name = ALIASES.get(first) ?? first
  try {
    return await runCommand(name, argv)
  } catch (error) {
    if (error instanceof InconclusiveError) {
      console.error(`kubefold ${name}: ${errorText(error.message)}`)
      return EXIT.inconclusive
    }
    if (!(error instanceof UsageError)) throw error
    const command = name !== 'help' && Object.hasOwn(COMMANDS, name) ? `kubefold ${name}` : 'kubefold'
    console.error(`${command}: ${errorText(error.message)}\nRun \`${command} --help\` for usage.`)
    return EXIT.usage
  }
}

/** Runs the command line of this process, and sets its exit code. */
export async function runCommandLine(): Promise<void> {
  handleStreamErrors()
  try {
    process.exitCode = await main(process.argv.slice(2))
  } catch (error) {
    console.error(
      `kubefold: internal error. This is a bug; please report it.\n${(error as Error).stack ?? String(error)}`,
    )
    process.exitCode = EXIT.internal
  }
}
