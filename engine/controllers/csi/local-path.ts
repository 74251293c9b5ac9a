/**
 * Rancher's local-path-provisioner. Each volume is a directory on the node selected for its first consumer, created and
 * removed by a helper Pod.
 *
 * Upstream: github.com/rancher/local-path-provisioner
 * Left out: shared file systems, path patterns, multiple configurations, and installation in another namespace.
 */
import { type Draft, keyFor } from '../../api/object.ts'
import type { ConfigMap, PersistentVolume, PersistentVolumeClaim, StorageClass } from '../../api/types.generated.ts'
import type { Command, Controller, View } from '../../client/controller.ts'
import type { Pod } from '../../kinds/core/pod/pod-state.ts'
import { quantityOf, valueOfQuantity } from '../../std/quantity.ts'
import { instantOf, seconds } from '../../std/time.ts'
import { isMap, type TreeMap } from '../../std/tree.ts'
import { parseYaml } from '../../std/yaml.ts'
import { create, record, remove } from '../ask.ts'
import { keyOfVolume, looking } from '../volume/persistentvolume/steps.ts'
import {
  ASKED,
  begun,
  CLAIMS,
  classToServe,
  failed,
  isRunning,
  isToBeDeleted,
  LOOK_LATER,
  LOOK_SOON,
  MADE_BY,
  SELECTED_NODE,
  succeeded,
  VOLUMES,
  volumeFor,
  volumeNameFor,
} from './provisioning.ts'

const NAME = 'rancher.io/local-path'
const NAMESPACE = 'local-path-storage'
const ITSELF = `${NAMESPACE}/app=local-path-provisioner`
const CONFIGURATION = 'local-path-config'

const configuration = (view: View): Readonly<Record<string, string>> =>
  view.get<ConfigMap>('configmaps', keyFor(NAMESPACE, CONFIGURATION))?.data ?? {}

interface NodePaths {
  readonly node: string
  readonly paths: readonly string[]
}

const OTHERS = 'DEFAULT_PATH_FOR_NON_LISTED_NODES'

/** The base directory for a node's volumes, or an error message. */
function placeOn(view: View, node: string): { readonly path: string } | string {
  const { nodePathMap = [] } = JSON.parse(configuration(view)['config.json'] ?? '{}') as { nodePathMap?: NodePaths[] }
  const found = nodePathMap.find((one) => one.node === node) ?? nodePathMap.find((one) => one.node === OTHERS)
  if (!found) return `config doesn't contain node ${node}, and no ${OTHERS} available`
  const [path] = found.paths
  return path === undefined ? `no local path available on node ${node}` : { path }
}

type Action = 'create' | 'delete'

interface Place {
  readonly volume: string
  readonly node: string
  readonly path: string
  readonly bytes: number
}

const helperName = (action: Action, volume: string): string => `helper-pod-${action}-${volume}`

function template(view: View): TreeMap {
  const parsed = parseYaml(configuration(view)['helperPod.yaml'] ?? '')
  const spec = parsed.ok && isMap(parsed.value) ? parsed.value.spec : undefined
  return isMap(spec) ? spec : { containers: [{ name: 'helper-pod', image: 'busybox' }] }
}

function helper(view: View, action: Action, { volume, node, path, bytes }: Place): Draft {
  const parent = path.slice(0, path.lastIndexOf('/'))
  const { containers, ...spec } = template(view) as { readonly containers: readonly TreeMap[] }
  const script = action === 'create' ? 'setup' : 'teardown'
  const container = {
    ...containers[0],
    command: ['/bin/sh', `/script/${script}`],
    args: ['-p', path, '-s', String(bytes), '-m', 'Filesystem', '-a', action],
    env: Object.entries({ VOL_DIR: path, VOL_MODE: 'Filesystem', VOL_SIZE_BYTES: String(bytes) }).map(
      ([name, value]) => ({ name, value }),
    ),
    volumeMounts: [
      { name: 'script', mountPath: '/script' },
      { name: 'data', mountPath: parent },
    ],
  }
  const items = ['setup', 'teardown'].map((key) => ({ key, path: key }))
  const volumes = [
    { name: 'data', hostPath: { path: parent, type: 'DirectoryOrCreate' } },
    { name: 'script', configMap: { name: CONFIGURATION, items } },
  ]
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: helperName(action, volume), namespace: NAMESPACE },
    spec: {
      ...spec,
      nodeName: node,
      restartPolicy: 'Never',
      serviceAccountName: 'local-path-provisioner-service-account',
      containers: [container],
      volumes,
    },
  }
}

const PATIENCE = seconds(120)

