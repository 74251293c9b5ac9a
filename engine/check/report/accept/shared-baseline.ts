/** `kubefold check` and `kubefold risks` can share one baseline, because each replaces only the entries of its own rules. */
import { unique } from '../../../std/lists.ts'
import { isRiskRule } from '../../model/findings/risk-rule.ts'
import { type Baseline, baselineText, readBaseline } from './baseline-file.ts'

export type BaselineOwner = 'check' | 'risks'

const ownerOf = (rule: string): BaselineOwner => (isRiskRule(rule) ? 'risks' : 'check')

/** The other command's part of an existing file. A string says why that part would be lost, and follows the name of the file. */
export function partToKeep(existing: string, writer: BaselineOwner): Baseline | string {
  // A damaged file can be replaced too, unless it has such a part.
  const owners = [...existing.matchAll(/"rule"\s*:\s*"([^"]*)"/g)].map(([, rule]) => ownerOf(rule!))
  const other = owners.find((owner) => owner !== writer)
  if (!other) return { paths: [], findings: [] }
  const baseline = readBaseline(existing)
  if (typeof baseline === 'string')
    return `has entries of kubefold ${other}, which cannot be kept, because ${baseline}. Repair the file, or delete it and write it with both commands.`
  if (baseline.keepsFormerNames && other === 'check')
    return 'has entries of kubefold check in an older format. Write it again with kubefold check first, or choose another path.'
  return { paths: baseline.paths, findings: baseline.findings.filter(({ rule }) => ownerOf(rule) === other) }
}

/** The paths are those of both commands, so only a run that covers all of them calls an entry stale. */
export function withKeptPart(written: string, kept: Baseline): string {
  const { paths, findings } = readBaseline(written) as Baseline
  return baselineText({
    paths: unique([...paths, ...kept.paths]).toSorted(),
    findings: [...findings, ...kept.findings],
  })
}
