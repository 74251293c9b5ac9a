/** Tells the user that the status in the saved output of `kubectl get` has no part in the result. */
import { isObject } from '../../../std/json-value.ts'
import { statusIgnoredRule } from '../../findings/manifests/status-ignored.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { locationOfKey } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { isDumped } from './dumps.ts'

/** The status of most Services is `{loadBalancer: {}}`, which says nothing. */
const hasContent = (value: unknown): boolean =>
  isObject(value) ? Object.values(value).some(hasContent) : value !== undefined && value !== null

/** One note for all manifests, at the first status. */
export function ignoredStatusNotes(manifests: readonly Manifest[]): readonly Finding[] {
  const first = manifests.find(({ object }) => hasContent(object.status) && isDumped(object))
  if (!first) return []
  const { place } = locationOfKey(first, ['status'])
  return [createFinding(statusIgnoredRule, { place }, { type: 'dumped-status' })]
}
