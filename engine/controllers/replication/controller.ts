/**
 * The ReplicationController controller. It converts each object to a ReplicaSet and runs the ReplicaSet controller's
 * sync.
 *
 * Upstream: pkg/controller/replication
 */
import { type Key, type KubeObject, keyOf, type OwnerReference } from '../../api/object.ts'
import { type Labels, matchesSelector } from '../../api/selector.ts'
import type { Command, Controller, View } from '../../client/controller.ts'
import { AFFECTS_REPLICA_COUNTS, keysOfPod, syncReplicaSet } from '../replicaset/controller.ts'
import { replicaCountsOf } from '../replicaset/pod-counts.ts'
import type { ReplicaSet, ReplicaSetStatus } from '../replicaset/replicaset.ts'

const REPLICATION_CONTROLLERS = 'replicationcontrollers'

interface ReplicationController extends KubeObject {
  readonly spec: Omit<ReplicaSet['spec'], 'selector'> & { readonly selector: Labels }
  readonly status: Omit<ReplicaSetStatus, 'terminatingReplicas'>
}

/**
 * A ReplicationController has no `terminatingReplicas`, so it is set to the actual count to avoid needless status
 * updates.
 */
function asReplicaSet(view: View, controller: ReplicationController): ReplicaSet {
  const { spec, status } = controller
  const converted: ReplicaSet = { ...controller, spec: { ...spec, selector: { matchLabels: spec.selector } }, status }
  return { ...converted, status: { ...status, terminatingReplicas: replicaCountsOf(view, converted).terminating } }
}

function asReplicationController({ spec, status, ...rest }: ReplicaSet): ReplicationController {
  const { terminatingReplicas: _, ...counts } = status
  return { ...rest, spec: { ...spec, selector: spec.selector.matchLabels ?? {} }, status: counts }
}

/** Redirects ReplicaSet writes to the ReplicationController. */
function convertCommand(command: Command): Command {
  if (command.kind !== 'request') return command
  const { request, fallback } = command
  const isReplicaSetWrite = request.resource === 'replicasets.apps'
  return {
    ...command,
    ...(isReplicaSetWrite && {
      request: {
        ...request,
        resource: REPLICATION_CONTROLLERS,
        body: asReplicationController(request.body as ReplicaSet),
      },
    }),
    ...(fallback && { fallback: fallback.map(convertCommand) }),
  }
}

const isReplicationController = (owner: OwnerReference | undefined): owner is OwnerReference =>
  owner?.kind === 'ReplicationController' && owner.apiVersion === 'v1'

const selectingControllers = (view: View, pod: KubeObject): readonly Key[] =>
  view
    .list<ReplicationController>(REPLICATION_CONTROLLERS, pod.metadata.namespace)
    .filter(({ spec }) => matchesSelector({ matchLabels: spec.selector }, pod.metadata.labels))
    .map(keyOf)

export const replicationControllerController: Controller = {
  name: 'replication-controller',
  workers: 5,
  predicates: { pods: AFFECTS_REPLICA_COUNTS },
  watches: {
    [REPLICATION_CONTROLLERS]: ({ key }) => [key],
    pods: keysOfPod(isReplicationController, selectingControllers),
  },
  reconcile: (view, key) => {
    const controller = view.get<ReplicationController>(REPLICATION_CONTROLLERS, key)
    return controller ? syncReplicaSet(view, asReplicaSet(view, controller)).map(convertCommand) : []
  },
}
