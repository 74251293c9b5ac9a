/** `kubefold envtest`: writes the folder for KUBEBUILDER_ASSETS, and runs the programs that its executables stand for. */
import { once } from 'node:events'
import { realpathSync } from 'node:fs'
import { resolve } from 'node:path'
import { EXIT, type ParsedArgs, type Subcommand, UsageError } from '../command.ts'
import { defaultAssetsFolder, writeAssets } from './assets.ts'
import type { Stop } from './etcd.ts'

type Start = (argv: readonly string[]) => Promise<Stop>

/** Loaded on demand, because etcd does not need the engine. */
const PROGRAMS: ReadonlyMap<string, () => Promise<Start>> = new Map([
  ['etcd', async () => (await import('./etcd.ts')).startEtcd],
  ['kube-apiserver', async () => (await import('./apiserver.ts')).startApiServer],
])

/** Runs a program until a signal arrives. */
async function runProgram(name: string, argv: readonly string[]): Promise<number> {
  const load = PROGRAMS.get(name)
  if (!load) throw new UsageError(`unexpected argument "${name}". kubefold simulates one version of Kubernetes`)
  const signalled = Promise.race([once(process, 'SIGINT'), once(process, 'SIGTERM')])
  const stop = await (await load())(argv)
  await signalled
  await stop()
  return process.exit(EXIT.ok)
}

function run(args: ParsedArgs): Promise<number> | number {
  const [program, ...argv] = args.positionals
  if (program !== undefined) return runProgram(program, argv)
  if (process.platform === 'win32')
    throw new UsageError('the executables are POSIX shell scripts, which Windows cannot run. Run the tests in WSL')
  const launcher = [process.execPath, realpathSync(process.argv[1]!)]
  const folder = resolve(args.text('bin-dir') ?? defaultAssetsFolder(launcher))
  writeAssets(folder, launcher)
  console.log(folder)
  return EXIT.ok
}

export const envtest: Subcommand = {
  name: 'envtest',
  usage: '[flags]',
  summary: "Prints a folder whose etcd and kube-apiserver start kubefold, for controller-runtime's envtest.",
  details: `  KUBEBUILDER_ASSETS=$(kubefold envtest) go test ./...

As with the real binaries, only the API server runs. To turn on controllers and nodes, set KUBEFOLD_ENVTEST
for the tests to the flags of \`kubefold serve\` that describe a cluster:

  KUBEFOLD_ENVTEST='--nodes 3'
  KUBEFOLD_ENVTEST='--nodes 0 --controllers garbagecollector,namespace'

envtest hides the API server's errors unless KUBEBUILDER_ATTACH_CONTROL_PLANE_OUTPUT=true is set.`,
  flags: {
    'bin-dir': {
      value: 'DIR',
      completion: 'folder',
      help: "Where to write the executables, instead of the user's cache directory.",
    },
  },
  maxPositionals: Number.POSITIVE_INFINITY,
  run,
}
