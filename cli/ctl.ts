/** `kubefold ctl`: controls the clock, the nodes and the state of a served cluster. */
import { columns, EXIT, type ParsedArgs, type Subcommand, UsageError } from './command.ts'
import { ControlError, type ControlRequest, callServer } from './ctl/client.ts'
import { findConnection } from './ctl/connection.ts'
import type { ClusterStatus } from './ctl/protocol.ts'
import { replaceFile } from './replace-file.ts'
import { unknownName } from './suggest.ts'
import { readTextFile } from './text-file.ts'

type Call = (request: ControlRequest) => Promise<string>

interface Action {
  /** The placeholder of its argument, if it has one. */
  readonly argument?: string
  readonly help: string
  /** Returns the line to print. */
  readonly run: (call: Call, argument: string) => Promise<string>
}

const PROBE_TIMEOUT = 30_000

function clockLine(response: string): string {
  const { time, paused } = JSON.parse(response) as ClusterStatus
  return `The clock is ${paused ? 'paused' : 'running'} at ${time}.`
}

const clockAction = (endpoint: string, help: string): Action => ({
  help,
  run: async (call) => clockLine(await call({ method: 'POST', endpoint })),
})

const nodeAction = (endpoint: string, result: string, help: string): Action => ({
  argument: 'NAME',
  help,
  async run(call, typed) {
    const name = typed.replace(/^nodes?\//, '')
    await call({ method: 'POST', endpoint, query: { name } })
    return `node/${name} ${result}`
  },
})

async function snapshot(call: Call, path: string): Promise<string> {
  const world = await call({ method: 'GET', endpoint: 'snapshot' })
  try {
    replaceFile(path, world)
  } catch (error) {
    throw new UsageError(`cannot write the snapshot "${path}": ${(error as Error).message}`)
  }
  return `Saved the cluster to ${path}.`
}

async function restore(call: Call, path: string): Promise<string> {
  const body = readTextFile(path, 'the snapshot')
  const response = await call({ method: 'POST', endpoint: 'restore', body }).catch((error) => {
    throw error instanceof ControlError ? new ControlError(`cannot restore "${path}": ${error.message}`) : error
  })
  return `Restored the cluster from ${path}. ${clockLine(response)}`
}

const ACTIONS: ReadonlyMap<string, Action> = new Map(
  Object.entries<Action>({
    status: {
      help: 'Prints the simulated time, and whether the clock is paused.',
      run: async (call) => clockLine(await call({ method: 'GET', endpoint: 'status' })),
    },
    advance: {
      argument: 'DURATION',
      help: 'Simulates this much time at once, such as 30s, 5m or 1h30m.',
      run: async (call, duration) =>
        clockLine(await call({ method: 'POST', endpoint: 'advance', query: { duration } })),
    },
    pause: clockAction('pause', 'Stops the clock. The API server still answers, but controllers and kubelets wait.'),
    resume: clockAction('resume', 'Starts the clock again.'),
    'crash-node': nodeAction('crash-node', 'crashed', 'Cuts the power of a node.'),
    'restart-node': nodeAction('restart-node', 'restarted', 'Boots a crashed node, or power-cycles a running one.'),
    snapshot: { argument: 'FILE', help: 'Saves the whole cluster, including its Secrets.', run: snapshot },
    restore: {
      argument: 'FILE',
      help: 'Returns the cluster and its clock to a snapshot. Watches expire.',
      run: restore,
    },
  }),
)

function actionOf([name, argument]: readonly string[]): Action {
  const names = [...ACTIONS.keys()]
  if (name === undefined) throw new UsageError(`missing an action. Use one of ${names.join(', ')}`)
  const action = ACTIONS.get(name)
  if (!action) throw new UsageError(unknownName('action', name, names))
  if (action.argument && !argument) throw new UsageError(`missing an argument: kubefold ctl ${name} ${action.argument}`)
  if (!action.argument && argument !== undefined) throw new UsageError(`unexpected argument "${argument}"`)
  return action
}

async function run(args: ParsedArgs): Promise<number> {
  const action = actionOf(args.positionals)
  const connection = findConnection(args.text('kubeconfig'), args.text('context'))
  const call: Call = (request) => callServer(connection, request)
  try {
    // A read comes first, so that no other server is sent a write or a snapshot.
    await call({ method: 'GET', endpoint: 'status', timeout: PROBE_TIMEOUT })
    console.log(await action.run(call, args.positionals[1] ?? ''))
    return EXIT.ok
  } catch (error) {
    if (!(error instanceof ControlError)) throw error
    console.error(`kubefold ctl: ${error.message}`)
    return EXIT.failed
  }
}

export const ctl: Subcommand = {
  name: 'ctl',
  usage: 'ACTION [ARGUMENT] [flags]',
  summary: 'Controls the cluster of a running `kubefold serve`, which it finds through the kubeconfig.',
  details: `${columns([...ACTIONS].map(([name, { argument = '', help }]) => [`${name} ${argument}`, help]))}

The user must be a cluster administrator.
Exit codes: 0 done, 1 the server is unreachable or refused the action, 2 the command line or the kubeconfig is invalid.`,
  flags: {
    kubeconfig: {
      value: 'FILE',
      completion: 'file',
      help: 'The kubeconfig, instead of $KUBECONFIG or ~/.kube/config.',
    },
    context: { value: 'NAME', help: 'The context to use, instead of the current one.' },
  },
  maxPositionals: 2,
  actions: [...ACTIONS.keys()],
  completion: 'file',
  run,
}
