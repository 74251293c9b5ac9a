/**
 * `iptables -L` and `iptables -S`: list a machine's rules by chain.
 *
 * Upstream: iptables 1.8.11 (nf_tables)
 * Left out: modifying rules (kube-proxy and Flannel would restore theirs); packet counters; the raw and security
 * tables.
 */

import type { Finished } from '../../../shell/command.ts'
import { joinLines } from '../../../shell/commands/arguments.ts'
import { type Listing, listChain } from '../../network/iptables-list.ts'
import { chainNames, isHook, printRule } from '../../network/iptables-save.ts'
import { type Chains, isTable } from '../../network/rule.ts'
import type { NodeHost } from '../node-host.ts'
import { isOnMachine, mayUse, rulesOf } from './kernel-view.ts'

const VERSION = 'iptables v1.8.11 (nf_tables)'

const LETTERS: Readonly<Record<string, string>> = {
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

const MODELLED = ['-L', '-S', '-t', '-n', '-v', '-w', '-V', '--line-numbers']

/**
 * Splits combined flags. -L, -S and -t take the rest as their value: `-nvL` is three flags, but `-Ln` lists the chain
 * `n`.
 */
function wordsOf(word: string): readonly string[] {
  if (!/^-[^-]/.test(word)) return word.split('=').map((part) => (Object.hasOwn(LETTERS, part) ? LETTERS[part]! : part))
  const [, letters = '', rest] = /^-([^LSt]*[LSt]?)(.*)$/.exec(word)!
  return [...[...letters].map((letter) => `-${letter}`), ...(rest ? [rest] : [])]
}

const isFlag = (word: string | undefined): boolean => word?.startsWith('-') === true

const refuse = (why: string, code = 2): Finished => ({ err: `${VERSION}: ${why}\n`, code })

function printRules(chains: Chains, names: readonly string[]): Finished {
  const heads = names.map((chain) => (isHook(chain) ? `-P ${chain} ACCEPT` : `-N ${chain}`))
  const rules = names.flatMap((chain) => (chains[chain] ?? []).map((rule) => printRule(chain, rule)))
  return { out: joinLines([...heads, ...rules]) }
}

function list(chains: Chains, names: readonly string[], listing: Listing): Finished {
  const unlisted = names.find((chain) => chains[chain]?.some(({ text }) => text !== undefined))
  if (unlisted) return refuse(`kubefold shows the rules of ${unlisted} only with -S`)
  const out = names.map((chain) => listChain(chains, chain, listing)).join('\n')
  return listing.isVerbose ? { out, err: 'iptables: kubefold does not count packets\n' } : { out }
}

function show(host: NodeHost, words: readonly string[]): Finished {
  const table = words.includes('-t') ? (words[words.indexOf('-t') + 1] ?? '') : 'filter'
  if (!isTable(table)) return refuse('kubefold models -t with mangle, filter or nat')
  const chains = isOnMachine(host) ? rulesOf(host).tables[table] : {}
  const all = chainNames(table, chains)
  const chain = words.find((word, at) => !isFlag(word) && words[at - 1] !== '-t' && words[at - 1] !== '-w')
  if (chain !== undefined && !all.includes(chain))
    return { err: 'iptables: No chain/target/match by that name.\n', code: 1 }
  const names = chain === undefined ? all : [chain]
  if (words.includes('-S')) return printRules(chains, names)
  const [isNumeric, isVerbose] = [words.includes('-n'), words.includes('-v')]
  return list(chains, names, { isNumeric, isVerbose, hasLineNumbers: words.includes('--line-numbers') })
}

/** A Pod's own network namespace has no rules. */
export function iptables(host: NodeHost, argv: readonly string[]): Finished {
  const words = argv.slice(1).flatMap(wordsOf)
  if (words.includes('-V')) return { out: `${VERSION}\n` }
  if (!mayUse(host, 'NET_ADMIN'))
    return refuse('Could not fetch rule set generation id: Permission denied (you must be root)', 4)
  const unknown = words.find((word) => isFlag(word) && !MODELLED.includes(word))
  if (unknown) return refuse(`kubefold does not model ${unknown}; only -L and -S are supported`)
  if (words.includes('-L') || words.includes('-S')) return show(host, words)
  return refuse("no command specified\nTry `iptables -h' or 'iptables --help' for more information.")
}
