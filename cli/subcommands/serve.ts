/** `kubefold serve`: serves the API of a simulated cluster over HTTPS, in real time. It listens on loopback only. */
import { resolve } from 'node:path'
import { imageSettingsOf } from '../../engine/cluster/configure-images.ts'
import type { World } from '../../engine/cluster/world.ts'
import { EXIT, type ParsedArgs, type Subcommand } from '../arguments/command.ts'
import { startStoredServer } from '../serve/data.ts'
import { CLUSTER_FLAGS, clusterText, initialWorld } from '../serve/initial-world.ts'
import { useKubeconfigCommand, writeDefaultKubeconfig, writeKubeconfig } from '../serve/kubeconfig.ts'
import { type Server, type ServerOptions, startServer } from '../serve/server.ts'
import { readTokenFile } from '../serve/token-file.ts'
import { WEBHOOK_FLAGS, webhookOptionsOf } from '../serve/webhooks-flags.ts'
import { loadInstalledDescriptions } from '../simulation/descriptions.ts'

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

/** A client sees only ErrImagePull for an image of its own, and cannot tell from it that the server has a flag for that. */
function imageNote(world: World): string {
  if (world.machines.size === 0 || imageSettingsOf(world)?.unknownImages === 'stand-in') return ''
  return 'Only common images, such as nginx, can be pulled. To use your own, start a cluster with --unknown-images stand-in.\n'
}

function printInstructions(cluster: string, { url, live }: Server, kubeconfig: string, folder?: string): void {
  console.log(`Serving ${cluster} at ${url}

  ${useKubeconfigCommand(kubeconfig, process.platform)}
  kubectl get nodes

${imageNote(live.now())}Press Ctrl-C to stop. ${folder ? `Every write is saved in ${folder}.` : "The cluster's state is not saved; use --data DIR to keep it."}`)
}

/** The server, and a description of its cluster. */
async function start(args: ParsedArgs, options: ServerOptions): Promise<readonly [Server, string]> {
  const folder = args.text('data')
  if (folder === undefined) {
    const world = await initialWorld(args)
    return [await startServer(world, options), clusterText(args, world)]
  }
  const server = await startStoredServer(folder, args, options)
  return [server, server.isContinued ? `the stored cluster in ${folder}` : clusterText(args, server.live.now())]
}

async function run(args: ParsedArgs): Promise<number> {
  loadInstalledDescriptions()
  const port = args.number('port', { min: 0, max: MAX_PORT })
  const speed = args.number('speed', { min: MIN_SPEED, max: MAX_SPEED, isInteger: false })
  const tokenFile = args.text('token-auth-file')
  const tokens = tokenFile ? readTokenFile(tokenFile) : new Map()
  const [server, cluster] = await start(args, { port, speed, tokens, ...webhookOptionsOf(args) })
  try {
    const chosen = args.text('write-kubeconfig')
    const folder = args.text('data')
    const kubeconfig =
      chosen === undefined ? await writeDefaultKubeconfig(server.port, server.kubeconfig) : resolve(chosen)
    if (chosen !== undefined) await writeKubeconfig(kubeconfig, server.kubeconfig)
    const stopped = shutdownSignal()
    printInstructions(cluster, server, kubeconfig, folder)
    await stopped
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
  details: [
    "The command writes a kubeconfig, and prints how to use it. The kubeconfig contains the cluster's CA certificate and the client certificate of an administrator. The server runs until you press Ctrl-C. In another terminal, `kubefold ctl` moves its clock and injects faults.",
  ],
  examples: [
    ['Serve a cluster with three nodes, in which your own images run.', 'kubefold serve --unknown-images stand-in'],
    [
      'Serve only the API, on a free port, for a test.',
      'kubefold serve --api-only --port 0 --write-kubeconfig kubeconfig.yaml',
    ],
    ['Keep the cluster when the server stops.', 'kubefold serve --data cluster-data'],
  ],
  commonFlags: ['port', 'write-kubeconfig', 'data', 'nodes', 'add-ons', 'unknown-images', 'api-only'],
  tasks: {
    'connect clients': ['port', 'write-kubeconfig', 'token-auth-file', 'allow-remote-webhooks'],
    'describe the cluster': ['preset', 'nodes', 'config', 'add-ons', 'unknown-images'],
    'choose the parts of the control plane': ['api-only', 'controllers', 'no-scheduler', 'enable-admission-plugins'],
    'control the simulation': ['data', 'speed', 'seed'],
  },
  pages: ['serve.md'],
  flags: {
    port: {
      value: 'N',
      default: '6443',
      example: '0',
      help: 'Listen on this port. With 0, the system chooses a free port.',
    },
    'write-kubeconfig': {
      value: 'FILE',
      completion: 'file',
      example: 'kubeconfig.yaml',
      help: 'Write the kubeconfig to this file. If the file exists, kubefold adds its context to it. By default, the kubeconfig is in the temporary directory.',
    },
    'token-auth-file': {
      value: 'FILE',
      completion: 'file',
      example: 'tokens.csv',
      help: 'Add the users of this static token file. As for kube-apiserver, each line has the form `token,user,uid,"group1,group2"`.',
    },
    data: {
      value: 'DIR',
      completion: 'folder',
      example: 'cluster-data',
      help: 'Keep the cluster in this folder between starts. Its keys, tokens and port are kept too, so the same kubeconfig works again.',
    },
    speed: {
      value: 'X',
      default: '1',
      example: '10',
      help: 'Simulate X seconds in each real second. With another speed than 1, kubectl can show wrong ages, because it computes some from its own clock.',
    },
    ...WEBHOOK_FLAGS,
    ...CLUSTER_FLAGS,
  },
  run,
}
