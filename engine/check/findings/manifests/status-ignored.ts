/** The rule `status-ignored`. */
import type { Rule } from '../rule.ts'

export interface StatusIgnoredCause {
  readonly type: 'dumped-status'
}

export const statusIgnoredRule: Rule<StatusIgnoredCause> = {
  name: 'status-ignored',
  severity: 'note',
  description: 'A file is the saved output of "kubectl get", and the status of its objects is ignored.',
  why: 'kubefold deploys the objects to a new simulated cluster. A Pod that crashes in your cluster may become ready there, so a pass does not mean that your cluster is healthy.',
  fix: 'Use "kubectl describe" to examine the live objects. If you deploy this file, remove the status from it.',
  describe: () => ({
    message: 'the status in this dump is ignored, so the result does not say whether the live objects are healthy',
    fix: 'Use "kubectl describe" to examine the live objects. If you deploy this file, remove the status from it.',
  }),
}
