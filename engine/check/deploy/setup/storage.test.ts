import { expect, test } from 'vitest'
import {
  apiObject,
  claim,
  deployment,
  deployObjects,
  environment,
  persistentVolume,
  selecting,
  setupFor,
} from '../fixtures.ts'
import { standInClass } from './storage.ts'
import '../../../parts/index.ts'

const IS_DEFAULT = 'storageclass.kubernetes.io/is-default-class'
const storageClass = (provisioner, isDefault = 'false') =>
  apiObject('storage.k8s.io/v1', 'StorageClass', 'fast', {
    provisioner,
    metadata: { annotations: { [IS_DEFAULT]: isDefault } },
  })
const DISK = persistentVolume('disk')
const FAST_DISK = persistentVolume('disk', { storageClassName: 'fast' })
const FAST = { storageClassName: 'fast' }

test.each([
  ['no class', {}, [], [''], 'true'],
  ['a default class', {}, [storageClass('ebs', 'true')], ['provisioner'], 'false'],
  ['a volume that it does not ask for', {}, [DISK], [''], 'true'],
  ['a named volume', { volumeName: 'disk' }, [DISK], [], 'false'],
  ['a missing volume', { volumeName: 'disk' }, [], ['spec'], 'true'],
  ['a selector', { selector: selecting('db') }, [DISK], [], 'false'],
  ['a selector and no volume', { selector: selecting('db') }, [], ['spec', ''], 'true'],
  ['the empty class', { storageClassName: '', volumeName: 'disk' }, [DISK], [], 'true'],
  ['the empty class and no such volume', { storageClassName: '' }, [FAST_DISK], ['spec'], 'true'],
  ['local volumes', FAST, [storageClass('kubernetes.io/no-provisioner'), FAST_DISK], [], 'true'],
  ['no local volumes', FAST, [storageClass('kubernetes.io/no-provisioner')], ['provisioner'], 'true'],
  ['a provisioner and a volume', FAST, [storageClass('ebs'), FAST_DISK], ['provisioner'], 'true'],
  ['a class that only volumes name', FAST, [FAST_DISK], [], 'true'],
  ['the simulated driver', FAST, [standInClass('fast')], [], 'true'],
])('what is assumed for a claim with %s', (_title, spec, objects, fields, addsDefault) => {
  const { assumptions, placeholders } = setupFor([claim('data', spec), ...objects])
  expect(assumptions.map(({ place }) => place.file)).toEqual(fields)
  expect(placeholders.map(({ object }) => object.kind)).toEqual(['CSIDriver', 'ClusterRoleBinding', 'StorageClass'])
  expect(placeholders[2].object.metadata.annotations[IS_DEFAULT]).toBe(addsDefault)
})

test('a missing volume is provisioned, unless the cluster is described', () => {
  const objects = [claim('data', { volumeName: 'disk', selector: {} })]
  expect([...setupFor(objects).substitutes.values()]).toEqual([
    { object: claim('data', { storageClassName: 'kubefold-default' }) },
  ])
  expect(setupFor(objects, { isClosed: true }).substitutes.size).toBe(0)
})

const closedWith = (assumed) => ({
  environment: { ...environment, config: { ...environment.config, isSelfContained: true, assumed } },
})

test.each([
  ['uploads', {}, []],
  ['archive', {}, []],
  ['uplaods', {}, ['Did you mean "uploads"?']],
  ['archive', closedWith([]), ['Add the PersistentVolume']],
  ['uplaods', closedWith([{ kind: 'PersistentVolume', name: 'uplaods' }]), []],
])('a claim that names the volume %s is an error only with evidence (%#)', (volumeName, options, fixes) => {
  const { findings } = setupFor([claim('data', { volumeName }), persistentVolume('uploads')], options)
  expect(findings).toMatchObject(fixes.map((fix) => ({ severity: 'error', fix: expect.stringContaining(fix) })))
})

test('in a described cluster, the finding about the Pods names the missing volume', () => {
  const pod = { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] }
  const objects = [claim('data', { storageClassName: '', volumeName: 'disk' }), deployment('web', { pod })]
  const config = { ...environment.config, existing: [] }
  expect(deployObjects(objects, { environment: { ...environment, config } }).findings).toMatchObject([
    { rule: 'not-ready', message: expect.stringContaining('PersistentVolume "disk"') },
  ])
})

test('in a described cluster, a claim needs a default class or a volume without a class', () => {
  const setup = setupFor([claim('data')], { isClosed: true })
  expect(setup.findings).toMatchObject([{ cause: { type: 'no-default-storage-class' } }])
  expect(setup.lacking.size).toBe(1)
  expect(setupFor([claim('data'), DISK], { isClosed: true }).findings).toEqual([])
})

test('the beta annotation of a claim without its volume names the provisioned class too', () => {
  const annotated = (className, spec) => ({
    ...claim('data', spec),
    metadata: { name: 'data', annotations: { 'volume.beta.kubernetes.io/storage-class': className } },
  })
  expect([...setupFor([annotated('', { volumeName: 'disk' })]).substitutes.values()]).toEqual([
    { object: annotated('kubefold-default', { storageClassName: 'kubefold-default' }) },
  ])
})
