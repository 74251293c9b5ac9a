/** Experiments on environment variables, and on volumes that need no claim. */
import { hasEvent, object, output, pod, type Subject, type Suite } from './experiment.ts'

const TOKEN = '/var/run/secrets/kubernetes.io/serviceaccount/token'
const WRITES_ENV_FILE = `volumes: [{name: v, emptyDir: {}}, {name: w, emptyDir: {}}], initContainers: [{name: init, image: busybox, command: [sh, -c, "echo \\"K='one'\\" > /v/env"], volumeMounts: [{name: v, mountPath: /v}]}]`

/** The claims of the token that the container printed. */
function claims(subject: Subject) {
  const payload = /^ey[\w-]+\.([\w-]+)\./.exec(output(subject))?.[1]
  return payload ? JSON.parse(Buffer.from(payload, 'base64url').toString()) : {}
}

export const CONFIGURATION: Suite = {
  options: { nodes: 2 },
  fixtures: [
    object('ConfigMap', 'settings', 'data: {a: one, b: two}'),
    object('ConfigMap', 'other', 'data: {a: three}'),
    object('Secret', 'settings', 'stringData: {a: one, b: two}'),
    object('Secret', 'other', 'stringData: {a: three}'),
    object('ServiceAccount', 'robot'),
    object('Service', 'db', 'spec: {ports: [{port: 5432}]}'),
  ],
  experiments: [
    {
      manifest: [pod('echo "[$A]"', 'env: [{name: A, value: one}]')],
      vary: 'EnvVar.name=B EnvVar.value=two',
      expected: '[one]',
    },
    {
      manifest: [pod('echo "[$X_a]"', 'envFrom: [{prefix: X_, configMapRef: {name: settings}}]')],
      vary: 'EnvFromSource.prefix ConfigMapEnvSource.name=other',
      expected: '[one]',
    },
    {
      manifest: [pod('echo started', 'envFrom: [{configMapRef: {name: missing, optional: true}}]')],
      vary: 'ConfigMapEnvSource.optional',
      expected: 'started',
    },
    {
      manifest: [pod('echo "[$A]"', 'env: [{name: A, valueFrom: {configMapKeyRef: {name: settings, key: a}}}]')],
      vary: 'ConfigMapKeySelector.name=other ConfigMapKeySelector.key=b',
      expected: '[one]',
    },
    {
      manifest: [
        pod('echo "[$A]"', 'env: [{name: A, valueFrom: {configMapKeyRef: {name: missing, key: a, optional: true}}}]'),
      ],
      vary: 'ConfigMapKeySelector.optional',
      expected: '[]',
    },
    {
      manifest: [
        pod(
          'cat /v/f; stat -Lc " %a" /v/f',
          'volumeMounts: [{name: v, mountPath: /v}]',
          'volumes: [{name: v, configMap: {name: settings, defaultMode: 256, items: [{key: a, path: f}]}}]',
        ),
      ],
      vary: 'ConfigMapVolumeSource.name=other ConfigMapVolumeSource.items ConfigMapVolumeSource.defaultMode',
      expected: 'one 400',
    },
    {
      manifest: [
        pod(
          'echo started',
          'volumeMounts: [{name: v, mountPath: /v}]',
          'volumes: [{name: v, configMap: {name: missing, optional: true}}]',
        ),
      ],
      vary: 'ConfigMapVolumeSource.optional',
      expected: 'started',
    },
    {
      manifest: [
        pod(
          'cat /v/f; stat -Lc " %a" /v/f',
          'volumeMounts: [{name: v, mountPath: /v}]',
          'volumes: [{name: v, projected: {defaultMode: 256, sources: [{configMap: {name: settings, items: [{key: a, path: f}]}}]}}]',
        ),
      ],
      vary: 'ConfigMapProjection.name=other ConfigMapProjection.items ProjectedVolumeSource.defaultMode',
      expected: 'one 400',
    },
    {
      manifest: [
        pod(
          'echo started',
          'volumeMounts: [{name: v, mountPath: /v}]',
          'volumes: [{name: v, projected: {sources: [{configMap: {name: missing, optional: true}}]}}]',
        ),
      ],
      vary: 'ConfigMapProjection.optional',
      expected: 'started',
    },
    {
      manifest: [pod('echo "[$X_a]"', 'envFrom: [{prefix: X_, secretRef: {name: settings}}]')],
      vary: 'EnvFromSource.prefix SecretEnvSource.name=other',
      expected: '[one]',
    },
    {
      manifest: [pod('echo started', 'envFrom: [{secretRef: {name: missing, optional: true}}]')],
      vary: 'SecretEnvSource.optional',
      expected: 'started',
    },
    {
      manifest: [pod('echo "[$A]"', 'env: [{name: A, valueFrom: {secretKeyRef: {name: settings, key: a}}}]')],
      vary: 'SecretKeySelector.name=other SecretKeySelector.key=b',
      expected: '[one]',
    },
    {
      manifest: [
        pod('echo "[$A]"', 'env: [{name: A, valueFrom: {secretKeyRef: {name: missing, key: a, optional: true}}}]'),
      ],
      vary: 'SecretKeySelector.optional',
      expected: '[]',
    },
    {
      manifest: [
        pod(
          'cat /v/f; stat -Lc " %a" /v/f',
          'volumeMounts: [{name: v, mountPath: /v}]',
          'volumes: [{name: v, secret: {secretName: settings, defaultMode: 256, items: [{key: a, path: f}]}}]',
        ),
      ],
      vary: 'SecretVolumeSource.secretName=other SecretVolumeSource.items SecretVolumeSource.defaultMode',
      expected: 'one 400',
    },
    {
      manifest: [
        pod(
          'echo started',
          'volumeMounts: [{name: v, mountPath: /v}]',
          'volumes: [{name: v, secret: {secretName: missing, optional: true}}]',
        ),
      ],
      vary: 'SecretVolumeSource.optional',
      expected: 'started',
    },
    {
      manifest: [
        pod(
          'cat /v/f; stat -Lc " %a" /v/f',
          'volumeMounts: [{name: v, mountPath: /v}]',
          'volumes: [{name: v, projected: {defaultMode: 256, sources: [{secret: {name: settings, items: [{key: a, path: f}]}}]}}]',
        ),
      ],
      vary: 'SecretProjection.name=other SecretProjection.items ProjectedVolumeSource.defaultMode',
      expected: 'one 400',
    },
    {
      manifest: [
        pod(
          'echo started',
          'volumeMounts: [{name: v, mountPath: /v}]',
          'volumes: [{name: v, projected: {sources: [{secret: {name: missing, optional: true}}]}}]',
        ),
      ],
      vary: 'SecretProjection.optional',
      expected: 'started',
    },
    {
      manifest: [pod('echo "[$A]"', 'env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]')],
      vary: 'ObjectFieldSelector.fieldPath=metadata.namespace',
      expected: '[SELF]',
    },
    {
      manifest: [
        pod(
          'echo "[$A]"',
          'env: [{name: A, valueFrom: {resourceFieldRef: {containerName: init, resource: limits.cpu, divisor: 1m}}}]',
          'initContainers: [{name: init, image: busybox, resources: {requests: {cpu: 10m}, limits: {cpu: 50m}}}]',
        ),
      ],
      vary: 'ResourceFieldSelector.containerName ResourceFieldSelector.resource=requests.cpu ResourceFieldSelector.divisor',
      expected: '[50]',
    },
    {
      manifest: [
        pod(
          'echo "[$A]"',
          'env: [{name: A, valueFrom: {fileKeyRef: {volumeName: v, path: env, key: K}}}]',
          `${WRITES_ENV_FILE}`,
        ),
      ],
      vary: 'FileKeySelector.volumeName=w FileKeySelector.path=other FileKeySelector.key=L',
      expected: '[one]',
    },
    {
      manifest: [
        pod(
          'echo "[$A]"',
          'env: [{name: A, valueFrom: {fileKeyRef: {volumeName: v, path: env, key: L, optional: true}}}]',
          `${WRITES_ENV_FILE}`,
        ),
      ],
      vary: 'FileKeySelector.optional',
      expected: '[]',
    },
    {
      manifest: [pod('echo "[$DB_SERVICE_PORT]"', '', 'enableServiceLinks: false')],
      vary: 'PodSpec.enableServiceLinks',
      expected: '[]',
    },
    {
      manifest: [
        pod(
          'cat /v/f; stat -Lc " %a" /v/f',
          'volumeMounts: [{name: v, mountPath: /v}]',
          'volumes: [{name: v, configMap: {name: settings, items: [{key: a, path: f, mode: 256}]}}]',
        ),
      ],
      vary: 'KeyToPath.key=b KeyToPath.path=g KeyToPath.mode VolumeMount.mountPath=/w',
      expected: 'one 400',
    },
    {
      manifest: [
        pod(
          'cat /v',
          'volumeMounts: [{name: v, mountPath: /v, subPath: a}]',
          'volumes: [{name: v, configMap: {name: settings}}]',
        ),
      ],
      vary: 'VolumeMount.subPath=b',
      expected: 'one',
    },
    {
      manifest: [
        pod(
          'cat /v',
          'volumeMounts: [{name: v, mountPath: /v, subPathExpr: $(KEY)}], env: [{name: KEY, value: a}]',
          'volumes: [{name: v, configMap: {name: settings}}]',
        ),
      ],
      vary: 'VolumeMount.subPathExpr=b',
      expected: 'one',
    },
    {
      manifest: [
        pod(
          'cat /v/a',
          'volumeMounts: [{name: v, mountPath: /v}]',
          'volumes: [{name: v, configMap: {name: settings}}, {name: w, configMap: {name: other}}]',
        ),
      ],
      vary: 'VolumeMount.name=w',
      expected: 'one',
    },
    {
      manifest: [
        pod(
          'touch /v/f',
          'volumeMounts: [{name: v, mountPath: /v, readOnly: true}]',
          'volumes: [{name: v, emptyDir: {}}]',
        ),
      ],
      vary: 'VolumeMount.readOnly',
      expected: 'touch: /v/f: Read-only file system',
    },
    {
      manifest: [
        pod(
          'dd if=/dev/zero of=/v/f bs=1M count=20; sleep 1d',
          'volumeMounts: [{name: v, mountPath: /v}]',
          'volumes: [{name: v, emptyDir: {sizeLimit: 10Mi}}]',
        ),
      ],
      vary: 'EmptyDirVolumeSource.sizeLimit',
      observe: hasEvent('Evicted'),
      expected: 'true',
    },
    {
      manifest: [
        pod(
          'cat /v/f; stat -Lc " %a" /v/f',
          'volumeMounts: [{name: v, mountPath: /v}]',
          'volumes: [{name: v, downwardAPI: {items: [{path: f, mode: 256, fieldRef: {fieldPath: metadata.name}}]}}]',
        ),
      ],
      vary: 'DownwardAPIVolumeFile.path=g DownwardAPIVolumeFile.mode ObjectFieldSelector.fieldPath=metadata.namespace',
      expected: 'SELF 400',
    },
    {
      manifest: [
        pod(
          'cat /v/f; stat -Lc " %a" /v/f',
          'volumeMounts: [{name: v, mountPath: /v}], resources: {limits: {cpu: 50m}}',
          'volumes: [{name: v, downwardAPI: {defaultMode: 256, items: [{path: f, resourceFieldRef: {containerName: main, resource: limits.cpu, divisor: 1m}}]}}]',
        ),
      ],
      vary: 'DownwardAPIVolumeSource.defaultMode ResourceFieldSelector.divisor',
      expected: '50 400',
    },
    {
      manifest: [
        pod(
          'cat /v/f',
          'volumeMounts: [{name: v, mountPath: /v}]',
          'volumes: [{name: v, projected: {sources: [{downwardAPI: {items: [{path: f, fieldRef: {fieldPath: metadata.name}}]}}]}}]',
        ),
      ],
      vary: 'DownwardAPIProjection.items',
      expected: 'SELF',
    },
    {
      manifest: [
        pod(
          'cat /v/token',
          'volumeMounts: [{name: v, mountPath: /v}]',
          'volumes: [{name: v, projected: {sources: [{serviceAccountToken: {audience: vault, expirationSeconds: 7200, path: token}}]}}]',
        ),
      ],
      vary: 'ServiceAccountTokenProjection.audience ServiceAccountTokenProjection.expirationSeconds ServiceAccountTokenProjection.path=other',
      observe: (subject) => `${claims(subject).aud} ${claims(subject).exp - claims(subject).iat}`,
      expected: 'vault 7200',
    },
    {
      manifest: [pod(`cat ${TOKEN}`, '', 'serviceAccountName: robot')],
      vary: 'PodSpec.serviceAccountName',
      observe: (subject) => claims(subject).sub,
      expected: 'system:serviceaccount:default:robot',
    },
    {
      manifest: [pod(`cat ${TOKEN}`, '', 'serviceAccount: robot')],
      vary: 'PodSpec.serviceAccount',
      observe: (subject) => claims(subject).sub,
      expected: 'system:serviceaccount:default:robot',
    },
    {
      manifest: [pod(`test -f ${TOKEN}; echo $?`, '', 'automountServiceAccountToken: false')],
      vary: 'PodSpec.automountServiceAccountToken',
      expected: '1',
    },
    {
      manifest: [
        pod(
          'test -f /v/hostname; echo $?',
          'volumeMounts: [{name: v, mountPath: /v}]',
          'volumes: [{name: v, hostPath: {path: /etc}}]',
        ),
      ],
      vary: 'HostPathVolumeSource.path=/tmp',
      expected: '0',
    },
    {
      manifest: [
        pod(
          'echo started',
          'volumeMounts: [{name: v, mountPath: /v}]',
          'volumes: [{name: v, hostPath: {path: /SELF, type: Directory}}]',
        ),
      ],
      vary: 'HostPathVolumeSource.type=DirectoryOrCreate',
      expected: 'ContainerCreating',
    },
    {
      manifest: [
        pod(
          'test -f /v/etc/alpine-release; echo $?',
          'volumeMounts: [{name: v, mountPath: /v}]',
          'volumes: [{name: v, image: {reference: "alpine:3.20"}}]',
        ),
      ],
      vary: 'ImageVolumeSource.reference=busybox:1.36',
      expected: '0',
    },
    {
      manifest: [
        pod(
          'true',
          'volumeMounts: [{name: v, mountPath: /v}]',
          'volumes: [{name: v, image: {reference: "debian:nope", pullPolicy: Never}}]',
        ),
      ],
      vary: 'ImageVolumeSource.pullPolicy=IfNotPresent',
      expected: 'ErrImageNeverPull',
    },
  ],
}
