/**
 * `kubefold ctl` controls the cluster of a running `kubefold serve`: it moves the clock, injects faults, and saves or
 * restores the state.
 */
import { describeFault, targetTypeOf } from '../../engine/search/faults/catalogue.ts'
import { CLIENT_FAULT_KINDS, CLIENT_FAULTS } from '../../engine/search/faults/client-faults.ts'
import { FAULT_KINDS, isFaultKind } from '../../engine/search/faults/kinds.ts'
import { EXIT, type ParsedArgs, type Subcommand, UsageError } from '../arguments/command.ts'
import { unknownName } from '../arguments/suggest.ts'
import { ControlError, type ControlRequest, callServer } from '../ctl/client.ts'
import { faultTable, rejectSelectorFlags, SELECTOR_FLAGS, selectorOf, USER_PREFIX } from '../ctl/client-faults.ts'
import { findConnection } from '../ctl/connection.ts'
import { rejectWhyFlags, WHY_FLAGS, whyOutput, whyRequest } from '../ctl/why-action.ts'
import { readTextFile } from '../disk/text-file.ts'
import { writeFiles } from '../disk/write-files.ts'
import type { ClusterStatus } from '../serve/control/protocol.ts'

type Call = (request: ControlRequest) => Promise<string>

interface Action {
  /** The placeholders of its arguments. Optional ones come last, in square brackets. */
  readonly parameters?: readonly string[]
  readonly help: string
  /** Returns the line to print. */
  readonly run: (call: Call, values: readonly string[], args: ParsedArgs) => Promise<string>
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
  parameters: ['NAME'],
  help,
  async run(call, [typed = '']) {
    const name = typed.replace(/^nodes?\//, '')
    await call({ method: 'POST', endpoint, query: { name } })
    return `node/${name} ${result}`
  },
})

async function inject(call: Call, [fault = '', target = '', duration]: readonly string[]): Promise<string> {
  await call({
    method: 'POST',
    endpoint: 'inject',
    query: { fault, target, ...(duration !== undefined && { duration }) },
  })
  return `${fault} injected on ${target}`
}

/** Undefined unless the command injects a fault into a client. A Pod in a namespace `user` has the same form of target. */
function clientInjection(args: ParsedArgs): Action['run'] | undefined {
  const [action, fault = '', target = '', duration] = args.positionals
  const isPodFault = isFaultKind(fault) && ['Pod', 'Pod or node'].includes(targetTypeOf(fault))
  if (action !== 'inject' || !target.startsWith(USER_PREFIX) || isPodFault) return undefined
  const body = JSON.stringify({ fault, user: target.slice(USER_PREFIX.length), ...selectorOf(args), duration })
  return async (call) => {
    const { id } = JSON.parse(await call({ method: 'POST', endpoint: 'inject-client', body })) as { id: number }
    return `${fault} injected on ${target}, with the id ${id}`
  }
}

async function clearFaults(call: Call, [id]: readonly string[]): Promise<string> {
  await call({ method: 'POST', endpoint: 'clear-faults', query: id === undefined ? {} : { id } })
  return id === undefined ? 'Cleared the faults of all clients.' : `Cleared fault ${id}.`
}

async function snapshot(call: Call, [path = '']: readonly string[]): Promise<string> {
  const world = await call({ method: 'GET', endpoint: 'snapshot' })
  try {
    writeFiles([{ path, contents: world, isPrivate: true }])
  } catch (error) {
    throw new UsageError(`cannot write the snapshot "${path}": ${(error as Error).message}`)
  }
  return `Saved the cluster to ${path}.`
}

async function restore(call: Call, [path = '']: readonly string[]): Promise<string> {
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
    why: {
      parameters: ['[SUBJECT...]'],
      help: 'Explains what is wrong in the cluster, or with one subject, such as pod/NAME or a URL.',
      run: async (call, _values, args) => whyOutput(await call(whyRequest(args))),
    },
    advance: {
      parameters: ['DURATION'],
      help: 'Simulates this much time at once, such as 30s, 5m or 1h30m.',
      run: async (call, [duration = '']) =>
        clockLine(await call({ method: 'POST', endpoint: 'advance', query: { duration } })),
    },
    pause: clockAction('pause', 'Stops the clock. The API server still answers, but controllers and kubelets wait.'),
    resume: clockAction('resume', 'Starts the clock again.'),
    inject: {
      parameters: ['FAULT', 'TARGET', '[DURATION]'],
      help: 'Injects a fault, which ends after DURATION (default: 10s).',
      run: inject,
    },
    faults: {
      help: 'Lists the faults that were injected into clients.',
      run: async (call) => faultTable(JSON.parse(await call({ method: 'GET', endpoint: 'faults' })).items),
    },
    'clear-faults': { parameters: ['[ID]'], help: 'Ends and removes one fault of a client, or all.', run: clearFaults },
    'crash-node': nodeAction('crash-node', 'crashed', 'Cuts the power of a node.'),
    'restart-node': nodeAction('restart-node', 'restarted', 'Boots a crashed node, or power-cycles a running one.'),
    snapshot: { parameters: ['FILE'], help: 'Saves the whole cluster, including its Secrets.', run: snapshot },
    restore: {
      parameters: ['FILE'],
      help: 'Returns the cluster and its clock to a snapshot. Open watches expire, so clients list again.',
      run: restore,
    },
  }),
)

