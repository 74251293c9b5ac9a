/**
 * Finds the entry under `severity` in the Config that applies to a finding.
 *
 * The key of an entry names either one rule, as in `latest-tag: error`, or a group of rules. The only group is `malfunctions`, which stands
 * for the rules whose warnings say that part of an application will not work (`config/malfunctions.ts`).
 */
import type { Config, SeveritySetting } from '../model/applications/config.ts'
import type { Finding } from '../model/findings/finding.ts'
import { levelOf } from '../model/findings/finding-level.ts'
import { canonicalRule } from './registry.ts'
import { rulesCovering } from './rule-names.ts'

/** The entry for the rule of the finding, or else for a lint that warns of the same problem without a simulation. */
const ruleSettingOf = (finding: Finding, { severity = [] }: Config): SeveritySetting | undefined =>
  rulesCovering(finding).flatMap((name) => severity.filter(({ rule }) => canonicalRule(rule) === name))[0]

/**
 * `malfunctions: error` is meant to fail on what is known to be broken. A finding with a doubt may be untrue, because it rests on something
 * that the files do not show, and advice predicts no failure. So the group covers neither, although an entry for their own rule does.
 */
const groupSettingOf = (finding: Finding, { groupSeverity }: Config): SeveritySetting | undefined =>
  levelOf(finding) === 'warning' && !finding.doubts?.length && !finding.isAdvice
    ? groupSeverity?.find(({ rule }) => rule === finding.rule)
    : undefined

/** An entry for a single rule overrides that of its group. */
export const severitySettingOf = (finding: Finding, config: Config): SeveritySetting | undefined =>
  ruleSettingOf(finding, config) ?? groupSettingOf(finding, config)
