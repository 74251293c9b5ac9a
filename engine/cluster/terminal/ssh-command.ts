/**
 * `ssh NODE` and `ssh NODE COMMAND`: a root session on a node.
 *
 * Upstream: OpenSSH
 * Left out: accounts other than root, tunnels, agents and configuration.
 */

import { sessionState, typeIntoSession } from '../../node/session.ts'
import { HOST } from '../../node/slice.ts'
import type { Command, CommandHost, CommandOutput } from '../../shell/command.ts'
import { END_OF_INPUT, INTERRUPT } from '../../std/control-keys.ts'
import { restOf } from '../../std/rest-of.ts'
import { getSorted, hasSorted, sortedValues } from '../../std/sorted.ts'
import { type Millis, seconds } from '../../std/time.ts'
import { onMachineFact } from '../components.ts'
import { machineOf, type World } from '../world.ts'

interface Desk {
  world: World
}

interface Connected {
  /** The host name as the user typed it. */
  readonly name: string
  readonly machine: string
  readonly bootId: string
  readonly session: string
  readonly told: { readonly stdout: number; readonly stderr: number }
  readonly terminal: boolean
  /** Stdin has ended. Reading again would return immediately, in an endless loop. */
  readonly isOver?: true
}

type State = Connected | { readonly problem: string } | null
type Turned = readonly [State, CommandOutput]

/** Options that take a value. */
const VALUES = /^-[BbcDEeFIiJLlmOopQRSWw]$/

/** Options for tunnels. */
const TUNNELS = /^-[46AaCqTtXxY]*[DfJLNRWw]/

interface Destination {
  readonly name: string
  readonly user: string
  readonly command: string
  readonly wantsTerminal: boolean
  readonly wantsTunnel: boolean
}

function destinationOf(argv: readonly string[]): Destination | undefined {
  let at = 1
  let user = 'root'
  let wantsTerminal = false
  for (; argv[at]?.startsWith('-'); at++) {
    if (argv[at] === '-l') user = argv[at + 1] ?? ''
    wantsTerminal ||= /^-t+$/.test(argv[at]!)
    if (VALUES.test(argv[at]!)) at++
  }
  const place = argv[at]
  if (place === undefined) return undefined
  const name = place.slice(place.indexOf('@') + 1)
  const command = argv.slice(at + 1).join(' ')
  const wantsTunnel = argv.slice(1, at).some((word) => TUNNELS.test(word))
  return {
    name,
    user: place.includes('@') ? place.slice(0, place.indexOf('@')) : user,
    command,
    wantsTerminal,
    wantsTunnel,
  }
}

const USAGE = 'usage: ssh [-t] [-l login_name] destination [command [argument ...]]\n'

const REFUSED = 255

/** The delay before "No route to host". */
const GIVES_UP: Millis = seconds(3)

const machineNamed = ({ machines }: World, name: string): string | undefined =>
  getSorted(machines, name)?.name ?? sortedValues(machines).find(({ identity }) => identity.address === name)?.name

function connect(desk: Desk, host: CommandHost): Turned {
  const wanted = destinationOf(host.argv)
  if (!wanted) return [null, { stderr: USAGE, exit: REFUSED }]
  const { name, user, command, wantsTerminal } = wanted
  const machine = machineNamed(desk.world, name)
  const refuse = (why: string): Turned => [null, { stderr: `${why}\n`, exit: REFUSED }]
  if (wanted.wantsTunnel)
    return refuse('ssh: kubefold does not model tunnels; "kubectl port-forward" makes one to a Pod')
  if (machine === undefined) return refuse(`ssh: Could not resolve hostname ${name}: Name or service not known`)
  if (hasSorted(desk.world.faults.down, machine))
    return [{ problem: `ssh: connect to host ${name} port 22: No route to host\n` }, { wakeAt: host.now() + GIVES_UP }]
  if (user !== 'root') return refuse(`${user}@${name}: Permission denied (publickey).`)
  const session = `ssh-${desk.world.happened}-${host.now()}`
  const terminal = host.isTerminal.input && (command === '' || wantsTerminal)
  desk.world = onMachineFact(desk.world, machine, {
    type: 'login/opened',
    session,
    ...(command && { command }),
    ...(terminal && { terminal }),
  })
  const { bootId } = machineOf(desk.world, machine).identity
  return look(desk, { name, machine, bootId, session, told: { stdout: 0, stderr: 0 }, terminal }, host)
}

/** The polling interval for output. */
const PERIOD: Millis = 100

function look(desk: Desk, state: Connected, host: CommandHost): Turned {
  const { machine, session, told, name, terminal, isOver } = state
  const found = machineOf(desk.world, machine)
  if (hasSorted(desk.world.faults.down, machine) || found.identity.bootId !== state.bootId)
    return [null, { stderr: `Connection to ${name} closed by remote host.\n`, exit: REFUSED }]
  const { stdout, stderr, code } = sessionState(found, HOST, session)
  const said = { stdout: restOf(stdout, told.stdout), stderr: restOf(stderr, told.stderr) }
  const next = { ...state, told: { stdout: stdout.length, stderr: stderr.length } }
  if (code === undefined) return [next, { ...said, reads: !isOver, wakeAt: host.now() + PERIOD }]
  desk.world = onMachineFact(desk.world, machine, { type: 'session/closed', pod: HOST, session })
  const closed = terminal ? `Connection to ${name} closed.\n` : ''
  return [null, { ...said, stderr: said.stderr + closed, exit: code }]
}

function typed(desk: Desk, state: Connected, text: string, host: CommandHost): Turned {
  desk.world = onMachineFact(desk.world, state.machine, typeIntoSession(HOST, state.session, text))
  return look(desk, state, host)
}

export const sshCommand = (desk: Desk): Command<State> => ({
  about: 'Log in to a node as root: ssh NODE',
  run: (state, input, host) => {
    if (!state) return input.type === 'signal' ? [null, { exit: 130 }] : connect(desk, host)
    if ('problem' in state) return [null, { stderr: state.problem, exit: REFUSED }]
    if (input.type === 'signal') return state.terminal ? typed(desk, state, INTERRUPT, host) : [null, { exit: 130 }]
    if (input.type !== 'input') return look(desk, state, host)
    return input.end
      ? typed(desk, { ...state, isOver: true }, input.text + END_OF_INPUT, host)
      : typed(desk, state, input.text, host)
  },
})
