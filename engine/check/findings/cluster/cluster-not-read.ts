/** The rule `cluster-not-read`: a fact of the real cluster is missing from its snapshot, or cannot be used. */
import type { ReadFailure } from '../../model/applications/cluster-snapshot.ts'
import type { Gap } from '../../model/findings/finding.ts'
import { VERSION_RANGE } from '../../model/versions/kubernetes-version.ts'
import type { FindingText, Rule } from '../rule.ts'

/** The object of the finding is what is not known, such as `Secret shop/db` or `the Pod list`. */
export type ClusterNotReadCause =
  /** `isEssential`: without it, the change cannot be compared with what is there. */
  | { readonly type: ReadFailure; readonly isEssential: boolean }
  | { readonly type: 'not-asked' | 'policy-reads-user' | 'policy-lacks-parameters' }
  /** `used` is the version that the manifests were checked against instead. */
  | { readonly type: 'unknown-version'; readonly version: string; readonly used: string }

const DRY_RUN = 'kubefold render . | kubectl apply --dry-run=server --filename -'

const GAPS: Readonly<Record<Exclude<ClusterNotReadCause['type'], 'unknown-version'>, Gap>> = {
  denied: { reason: 'the cluster denied the request', remedy: 'grant the ClusterRole of docs/cluster.md' },
  failed: { reason: 'the cluster did not answer', remedy: 'read it again' },
  'too-large': { reason: "the cluster's answer is too large", remedy: 'check fewer applications at once' },
  'not-asked': { reason: 'the snapshot was taken for other manifests', remedy: 'run kubefold snapshot again' },
  'policy-reads-user': { reason: 'an admission policy depends on the user who sends the request', remedy: DRY_RUN },
  'policy-lacks-parameters': { reason: 'the parameters of an admission policy are not known', remedy: DRY_RUN },
}

function describeClusterNotRead(cause: ClusterNotReadCause): FindingText {
  if (cause.type === 'unknown-version') {
    const reason = `the cluster runs ${cause.version}, and kubefold knows the APIs of ${VERSION_RANGE}`
    return {
      message: `${reason}, so the manifests were checked against ${cause.used}`,
      gap: { reason: `${reason}, so it used that of ${cause.used}`, remedy: DRY_RUN },
    }
  }
  const gap = GAPS[cause.type]
  if ('isEssential' in cause && cause.isEssential)
    return {
      severity: 'warning',
      isInconclusive: true,
      message: `it was not read, because ${gap.reason}, so it is not known whether the cluster accepts the change`,
      fix: `To check it, ${gap.remedy}.`,
      gap,
    }
  const outcome = cause.type.startsWith('policy-') ? 'it was not evaluated' : 'it was not read'
  return { message: `${outcome}, because ${gap.reason}`, gap }
}

export const clusterNotReadRule: Rule<ClusterNotReadCause> = {
  name: 'cluster-not-read',
  severity: 'note',
  description: 'With --context or a snapshot, kubefold could not read or use some information about your cluster.',
  why: 'kubefold goes on without that information, so the real cluster may reject what passes here. The result is inconclusive if kubefold could not read the running versions of the objects in your manifests, or the limits of their namespaces.',
  fix: 'Grant the permission to read what the message names, or take the snapshot again.',
  describe: describeClusterNotRead,
}
