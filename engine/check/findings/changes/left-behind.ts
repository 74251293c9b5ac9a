/** The rule `left-behind`. */
import type { FindingText, Rule } from '../rule.ts'

/** How an object that is left behind disturbs the new revision. */
export interface Interference {
  readonly type: 'serves-requests' | 'keeps-scaling' | 'blocks-evictions' | 'keeps-routing'
  /** The title of the object of the new revision that it disturbs. */
  readonly affected: string
}

export interface LeftBehindCause {
  readonly type: 'not-deleted'
  /** Why the deployment tool keeps the object, as its steps state it. */
  readonly reason: string
  readonly interference: Interference | undefined
  readonly holdsData: boolean
  /** It is an object of Flux or Argo CD. */
  readonly deploysObjects: boolean
  /** Empty without an interference. */
  readonly timeline: readonly string[]
}

function interferenceText({ type, affected }: Interference): string {
  switch (type) {
    case 'serves-requests':
      return `its old Pods still get a share of the requests to ${affected}`
    case 'keeps-scaling':
      return `it still sets the replicas of ${affected}`
    case 'blocks-evictions':
      return `it covers the same Pods as ${affected}, and a Pod with two budgets cannot be evicted`
    case 'keeps-routing':
      return `it has the same host and path as ${affected}, and the older Ingress wins`
  }
}

function describeLeftBehind({
  reason,
  interference,
  holdsData,
  deploysObjects,
  timeline,
}: LeftBehindCause): FindingText {
  const harm = interference ? `, where ${interferenceText(interference)}` : ''
  const condition = holdsData ? ', once you no longer need the data that it holds' : ''
  const cascade = deploysObjects
    ? ' Until then it keeps what it deployed; deleting it may delete that too, with its data.'
    : ''
  return {
    severity: interference ? 'warning' : 'note',
    message: `it is no longer in the manifests but stays in the cluster${harm}`,
    because: [...timeline, `It stays in the cluster, because ${reason}.`],
    fix: `Delete it with kubectl delete after the change${condition}.${cascade}`,
  }
}

export const leftBehindRule: Rule<LeftBehindCause> = {
  name: 'left-behind',
  severity: 'note',
  description: 'An object that the change removes from the manifests stays in the cluster.',
  why: 'The deployment tool does not delete it. The finding is a warning if the object still has an effect: it gets requests, scales a workload, blocks evictions or occupies a route.',
  fix: 'Delete it with kubectl delete after the change, or turn on pruning.',
  requires: ['base'],
  describe: describeLeftBehind,
}
