/**
 * Chooses the lints that show a bug in a chart, which the search runs on each render. Advice, such as a missing limit, is left out,
 * because it depends on the values that a user picks.
 */

import type { LintSelection } from '../../model/applications/config.ts'
import { isEnabled, LINTS, type NamedLint } from '../../rules/lints/lints.ts'

/** The groups of lints, and below the single lints, that only give advice. */
const ADVISORY_GROUPS: ReadonlySet<string> = new Set(['images', 'resources', 'security'])

const ADVISORY_LINTS: ReadonlySet<string> = new Set([
  'blocked-drain',
  'blocked-drain-at-min-replicas',
  'fixed-size-autoscaler',
  'one-node',
  'utilization-without-requests',
  'no-readiness-probe',
  'prestop-exceeds-grace-period',
  'password-in-env',
  'password-in-configmap',
  'webhook-deadlock',
  'blocked-dns',
  'blocked-ingress-controller',
  'wrong-certificate',
  'all-permissions',
  'cluster-wide-exec',
  'rbac-escalation',
  'open-to-everybody',
])

/** These lints judge the text of a value, which the search makes up. */
const GROUP_ABOUT_TEXTS = 'containers'

const isAboutCorrectness = ({ name, group, lint }: NamedLint): boolean =>
  !lint.isOptional &&
  lint.onlyIn !== 'simulation' &&
  group !== GROUP_ABOUT_TEXTS &&
  !ADVISORY_GROUPS.has(group) &&
  !ADVISORY_LINTS.has(name)

export const correctnessLints = (choices: readonly LintSelection[]): readonly NamedLint[] =>
  LINTS.filter((named) => isAboutCorrectness(named) && isEnabled(named, choices))
