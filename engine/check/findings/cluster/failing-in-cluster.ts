/** The rule `failing-in-cluster`: the live version of an object of the manifests does not work. */
import type { LiveFailure } from '../../model/applications/cluster-snapshot.ts'
import type { Rule } from '../rule.ts'

export interface FailingInClusterCause extends Omit<LiveFailure, 'object'> {
  readonly type: 'live-failure'
}

export const failingInClusterRule: Rule<FailingInClusterCause> = {
  name: 'failing-in-cluster',
  severity: 'warning',
  description: 'With --context, an object that your manifests define is failing in the cluster now.',
  why: 'The simulation does not pull or run your images, so it may succeed where your cluster does not. This is only a warning, because your change may be the fix.',
  fix: 'Run `kubefold why` on the object to see the evidence, and make sure that your change removes the cause.',
  describe: ({ rootCause, symptoms, fix }) => ({
    message: `it is failing in the cluster now: ${rootCause.replace(/\.$/, '')}`,
    because: symptoms,
    ...(fix !== undefined && { fix }),
  }),
}
