/**
 * The `kubefold` command: a cluster to check manifests in, to search for bugs, to point a real kubectl at, or to sit down in front of.
 */
import { columns, EXIT, helpText, parseFlags, type Subcommand, UsageError } from './command.ts'
import { tuneV8 } from './tune-v8.ts'

/** Loaded one at a time, because most of the work of starting is loading. */
const SUBCOMMANDS: Readonly<Record<string, readonly [about: string, load: () => Promise<Subcommand>]>> = {
  check: [
    'Deploy manifests to a simulated cluster and report what fails, and why.',
    async () => (await import('./check.ts')).check,
  ],
  init: [
    'Write a kubefold.yaml that describes the applications in a folder.',
    async () => (await import('./init.ts')).init,
  ],
  explore: [
    'Search for a run in which a property of the cluster does not hold.',
    async () => (await import('./explore.ts')).explore,
  ],
  serve: [
    'Serve a cluster over HTTPS on this machine, for a real kubectl.',
    async () => (await import('./serve.ts')).serve,
  ],
  shell: [
    'Sit down at a terminal in front of a cluster, or run a script there.',
    async () => (await import('./shell.ts')).shell,
  ],
}

const usage = (): string =>
  [
    'Usage: kubefold COMMAND [flags]',
    'All of Kubernetes as one pure function: a whole cluster in one process.',
    columns(Object.entries(SUBCOMMANDS).map(([name, [about]]) => [name, about] as const)),
    'Run `kubefold COMMAND --help` for the flags of a command.',
  ].join('\n\n')

async function runSubcommand(name: string, argv: readonly string[]): Promise<number> {
  const command = await SUBCOMMANDS[name]![1]()
  try {
    const args = parseFlags(command, argv)
    if (!args.isSet('help')) return await command.run(args)
    console.log(helpText(command))
    return EXIT.ok
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    console.error(`kubefold ${name}: ${error.message}\nRun \`kubefold ${name} --help\` to see what it takes.`)
    return EXIT.usage
  }
}

async function main([name, ...argv]: readonly string[]): Promise<number> {
  if (name === undefined || name === 'help' || name === '--help' || name === '-h') {
    console.log(usage())
    return name === undefined ? EXIT.usage : EXIT.ok
  }
  if (Object.hasOwn(SUBCOMMANDS, name)) return runSubcommand(name, argv)
  console.error(`kubefold: there is no command "${name}". There are: ${Object.keys(SUBCOMMANDS).join(', ')}.`)
  return EXIT.usage
}

/** Whoever reads what is printed may have enough of it, as `head` has: that ends this program too, and is no mistake. */
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error
  process.exit(EXIT.ok)
})

tuneV8()
try {
  process.exitCode = await main(process.argv.slice(2))
} catch (error) {
  console.error(`kubefold failed, which is a bug in it: ${(error as Error).stack ?? String(error)}`)
  process.exitCode = EXIT.internal
}
