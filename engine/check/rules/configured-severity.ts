/** Finds the entry under `severity` in the Config that applies to a finding. */
import type { Config, SeveritySetting } from '../model/config.ts'
import type { Finding } from '../model/finding.ts'
import { levelOf } from '../model/finding-level.ts'
import { canonicalRule } from './registry.ts'
import { rulesCovering } from './rule-names.ts'

const ruleSettingOf = (finding: Finding, { severity = [] }: Config): SeveritySetting | undefined =>
  rulesCovering(finding).flatMap((name) => severity.filter(({ rule }) => canonicalRule(rule) === name))[0]

const groupSettingOf = (finding: Finding, { groupSeverity }: Config): SeveritySetting | undefined =>
  levelOf(finding) === 'warning' && !finding.doubts?.length && !finding.isAdvice
    ? groupSeverity?.find(({ rule }) => rule === finding.rule)
    : undefined

/** An entry for a single rule overrides that of its group. */
export const severitySettingOf = (finding: Finding, config: Config): SeveritySetting | undefined =>
  ruleSettingOf(finding, config) ?? groupSettingOf(finding, config)
