/** The rule `not-upgradable`. */

import type { Finding } from '../../model/findings/finding.ts'
import { withImpact } from '../../model/findings/grade.ts'
import type { FieldPath } from '../../model/objects/identity.ts'
import type { FindingText, Rule } from '../rule.ts'

/** An immutable field differs in the next version of the chart. */
export interface NotUpgradableCause {
  readonly type: 'field-depends-on-version'
  readonly kind: string
  readonly path: FieldPath
  /** Set if both are strings, and the field cannot hold a secret. */
  readonly values: { readonly installed: string; readonly next: string } | undefined
  /** The API server's error, without the rejected value. */
  readonly refusal: string
}

/** As `pathText`, with brackets around a key such as `app.kubernetes.io/version`. */
function bracketedPathText(path: FieldPath): string {
  const steps = path.map((step, index) => {
    if (typeof step === 'number' || /[./]/.test(step)) return `[${step}]`
    return index > 0 ? `.${step}` : step
  })
  return steps.join('')
}

function notUpgradableFix({ kind, path }: NotUpgradableCause): string {
  if (kind === 'Job')
    return 'Make the Job a hook (helm.sh/hook: post-install,post-upgrade), or add {{ .Release.Revision }} to its name.'
  const isData = path[0] !== 'spec' && path[0] !== 'roleRef'
  if (isData) return 'Keep the value with lookup, put a checksum of the data into the name, or remove "immutable".'
  return 'Use only values that never change here, such as the names of the chart and of the release. An installed release needs the object deleted once.'
}

function describeNotUpgradable(cause: NotUpgradableCause): FindingText {
  const { path, values, refusal } = cause
  const change = values ? `would change from "${values.installed}" to "${values.next}"` : 'would change'
  return {
    message: `the next version of the chart cannot be installed as an upgrade: ${bracketedPathText(path)} is immutable, and ${change}`,
    because: [
      'The chart was upgraded to itself, with only its version and appVersion raised.',
      `The API server rejects that: ${refusal}`,
    ],
    fix: notUpgradableFix(cause),
  }
}

export const notUpgradableRule: Rule<NotUpgradableCause> = {
  name: 'not-upgradable',
  severity: 'warning',
  description: 'A chart installs, but cannot be upgraded to its own next version.',
  why: 'The first upgrade of the release fails. Either an immutable field, such as a selector, changes with the version of the chart, or the templates do not render during an upgrade.',
  fix: 'Keep versions and random values out of selectors and other immutable fields.',
  describe: describeNotUpgradable,
}

/** For an `upgrade-rejected` finding about rendering the chart's next version. It keeps its cause and its text. */
export const asNotUpgradable = (finding: Finding): Finding =>
  withImpact({ ...finding, rule: notUpgradableRule.name }, notUpgradableRule.severity)

/**
 * For a finding about an invalid hook that no installation runs. It keeps its rule and its cause.
 *
 * @param event Such as `pre-upgrade` or `post-delete`.
 */
export function aboutLaterHook(finding: Finding, event: string): Finding {
  const [, operation] = event.split('-')
  const failing = operation === 'delete' ? 'uninstallation' : operation
  return {
    ...withImpact(finding, operation === 'upgrade' ? 'error' : 'warning'),
    because: [...(finding.because ?? []), `It is a ${event} hook, so the chart installs, and every ${failing} fails.`],
  }
}
