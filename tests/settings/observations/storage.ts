/** Experiments on PersistentVolumes, claims and StorageClasses. Each copy has its own class. */
import { object, pod, SLEEP, type Subject, type Suite, shell } from './experiment.ts'

const MOUNT = 'volumeMounts: [{name: v, mountPath: /v}]'
const REQUEST = 'accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}'
const ON_NODE_2 =
  'nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-2]}]}]}}'

const volume = (spec: string) =>
  object(
    'PersistentVolume',
    'SELF',
    `spec: {storageClassName: SELF, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, ${spec}}`,
  )
const claim = (spec = '') =>
  object(
    'PersistentVolumeClaim',
    'SELF',
    `spec: {${spec.startsWith('storageClassName') ? '' : 'storageClassName: SELF, '}${REQUEST}, ${spec}}`,
  )
const storageClass = (entries: string) => ({
  provisioner: 'disk.csi.example.com',
  ...object('StorageClass', 'SELF', entries, '', 'storage.k8s.io/v1'),
})
const claimPhase = ({ get, name }: Subject) => get('pvc', name)?.status.phase

export const STORAGE: Suite = {
  options: { nodes: 2, addOns: ['disk-driver', 'local-path-storage'] },
  fixtures: [
    object('PersistentVolumeClaim', 'source', `spec: {storageClassName: disk, ${REQUEST}}`),
    pod(
      'echo one > /v/f; chgrp 3000 /v; chmod 2775 /v',
      `${MOUNT}`,
      'volumes: [{name: v, persistentVolumeClaim: {claimName: source}}]',
      'name: writer',
    ),
  ],
  experiments: [
    {
      manifest: [volume('hostPath: {path: /SELF}'), claim()],
      vary: 'PersistentVolumeSpec.capacity={"storage":"1Mi"} PersistentVolumeSpec.accessModes=[ReadOnlyMany] PersistentVolumeSpec.storageClassName=SELF-x PersistentVolumeClaimSpec.accessModes=[ReadWriteMany] PersistentVolumeClaimSpec.storageClassName=SELF-x VolumeResourceRequirements.requests={"storage":"5Gi"}',
      observe: claimPhase,
      expected: 'Bound',
    },
    {
      manifest: [volume('hostPath: {path: /SELF}'), claim('selector: {matchLabels: {tier: fast}}')],
      vary: 'PersistentVolumeClaimSpec.selector',
      observe: claimPhase,
      expected: 'Pending',
    },
    {
      manifest: [volume('hostPath: {path: /SELF}'), claim('volumeName: missing')],
      vary: 'PersistentVolumeClaimSpec.volumeName',
      observe: claimPhase,
      expected: 'Pending',
    },
    {
      manifest: [volume('hostPath: {path: /SELF}, claimRef: {namespace: default, name: missing}'), claim()],
      vary: 'PersistentVolumeSpec.claimRef',
      observe: claimPhase,
      expected: 'Pending',
    },
    {
      manifest: [volume('csi: {driver: example.com, volumeHandle: SELF}, volumeAttributesClassName: fast'), claim()],
      vary: 'PersistentVolumeSpec.volumeAttributesClassName',
      observe: claimPhase,
      expected: 'Pending',
    },
    {
      manifest: [volume('hostPath: {path: /SELF}, persistentVolumeReclaimPolicy: Recycle'), claim()],
      vary: 'PersistentVolumeSpec.persistentVolumeReclaimPolicy=Retain',
      act: shell('kubectl delete pvc SELF --wait=false'),
      observe: ({ get, name }) => get('pv', name)?.status.phase,
      expected: 'Available',
    },
    {
      manifest: [
        volume('hostPath: {path: /etc}'),
        claim(),
        pod(
          'test -f /v/hostname; echo $?',
          `${MOUNT}`,
          'volumes: [{name: v, persistentVolumeClaim: {claimName: SELF}}]',
        ),
      ],
      vary: 'HostPathVolumeSource.path=/tmp PersistentVolumeClaimVolumeSource.claimName=missing',
      expected: '0',
    },
    {
      manifest: [
        volume('hostPath: {path: /SELF}'),
        claim(),
        pod('touch /v/f', `${MOUNT}`, 'volumes: [{name: v, persistentVolumeClaim: {claimName: SELF, readOnly: true}}]'),
      ],
      vary: 'PersistentVolumeClaimVolumeSource.readOnly',
      expected: 'touch: /v/f: Read-only file system',
    },
    {
      manifest: [
        volume(`local: {path: /etc}, ${ON_NODE_2}`),
        claim(),
        pod('cat /v/hostname', `${MOUNT}`, 'volumes: [{name: v, persistentVolumeClaim: {claimName: SELF}}]'),
      ],
      vary: 'LocalVolumeSource.path=/tmp NodeSelectorRequirement.values=[node-1]',
      expected: 'node-2',
    },
    {
      manifest: [storageClass('volumeBindingMode: Immediate'), claim()],
      vary: 'StorageClass.provisioner=example.com/none StorageClass.volumeBindingMode=WaitForFirstConsumer',
      observe: claimPhase,
      expected: 'Bound',
    },
    {
      manifest: [storageClass('reclaimPolicy: Retain'), claim()],
      vary: 'StorageClass.reclaimPolicy',
      act: shell('kubectl delete pvc SELF --wait=false'),
      observe: ({ list, name }) => list('pv').find(({ spec }) => spec.storageClassName === name)?.status.phase,
      expected: 'Released',
    },
    {
      manifest: [
        storageClass('allowVolumeExpansion: true'),
        claim(),
        pod(SLEEP, `${MOUNT}`, 'volumes: [{name: v, persistentVolumeClaim: {claimName: SELF}}]'),
      ],
      vary: 'StorageClass.allowVolumeExpansion',
      act: shell('kubectl patch pvc SELF -p \'{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}\''),
      observe: ({ get, name }) => get('pvc', name)?.status.capacity?.storage,
      expected: '2Gi',
    },
    {
      manifest: [
        storageClass(
          'volumeBindingMode: WaitForFirstConsumer, provisioner: rancher.io/local-path, allowedTopologies: [{matchLabelExpressions: [{key: kubernetes.io/hostname, values: [node-2]}]}]',
        ),
        claim(),
        pod(SLEEP, `${MOUNT}`, 'volumes: [{name: v, persistentVolumeClaim: {claimName: SELF}}]'),
      ],
      vary: 'TopologySelectorLabelRequirement.key=none TopologySelectorLabelRequirement.values=[node-1]',
      observe: ({ pod }) => pod().spec.nodeName,
      expected: 'node-2',
    },
    {
      manifest: [
        pod(
          'true',
          `${MOUNT}`,
          `volumes: [{name: v, ephemeral: {volumeClaimTemplate: {metadata: {labels: {owner: SELF}}, spec: {storageClassName: disk, ${REQUEST}}}}}]`,
        ),
      ],
      vary: 'PersistentVolumeClaimTemplate.metadata PersistentVolumeClaimSpec.storageClassName=missing',
      observe: ({ list, name }) => list('pvc', { labelSelector: `owner=${name}` })[0]?.status.phase,
      expected: 'Bound',
    },
    {
      manifest: [
        claim('storageClassName: disk, dataSource: {kind: PersistentVolumeClaim, name: source}'),
        pod('cat /v/f', `${MOUNT}`, 'volumes: [{name: v, persistentVolumeClaim: {claimName: SELF}}]'),
      ],
      vary: 'TypedLocalObjectReference.name=missing',
      expected: 'one',
    },
    {
      manifest: [
        claim('storageClassName: disk, dataSource: {kind: PersistentVolumeClaim, name: source}'),
        pod(
          'stat -c %g /v/f',
          `${MOUNT}`,
          'volumes: [{name: v, persistentVolumeClaim: {claimName: SELF}}], securityContext: {fsGroup: 3000, fsGroupChangePolicy: OnRootMismatch}',
        ),
      ],
      vary: 'PodSecurityContext.fsGroupChangePolicy',
      expected: '0',
    },
    {
      manifest: [
        pod(
          'true',
          '',
          `volumes: [{name: v, ephemeral: {volumeClaimTemplate: {spec: {storageClassName: SELF, ${REQUEST}}}}}]`,
        ),
      ],
      vary: 'Volume.name=w',
      observe: ({ get, name }) => get('pvc', `${name}-v`)?.status.phase,
      expected: 'Pending',
    },
  ],
}
