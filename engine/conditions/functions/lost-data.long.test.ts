import { expect, test } from 'vitest'
import '../../parts/index.ts'
import { alwaysYaml, runTrafficCheck, serverYaml } from '../../check/checks/traffic/fixtures.ts'

const CLAIM = `---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: d}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`
const POD_NAME = '{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}'

test.each([
  ['valueFrom: {fieldRef: {fieldPath: metadata.name}}', 'rollout restart deploy/web', 'broken'],
  ['valueFrom: {fieldRef: {fieldPath: metadata.namespace}}', 'rollout restart deploy/web', 'held'],
  ['value: pods/$(POD)', 'rollout restart deploy/web', 'broken'],
  ['value: pods/$$(POD)', 'rollout restart deploy/web', 'held'],
  ['value: v1', 'set env deploy/web PART=v2', 'broken'],
  ['value: v1', 'set env deploy/web OTHER=v2', 'held'],
])('a subPathExpr with {%s} after kubectl %s is %s', (source, command, verdict) => {
  const web = serverYaml('web', {
    replicas: 1,
    container: `env: [${POD_NAME}, {name: PART, ${source}}], volumeMounts: [{name: d, mountPath: /data, subPathExpr: $(PART)}]`,
    pod: 'volumes: [{name: d, persistentVolumeClaim: {claimName: d}}]',
  })
  const fields = {
    addOns: '[local-path-storage]',
    steps: `[{run: kubectl ${command}}]`,
    expect: alwaysYaml("!lostData('deploy/web', 'main', '/data')"),
  }
  expect(runTrafficCheck(fields, web + CLAIM).expectations).toMatchObject([{ verdict }])
})
