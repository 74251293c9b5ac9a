/** A report advises users to describe their storage, which must work with every preset that has nodes. */
import { expect, test } from 'vitest'
import { checkFiles } from '../../../../tests/helpers/check-files.ts'

const APPLICATION = `apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
  containers: [{name: main, image: 'acme/web:1', volumeMounts: [{name: data, mountPath: /data}]}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`
const OWN_CLASS = `---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: standard, annotations: {storageclass.kubernetes.io/is-default-class: 'true'}}
provisioner: ebs.csi.aws.com
volumeBindingMode: WaitForFirstConsumer
`

async function verdictWith(settings, manifests, className) {
  const condition = `ready && persistentvolumeclaims.all(c, c.spec.storageClassName == '${className}')`
  const spec = `{${settings}, runs: 1, duration: 1s, expect: [{always: "${condition}"}]}`
  const check = `{apiVersion: kubefold/v1, kind: Check, metadata: {name: a}, spec: ${spec}}\n---\n${manifests}`
  return (await checkFiles({ 'check.yaml': check }, 'check.yaml')).checks[0].expectations[0].verdict
}

test.each(['three-nodes', 'cloud', 'control-plane', 'three-control-planes'])('the preset %s', async (preset) => {
  expect(await verdictWith(`cluster: ${preset}`, APPLICATION + OWN_CLASS, 'standard')).toBe('held')
  expect(await verdictWith(`cluster: ${preset}, addOns: [local-path-storage]`, APPLICATION, 'local-path')).toBe('held')
})

test.each(['three-nodes', 'cloud'])(
  'on the preset %s, a claim that only a CronJob uses gets its volume',
  async (preset) => {
    const pod = `{restartPolicy: Never, volumes: [{name: data, persistentVolumeClaim: {claimName: data}}], containers: [{name: main, image: 'acme/backup:1', volumeMounts: [{name: data, mountPath: /data}]}]}`
    const cronJob = `{apiVersion: batch/v1, kind: CronJob, metadata: {name: backup}, spec: {schedule: '* * * * *', jobTemplate: {spec: {template: {spec: ${pod}}}}}}`
    const claim = APPLICATION.split('---\n')[1]
    const spec = `{cluster: ${preset}, runs: 1, expect: [{eventually: {kind: Job, status: {succeeded: 1}}}]}`
    const check = `{apiVersion: kubefold/v1, kind: Check, metadata: {name: a}, spec: ${spec}}\n---\n${cronJob}\n---\n${claim}${OWN_CLASS}`
    expect((await checkFiles({ 'check.yaml': check }, 'check.yaml')).checks[0].expectations[0].verdict).toBe('held')
  },
)
