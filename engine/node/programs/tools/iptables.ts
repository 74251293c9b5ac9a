/**
 * `iptables -L` and `iptables -S`: list a machine's rules by chain.
 *
 * Upstream: iptables 1.8.11 (nf_tables)
 * Left out: modifying rules (kube-proxy and Flannel would restore theirs); packet counters; the raw and security
 * tables.
 */

import type { CommandResult } from '../../../shell/command.ts'
import { joinLines } from '../../../shell/commands/arguments.ts'
import { own } from '../../../std/own.ts'
import { type ListOptions, listChain } from '../../network/iptables-list.ts'
import { chainNames, isHook, printRule } from '../../network/iptables-save.ts'
import { type Chains, isTable } from '../../network/rule.ts'
import type { NodeHost } from '../node-host.ts'
import { hasCapability, isHostNetwork, rulesOf } from './kernel-view.ts'

const VERSION = 'iptables v1.8.11 (nf_tables)'

const FLAG_ALIASES: Readonly<Record<string, string>> = {
  '--table': '-t',
  '--list': '-L',
  '--list-rules': '-S',
  '--numeric': '-n',
  '--verbose': '-v',
  '--wait': '-w',
  '--version': '-V',
  '--line': '--line-numbers',
  '--line-number': '--line-numbers',
}

const SUPPORTED_FLAGS = ['-L', '-S', '-t', '-n', '-v', '-w', '-V', '--line-numbers']

/**
 * Splits combined flags. -L, -S and -t take the rest as their value: `-nvL` is three flags, but `-Ln` lists the chain
 * `n`.
 */
function splitFlags(arg: string): readonly string[] {
  if (!/^-[^-]/.test(arg))
    return arg.split('=').map((part) => (Object.hasOwn(FLAG_ALIASES, part) ? FLAG_ALIASES[part]! : part))
  const [, letters = '', rest] = /^-([^LSt]*[LSt]?)(.*)$/.exec(arg)!
  return [...[...letters].map((letter) => `-${letter}`), ...(rest ? [rest] : [])]
}

const isFlag = (arg: string | undefined): boolean => arg?.startsWith('-') === true

const errorResult = (message: string, code = 2): CommandResult => ({ err: `${VERSION}: ${message}\n`, code })

function printRules(chains: Chains, names: readonly string[]): CommandResult {
  const heads = names.map((chain) => (isHook(chain) ? `-P ${chain} ACCEPT` : `-N ${chain}`))
  const rules = names.flatMap((chain) => (own(chains, chain) ?? []).map((rule) => printRule(chain, rule)))
  return { out: joinLines([...heads, ...rules]) }
}

function list(chains: Chains, names: readonly string[], listing: ListOptions): CommandResult {
  const unlisted = names.find((chain) => own(chains, chain)?.some(({ text }) => text !== undefined))
  if (unlisted) return errorResult(`kubefold shows the rules of ${unlisted} only with -S`)
  const out = names.map((chain) => listChain(chains, chain, listing)).join('\n')
  return listing.isVerbose ? { out, err: 'iptables: kubefold does not count packets\n' } : { out }
}

function show(host: NodeHost, args: readonly string[]): CommandResult {
  const table = args.includes('-t') ? (args[args.indexOf('-t') + 1] ?? '') : 'filter'
  if (!isTable(table)) return errorResult('kubefold models -t with mangle, filter or nat')
  const chains = isHostNetwork(host) ? rulesOf(host).tables[table] : {}
  const all = chainNames(table, chains)
  const chain = args.find((arg, at) => !isFlag(arg) && args[at - 1] !== '-t' && args[at - 1] !== '-w')
  if (chain !== undefined && !all.includes(chain))
    return { err: 'iptables: No chain/target/match by that name.\n', code: 1 }
  const names = chain === undefined ? all : [chain]
  if (args.includes('-S')) return printRules(chains, names)
  const [isNumeric, isVerbose] = [args.includes('-n'), args.includes('-v')]
  return list(chains, names, { isNumeric, isVerbose, hasLineNumbers: args.includes('--line-numbers') })
}

/** A Pod's own network namespace has no rules. */
export function iptables(host: NodeHost, argv: readonly string[]): CommandResult {
  const args = argv.slice(1).flatMap(splitFlags)
  if (args.includes('-V')) return { out: `${VERSION}\n` }
  if (!hasCapability(host, 'NET_ADMIN'))
    return errorResult('Could not fetch rule set generation id: Permission denied (you must be root)', 4)
  const unknown = args.find((arg) => isFlag(arg) && !SUPPORTED_FLAGS.includes(arg))
  if (unknown) return errorResult(`kubefold does not model ${unknown}; only -L and -S are supported`)
  if (args.includes('-L') || args.includes('-S')) return show(host, args)
  return errorResult("no command specified\nTry `iptables -h' or 'iptables --help' for more information.")
}
