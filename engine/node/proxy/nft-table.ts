/**
 * An nftables table and its `nft list table` output. Each rule also has an equivalent in the model of `rule.ts`, so
 * that packets can be traced through it.
 *
 * Upstream: nft of netfilter.org, as far as kube-proxy uses it
 */
import type { Chains, Hook, Rule, TableName, Tables } from '../network/rule.ts'

export interface NftRule {
  readonly text: string
  readonly rules: readonly Rule[]
}

export interface NftChain {
  readonly name: string
  /**
   * For a base chain: its declaration, such as `type nat hook prerouting priority dstnat; policy accept;`, and its
   * hook.
   */
  readonly base?: { readonly text: string; readonly table: TableName; readonly hook: Hook }
  readonly comment?: string
  readonly rules: readonly NftRule[]
}

export interface NftSet {
  readonly kind: 'set' | 'map'
  readonly name: string
  readonly lines: readonly string[]
  readonly elements: readonly string[]
}

export interface NftTable {
  readonly comment: string
  readonly sets: readonly NftSet[]
  readonly chains: readonly NftChain[]
}

const block = (head: string, lines: readonly string[]): string =>
  [`\t${head} {`, ...lines.map((line) => `\t\t${line}`), '\t}', ''].join('\n')

/** Prints one concatenated element, or two simple ones, per line. */
function elementLines(elements: readonly string[]): readonly string[] {
  if (elements.length === 0) return []
  const perLine = elements.every((element) => !element.includes(' ')) ? 2 : 1
  const rows: string[] = []
  for (let at = 0; at < elements.length; at += perLine) rows.push(elements.slice(at, at + perLine).join(', '))
  return `elements = { ${rows.join(',\n\t\t\t     ')} }`.split('\n').map((row) => row.replace(/^\t\t/, ''))
}

const setText = ({ kind, name, lines, elements }: NftSet): string =>
  block(`${kind} ${name}`, [...lines, ...elementLines(elements)])

const chainText = ({ name, base, comment, rules }: NftChain): string =>
  block(`chain ${name}`, [
    ...(base ? [base.text] : []),
    ...(comment ? [`comment "${comment}"`] : []),
    ...rules.map(({ text }) => text),
  ])

/** The output of `nft list table ip kube-proxy`. Upstream's order of elements and Service chains is arbitrary. */
export const nftList = ({ comment, sets, chains }: NftTable): string =>
  `table ip kube-proxy {\n\tcomment "${comment}"\n${[...sets.map(setText), ...chains.map(chainText)].join('\n')}}\n`

const equivalentRules = ({ text, rules }: NftRule): readonly Rule[] => rules.map((rule) => ({ ...rule, text }))

/** Converts the table for tracing: base chains at their hooks, and the others by name. */
export function nftTables({ chains }: NftTable): Tables {
  const others = Object.fromEntries(
    chains.filter(({ base }) => !base).map(({ name, rules }) => [name, rules.flatMap(equivalentRules)]),
  )
  const hooksOf = (table: TableName): Chains =>
    Object.fromEntries(
      chains
        .filter(({ base }) => base?.table === table)
        .map(({ base, rules }) => [base!.hook, rules.flatMap(equivalentRules)]),
    )
  return {
    mangle: { ...others, ...hooksOf('mangle') },
    nat: { ...others, ...hooksOf('nat') },
    filter: { ...others, ...hooksOf('filter') },
  }
}