/** Runs a helper Pod. Returns `next` once it succeeds, or `fail` on timeout. */
function byHelper(
  view: View,
  action: Action,
  place: Place,
  next: readonly Command[],
  fail: (why: string) => readonly Command[],
): readonly Command[] {
  const pod = view.get<Pod>('pods', keyFor(NAMESPACE, helperName(action, place.volume)))
  if (!pod) return [create('pods', NAMESPACE, helper(view, action, place)), LOOK_SOON]
  if (pod.status?.phase === 'Succeeded') return [remove('pods', pod), ...next]
  if (view.now - (instantOf(pod.metadata.creationTimestamp) ?? 0) < PATIENCE) return [LOOK_SOON]
  const why = `failed to ${action} volume ${place.volume}: create process timeout after 120 seconds`
  return [remove('pods', pod), ...fail(why)]
}

const MODES: readonly string[] = ['ReadWriteOnce', 'ReadWriteOncePod']

function whyNot({ spec }: PersistentVolumeClaim, node: string | undefined): string | undefined {
  if (spec?.selector) return 'claim.Spec.Selector is not supported'
  if (spec?.accessModes?.some((mode) => !MODES.includes(mode)))
    return 'NodePath only supports ReadWriteOnce and ReadWriteOncePod (1.22+) access modes'
  return node === undefined ? 'configuration error, no node was specified' : undefined
}

function volumeAt(claim: PersistentVolumeClaim, storageClass: StorageClass, { node, path }: Place): PersistentVolume {
  const here = { key: 'kubernetes.io/hostname', operator: 'In' as const, values: [node] }
  return volumeFor(
    claim,
    storageClass,
    { 'local.path.provisioner/selected-node': node },
    {
      hostPath: { path, type: 'DirectoryOrCreate' },
      nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [here] }] } },
      volumeMode: 'Filesystem',
    },
  )
}

function provision(view: View, claim: PersistentVolumeClaim, storageClass: StorageClass): readonly Command[] {
  const { name, namespace, annotations } = claim.metadata
  const node = annotations?.[SELECTED_NODE]
  const why = whyNot(claim, node)
  const base = why ?? placeOn(view, node!)
  if (typeof base === 'string') return [begun(claim), ...failed(claim, base)]
  const volume = volumeNameFor(claim)
  const bytes = valueOfQuantity(quantityOf(claim.spec?.resources?.requests?.storage ?? '0'))
  const place: Place = { volume, node: node!, path: `${base.path}/${volume}_${namespace}_${name}`, bytes }
  const made = [create(VOLUMES, undefined, volumeAt(claim, storageClass, place)), succeeded(claim)]
  const isNew = !view.get('pods', keyFor(NAMESPACE, helperName('create', volume)))
  const steps = byHelper(view, 'create', place, made, (says) => failed(claim, says))
  return isNew ? [begun(claim), ...steps] : steps
}

function settleClaim(view: View, claim: PersistentVolumeClaim): readonly Command[] {
  const storageClass = classToServe(view, claim, NAME)
  if (!storageClass || view.get(VOLUMES, volumeNameFor(claim))) return []
  return isRunning(view, ITSELF) ? provision(view, claim, storageClass) : [LOOK_LATER]
}

function settleVolume(view: View, volume: PersistentVolume): readonly Command[] {
  if (!isToBeDeleted(volume, NAME) || volume.metadata.deletionTimestamp) return []
  if (!isRunning(view, ITSELF)) return [LOOK_LATER]
  const node = volume.metadata.annotations?.['local.path.provisioner/selected-node'] ?? ''
  const gone = remove(VOLUMES, volume)
  if (!view.get('nodes', node)) return [gone]
  const path = volume.spec?.hostPath?.path ?? ''
  const bytes = valueOfQuantity(quantityOf(volume.spec?.capacity?.storage ?? '0'))
  const place: Place = { volume: volume.metadata.name, node, path, bytes }
  return byHelper(view, 'delete', place, [gone], (why) => [
    record(volume, 'Warning', 'VolumeFailedDelete', `failed to delete volume ${place.volume}: ${why}`),
    { do: 'retry' },
  ])
}

export const localPathProvisioner: Controller = {
  name: 'local-path-provisioner',
  identity: `system:serviceaccount:${NAMESPACE}:local-path-provisioner-service-account`,
  eventSource: `${NAME}_local-path-provisioner`,
  workers: 4,
  watches: {
    [CLAIMS]: ({ key, after }) => (after?.metadata.annotations?.[ASKED] === NAME ? [key] : []),
    [VOLUMES]: ({ key, after }) => (after?.metadata.annotations?.[MADE_BY] === NAME ? [keyOfVolume(key)] : []),
  },
  reconcile: looking(settleClaim, settleVolume),
}
