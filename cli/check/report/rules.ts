/** The rule that a finding belongs to, and its description. */
import { descriptionOf, helpOf, lintNamed } from '../../../engine/check/lints/lints.ts'
import type { Finding } from '../../../engine/check/manifests/finding.ts'

export interface Rule {
  readonly id: string
  readonly summary: string
  readonly help: string
  readonly tags: readonly string[]
}

export const ruleIdOf = ({ lint, rule, object }: Finding): string =>
  lint ?? rule ?? (object?.startsWith('Check ') ? 'check' : 'manifest')

const REPRODUCE = 'The message of each result gives the cause and the fix. Run `kubefold check` to reproduce it.'

const SUMMARIES: Readonly<Record<string, string>> = {
  manifest: 'A manifest cannot be read, is rejected by the API server, or does not become ready.',
  check: 'A Check is invalid, or one of its expectations does not hold.',
  'invalid-manifest': 'The API server rejects a manifest.',
  'not-ready': 'An object does not become ready.',
}

function summaryOf(id: string): string {
  const [family, name] = id.split('/')
  if (Object.hasOwn(SUMMARIES, id)) return SUMMARIES[id]!
  if (family === 'scenario')
    return `A workload is unavailable in the ${name} scenario, or the operation does not finish.`
  const words = id.replaceAll('/', ': ').replaceAll('-', ' ')
  return `${words[0]!.toUpperCase()}${words.slice(1)}.`
}

export function ruleOf(id: string): Rule {
  const named = lintNamed(id)
  if (!named) return { id, summary: summaryOf(id), help: REPRODUCE, tags: [] }
  return { id, summary: descriptionOf(named.lint), help: helpOf(named.lint), tags: [named.group] }
}
