/**
 * The CoreDNS `rewrite` plugin, which changes the name in a query and restores it in the answer.
 *
 * Upstream: coredns/coredns, plugin/rewrite/name.go
 * Left out: rules for fields other than the name, and `answer value`.
 */
import { absolute, type DnsResponse, type Query } from '../../images/dns/message.ts'
import { compileRegex } from '../../lang/regexp/regex.ts'
import type { Directive } from './corefile.ts'
import type { Next } from './plugin.ts'

const MATCHES = ['exact', 'prefix', 'suffix', 'substring', 'regex'] as const

export interface RewriteRule {
  readonly continues: boolean
  readonly match: (typeof MATCHES)[number]
  readonly from: string
  readonly to: string
  /** Whether the answer gets the name of the original query. */
  readonly restores: boolean
  readonly answer?: readonly [pattern: string, replacement: string]
}

/** Undefined for a rule that is not modelled. */
export function rewriteRuleOf({ arguments: args, block }: Directive): RewriteRule | undefined {
  const all = [...args, ...block.flatMap((line) => [line.name, ...line.arguments])]
  const [field, ...rest] = all[0] === 'stop' || all[0] === 'continue' ? all.slice(1) : all
  const named = MATCHES.find((match) => match === rest[0])
  const [from, to, ...answer] = named ? rest.slice(1) : rest
  if (field !== 'name' || from === undefined || to === undefined) return undefined
  const match = named ?? 'exact'
  const rule = { continues: all[0] === 'continue', match, from, to, restores: match === 'exact' }
  if (answer.length === 0) return rule
  if (answer.join(' ') === 'answer auto') return { ...rule, restores: true }
  return answer.length === 4 && answer[1] === 'name' ? { ...rule, answer: [answer[2]!, answer[3]!] } : undefined
}

/** Replaces a matching name with a template in which `{1}` is the first group. */
function replaceByPattern(name: string, pattern: string, template: string): string | undefined {
  const regex = compileRegex(pattern, 'perl')
  const found = 'problem' in regex ? undefined : regex.exec(name)
  const groupAt = (index: number) => (index === 0 ? found?.text : found?.groups[index - 1]?.text) ?? ''
  return found && absolute(template.replace(/\{(\d+)\}/g, (_all, index: string) => groupAt(Number(index))))
}

function rewritten({ match, from, to }: RewriteRule, name: string): string | undefined {
  if (match === 'regex') return replaceByPattern(name, from, to)
  if (match === 'exact') return name === absolute(from.toLowerCase()) ? absolute(to) : undefined
  if (match === 'prefix') return name.startsWith(from) ? to + name.slice(from.length) : undefined
  if (match === 'substring') return name.includes(from) ? name.replaceAll(from, to) : undefined
  return name.endsWith(absolute(from)) ? name.slice(0, -absolute(from).length) + absolute(to) : undefined
}

export function rewrite([plugin, ...others]: readonly Directive[], query: Query, next: Next): DnsResponse {
  if (!plugin) return next(query)
  const rule = rewriteRuleOf(plugin)
  const name = rule && rewritten(rule, absolute(query.name).toLowerCase())
  if (!rule || name === undefined) return rewrite(others, query, next)
  const response = rewrite(rule.continues ? others : [], { ...query, name }, next)
  const restored = (owner: string): string => {
    if (rule.answer) return replaceByPattern(owner, ...rule.answer) ?? owner
    return rule.restores && owner === name ? absolute(query.name) : owner
  }
  return { ...response, answer: response.answer.map((record) => ({ ...record, name: restored(record.name) })) }
}
