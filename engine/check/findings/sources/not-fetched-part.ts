/** The text for a part of a chart or a kustomization that has not been fetched, which `helm-render` and `kustomize-build` share. */
import type { RemoteSource } from '../../model/files/remote-source.ts'
import type { FindingText } from '../rule.ts'
import { notFetchedRule } from './not-fetched.ts'

/** Unlike a whole release, a part that was not fetched makes its source inconclusive. */
export const notFetchedPartText = (subject: string, source: RemoteSource, fix: string): FindingText => ({
  severity: 'warning',
  isInconclusive: true,
  ...notFetchedRule.describe({ type: 'not-fetched', subject, source }),
  fix,
})
