/** `kubefold envtest`: writes the folder for KUBEBUILDER_ASSETS, and runs the programs that its executables stand for. */
import { once } from 'node:events'
import { realpathSync } from 'node:fs'
import { resolve } from 'node:path'
import { EXIT, type ParsedArgs, type Subcommand, UsageError } from '../arguments/command.ts'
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
  summary:
    "Prints a folder to use as KUBEBUILDER_ASSETS, so that controller-runtime's envtest starts kubefold instead of etcd and kube-apiserver.",
  details: [
    'As with the real binaries, only the API server runs. To add controllers and nodes, set the variable KUBEFOLD_ENVTEST for the tests. It takes the flags of `kubefold serve` that describe a cluster:',
    { code: "KUBEFOLD_ENVTEST='--nodes 0 --controllers garbagecollector,namespace'" },
    "envtest hides the API server's errors. To see them, set KUBEBUILDER_ATTACH_CONTROL_PLANE_OUTPUT=true.",
  ],
  examples: [
    ['Run an existing suite on kubefold.', 'KUBEBUILDER_ASSETS=$(kubefold envtest) go test ./...'],
    [
      'Run it with controllers and three nodes, so that Pods start.',
      "KUBEFOLD_ENVTEST='--nodes 3' KUBEBUILDER_ASSETS=$(kubefold envtest) go test",
    ],
  ],
  pages: ['serve.md'],
  flags: {
    'bin-dir': {
      value: 'DIR',
      completion: 'folder',
      example: 'bin/envtest',
      help: 'Write the executables to this folder. By default, they are in your cache directory.',
    },
  },
  maxPositionals: Number.POSITIVE_INFINITY,
  run,
}
