/** `kubefold serve`: serves the API of a simulated cluster over HTTPS, in real time. It listens on loopback only. */
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { EXIT, type ParsedArgs, type Subcommand } from './command.ts'
import { loadInstalledDescriptions } from './descriptions.ts'
import { CLUSTER_FLAGS, clusterText, initialWorld } from './serve/initial-world.ts'
import { useKubeconfigCommand, writeKubeconfig } from './serve/kubeconfig.ts'
import { type Server, startServer } from './serve/server.ts'
import { readTokenFile } from './serve/token-file.ts'

const MAX_SPEED = 1000
const MIN_SPEED = 0.01
const MAX_PORT = 65_535

/** Resolves at the first signal; a second one exits at once. Windows sends SIGBREAK for Ctrl-Break, and never SIGTERM. */
const shutdownSignal = (): Promise<void> =>
  new Promise((resolve) => {
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGBREAK'] as const)
      process.once(signal, () => {
        process.once(signal, () => process.exit(EXIT.ok))
        resolve()
      })
  })

function printInstructions(cluster: string, { url }: Server, kubeconfig: string): void {
  console.log(`Serving ${cluster} at ${url}

  ${useKubeconfigCommand(kubeconfig, process.platform)}
  kubectl get nodes

Press Ctrl-C to stop. The cluster's state is not saved.`)
}

async function run(args: ParsedArgs): Promise<number> {
  loadInstalledDescriptions()
  const port = args.number('port', { min: 0, max: MAX_PORT })
  const speed = args.number('speed', { min: MIN_SPEED, max: MAX_SPEED, isInteger: false })
  const tokenFile = args.text('token-auth-file')
  const tokens = tokenFile ? readTokenFile(tokenFile) : new Map()
  const world = await initialWorld(args)
  const server = await startServer(world, { port, speed, tokens })
  const kubeconfig = resolve(args.text('write-kubeconfig') ?? join(tmpdir(), `kubefold-${server.port}.kubeconfig`))
  try {
    writeKubeconfig(kubeconfig, server.kubeconfig)
    printInstructions(clusterText(args, world), server, kubeconfig)
    await shutdownSignal()
  } finally {
    await server.close()
  }
  // Half-open client connections must not keep the process alive.
  return process.exit(EXIT.ok)
}

export const serve: Subcommand = {
  name: 'serve',
  usage: '[flags]',
  summary:
    'Serves the API of a simulated cluster over HTTPS on localhost, in real time, for kubectl and other clients.',
  details: `The kubeconfig that it writes contains the cluster's CA certificate and an administrator's client certificate.
With a --speed other than 1, the ages in \`kubectl describe\` are wrong, because kubectl computes them from its own clock.`,
  flags: {
    port: { value: 'N', default: '6443', help: 'The port to listen on. 0 selects a free port.' },
    'write-kubeconfig': {
      value: 'FILE',
      completion: 'file',
      help: 'Where to write the kubeconfig, instead of the temporary directory.',
    },
    'token-auth-file': {
      value: 'FILE',
      completion: 'file',
      help: 'A static token file with further users, one per line: token,user,uid,"group1,group2".',
    },
    speed: { value: 'X', default: '1', help: 'Simulated seconds per real second.' },
    ...CLUSTER_FLAGS,
  },
  run,
}
