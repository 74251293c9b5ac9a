/** The rule `secret-regenerated`. */

import type { ToolName } from '../../model/applications/delivery.ts'
import type { FindingText, Rule } from '../rule.ts'
import { dataKeysText } from './keys-text.ts'

export interface SecretRegeneratedCause {
  /** `certificate-regenerated`: the only new values are a certificate and its keys. */
  readonly type: 'value-regenerated' | 'certificate-regenerated'
  readonly tool: ToolName
  /** Such as `helm upgrade`. */
  readonly actionName: string
  readonly keys: readonly string[]
  readonly timeline: readonly string[]
}

function regenerationFix(tool: ToolName): string {
  const supply = 'the value in the values of the chart, or use a Secret that the chart does not manage'
  if (tool !== 'Argo CD' && tool !== 'kubectl')
    return `Read the existing Secret with lookup and generate a value only if there is none. Or set ${supply}.`
  const renderer = tool === 'kubectl' ? 'kustomize' : tool
  return `Set ${supply}. ${renderer} renders without a cluster, so lookup finds nothing.`
}

function describeRegeneration({ type, tool, actionName, keys, timeline }: SecretRegeneratedCause): FindingText {
  const isCertificate = type === 'certificate-regenerated'
  return {
    severity: isCertificate ? 'note' : 'warning',
    message: isCertificate
      ? `${actionName} replaces the certificate in ${dataKeysText(keys)} with a newly generated one`
      : `${actionName} replaces ${dataKeysText(keys)} with a newly generated value, and the old one is lost`,
    because: timeline,
    fix: regenerationFix(tool),
  }
}

export const secretRegeneratedRule: Rule<SecretRegeneratedCause> = {
  name: 'secret-regenerated',
  severity: 'warning',
  description: 'An upgrade replaces a generated value of a Secret.',
  why: 'A chart that generates a password, for example with randAlphaNum, generates a new password at each upgrade. The old value is lost, while a database or a client may still expect it. If the value is a certificate, the finding is only a note.',
  fix: "Set the value explicitly, use an existing Secret, or keep the current value with Helm's lookup function.",
  requires: ['base'],
  describe: describeRegeneration,
}
