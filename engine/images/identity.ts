/**
 * `hostname`, `id`, `whoami` and `uname`. Scripts parse their output, so it matches the originals exactly.
 *
 * Upstream: coreutils 9.1, hostname 3.23
 * Left out: setting the hostname; details of other users beyond the name and IDs in /etc/passwd.
 */
import type { Finished } from '../shell/command.ts'
import { type Arguments, type Grammar, readArguments, usage } from '../shell/commands/arguments.ts'
import { accountNamed, nameIn } from './accounts.ts'

/** The identity of a machine or container. */
export interface Identity {
  readonly hostname: string
  readonly user: { readonly uid: number; readonly gid: number; readonly groups: readonly number[] }
  readonly kernelVersion: () => string
  /** Reads /etc/hosts, /etc/passwd and /etc/group. */
  readonly read: (path: string) => unknown
}

export type Tell = (identity: Identity, argv: readonly string[]) => Finished

const reading =
  (grammar: Grammar, tell: (identity: Identity, read: Arguments) => Finished): Tell =>
  (identity, argv) => {
    const read = readArguments(argv, grammar)
    return typeof read === 'string' ? usage(read, 1) : tell(identity, read)
  }

const line = (text: string | number): Finished => ({ out: `${text}\n` })

const NAMES: Grammar = { flags: 'fdsiI', long: { fqdn: 'f', domain: 'd', short: 's', 'ip-address': 'i' } }

export const hostname = reading(NAMES, ({ hostname: own, read }, { flags, operands }) => {
  if (operands.length > 0) return { err: 'hostname: kubefold does not model setting the name\n', code: 1 }
  const hosts = read('/etc/hosts')
  const lines = typeof hosts === 'string' ? hosts.split('\n') : []
  const [address = own, whole = own] =
    lines.map((one) => one.split(/\s+/)).find((words) => words.includes(own, 1)) ?? []
  if (flags.has('i') || flags.has('I')) return line(address)
  if (flags.has('d')) return whole.includes('.') ? line(whole.slice(whole.indexOf('.') + 1)) : {}
  return line(flags.has('f') ? whole : flags.has('s') ? own.split('.')[0]! : own)
})

const USERS = '/etc/passwd'
const GROUPS = '/etc/group'

const NUMBERS: Grammar = { flags: 'ugGnr', long: { user: 'u', group: 'g', groups: 'G', name: 'n', real: 'r' } }

export const id = reading(NUMBERS, (own, { flags, operands: [other] }) => {
  const user = other === undefined ? own.user : accountNamed(own, other)
  if (!user) return { err: `id: '${other}': no such user\n`, code: 1 }
  const alone = (path: string, number: number) => (flags.has('n') && nameIn(own, path, number)) || number
  if (flags.has('u')) return line(alone(USERS, user.uid))
  if (flags.has('g')) return line(alone(GROUPS, user.gid))
  if (flags.has('G')) return line(user.groups.map((group) => alone(GROUPS, group)).join(' '))
  const named = (path: string, number: number): string => {
    const name = nameIn(own, path, number)
    return name === undefined ? String(number) : `${number}(${name})`
  }
  const groups = user.groups.map((group) => named(GROUPS, group)).join(',')
  return line(`uid=${named(USERS, user.uid)} gid=${named(GROUPS, user.gid)} groups=${groups}`)
})

export const whoami = reading({}, (own) => {
  const name = nameIn(own, USERS, own.user.uid)
  return name ? line(name) : { err: `whoami: unknown uid ${own.user.uid}\n`, code: 1 }
})

const SYSTEM: Grammar = {
  flags: 'asnrvmpio',
  long: { all: 'a', 'kernel-name': 's', nodename: 'n', 'kernel-release': 'r', 'kernel-version': 'v', machine: 'm' },
}

/** Fields are printed in a fixed order. `-a` omits the two that are unknown. */
export const uname = reading(SYSTEM, ({ hostname: n, kernelVersion }, { flags }) => {
  const facts = {
    s: 'Linux',
    n,
    r: kernelVersion(),
    v: '#1 SMP',
    m: 'x86_64',
    p: 'unknown',
    i: 'unknown',
    o: 'GNU/Linux',
  }
  const told = Object.entries(facts).filter(([letter]) => (flags.has('a') ? !'pi'.includes(letter) : flags.has(letter)))
  return line(told.map(([, fact]) => fact).join(' ') || facts.s)
})
