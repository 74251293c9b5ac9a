/** Recognises the findings about a lack: a missing object or key, for which the simulation makes one up and goes on. */

import type { Finding } from '../../model/findings/finding.ts'
import { type MissingKeyCause, missingKeyRule } from './missing-key.ts'
import { type MissingObjectCause, missingObjectRule } from './missing-object.ts'
import { noEndpointsRule } from './no-endpoints.ts'

const LACKS: readonly (readonly [rule: string, cause: (MissingObjectCause | MissingKeyCause)['type']])[] = [
  [missingObjectRule.name, 'not-in-input'],
  [missingObjectRule.name, 'deleted-by-change'],
  [missingObjectRule.name, 'no-default-storage-class'],
  [missingKeyRule.name, 'needed-by-pod'],
]

export const isAboutLack = ({ rule, cause }: Finding): boolean =>
  LACKS.some(([name, type]) => rule === name && cause.type === type)

export const isDanglingReference = (finding: Finding): boolean =>
  isAboutLack(finding) || finding.rule === noEndpointsRule.name || finding.rule.startsWith('missing-')