function actionOf([name, ...values]: readonly string[]): Action {
  const names = [...ACTIONS.keys()]
  if (name === undefined) throw new UsageError(`missing an action. Use one of ${names.join(', ')}`)
  const action = ACTIONS.get(name)
  if (!action) throw new UsageError(unknownName('action', name, names))
  const { parameters = [] } = action
  if (parameters.some((parameter, index) => !parameter.startsWith('[') && !values[index]))
    throw new UsageError(`missing an argument: kubefold ctl ${name} ${parameters.join(' ')}`)
  const takesMore = parameters.at(-1)?.endsWith('...]')
  if (values.length > parameters.length && !takesMore)
    throw new UsageError(`unexpected argument "${values[parameters.length]}"`)
  return action
}

async function run(args: ParsedArgs): Promise<number> {
  const action = actionOf(args.positionals)
  const injectIntoClient = clientInjection(args)
  if (!injectIntoClient) rejectSelectorFlags(args)
  rejectWhyFlags(args)
  const connection = findConnection(args.text('kubeconfig'), args.text('context'))
  const call: Call = (request) => callServer(connection, request)
  try {
    // This read confirms that the server is kubefold, so that no other server is sent a write or a snapshot.
    await call({ method: 'GET', endpoint: 'status', timeout: PROBE_TIMEOUT })
    console.log(await (injectIntoClient ?? action.run)(call, args.positionals.slice(1), args))
    return EXIT.ok
  } catch (error) {
    if (!(error instanceof ControlError)) throw error
    console.error(`kubefold ctl: ${error.message}`)
    return EXIT.failed
  }
}

export const ctl: Subcommand = {
  name: 'ctl',
  usage: 'ACTION [ARGUMENT...] [flags]',
  summary: 'Controls the cluster of a running `kubefold serve`.',
  details: [
    "The command finds the server through your kubeconfig, as kubectl does. The kubeconfig's user must be a cluster administrator.",
    {
      title: 'Actions',
      rows: [...ACTIONS].map(([name, { parameters = [], help }]) => [[name, ...parameters].join(' '), help]),
    },
    'The TARGET of a fault is a part of the cluster, such as a node. It can also be `user/NAME`, which stands for a real client that connects as that user, such as your controller.',
  ],
  examples: [
    ['Cut the power of a node.', 'kubefold ctl crash-node node-2'],
    ['Skip ten minutes, to see its Pods replaced.', 'kubefold ctl advance 10m'],
    [
      'Fail the next write to a Pod by the user "operator".',
      'kubefold ctl inject ServerError user/operator --resource pods',
    ],
    ['Find out what is wrong in the cluster, and how to fix it.', 'kubefold ctl why --fix'],
  ],
  commonFlags: ['kubeconfig', 'context'],
  tasks: {
    'find the server': ['kubeconfig', 'context'],
    'aim a fault at a real client': Object.keys(SELECTOR_FLAGS),
    'ask why': Object.keys(WHY_FLAGS),
  },
  appendix: [
    { title: 'Faults of the cluster', rows: FAULT_KINDS.map((kind) => [kind, describeFault(kind)]) },
    {
      title: 'Faults of a real client, whose TARGET is user/NAME',
      rows: CLIENT_FAULT_KINDS.map((kind) => [kind, CLIENT_FAULTS[kind].description]),
    },
  ],
  exitCodes: {
    0: 'The action was done.',
    1: 'The server cannot be reached, or it refused the action.',
    2: 'The command line or the kubeconfig is invalid.',
  },
  pages: ['serve.md', 'faults.md'],
  flags: {
    kubeconfig: {
      value: 'FILE',
      completion: 'file',
      example: 'kubeconfig.yaml',
      help: 'Find the server through this kubeconfig. The default is the variable KUBECONFIG, or else `~/.kube/config`.',
    },
    context: {
      value: 'NAME',
      example: 'kubernetes-admin@kubefold',
      help: 'Use this context instead of the current one.',
    },
    ...SELECTOR_FLAGS,
    ...WHY_FLAGS,
  },
  maxPositionals: 4,
  actions: [...ACTIONS.keys()],
  completion: 'file',
  run,
}
