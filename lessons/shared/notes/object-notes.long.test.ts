import { expect, test } from 'vitest'
import { laptop, plain, worldAfter } from './fixtures.ts'
import { imageNotes } from './image-notes.ts'
import { objectNotes } from './object-notes.ts'

const apply = (apiVersion, kind, fields) =>
  `echo '${JSON.stringify({ apiVersion, kind, metadata: { name: 'demo' }, ...fields })}' | kubectl apply -f -`
const accessModes = ['ReadWriteOnce']
const claim = (storageClassName?, more?) =>
  apply('v1', 'PersistentVolumeClaim', {
    spec: { accessModes, resources: { requests: { storage: '2Gi' } }, storageClassName, ...more },
  })
const smallVolume = (more?) =>
  apply('v1', 'PersistentVolume', {
    spec: { accessModes, capacity: { storage: '1Gi' }, hostPath: { path: '/data' }, ...more },
  })
const storageClass = (provisioner) => apply('storage.k8s.io/v1', 'StorageClass', { provisioner })
const ingress = (flags) => `kubectl create ingress web --rule=/=web:80 ${flags}`
const ingressClass = apply('networking.k8s.io/v1', 'IngressClass', { spec: { controller: 'example.com/lb' } })
const pod = (image, rest = '') => `kubectl run app --image=${image} ${rest}`
const onNode = (name) => pod('nginx', `--overrides='{"spec":{"nodeName":"${name}"}}'`)
const podCertificate = { signerName: 'example.com/shop', keyType: 'ED25519', credentialBundlePath: 'all.pem' }
const WITH_CERTIFICATE = {
  spec: {
    containers: [{ name: 'app', image: 'nginx', volumeMounts: [{ name: 'tls', mountPath: '/tls' }] }],
    volumes: [{ name: 'tls', projected: { sources: [{ podCertificate }] } }],
  },
}
const TAKEN = { claimRef: { name: 'other', namespace: 'default' } }

function expectNotes(world, texts) {
  const notes = [...objectNotes(world), ...imageNotes(world)].map(({ en }) => en)
  expect(notes).toEqual(texts.map((text) => expect.stringContaining(text)))
}

test.each([
  [[claim()], ['the default StorageClass']],
  [[claim('')], []],
  [[claim(undefined, { volumeName: 'later' })], []],
  [[smallVolume(), claim()], []],
  [[smallVolume(TAKEN), claim()], ['the default StorageClass']],
  [[smallVolume(), claim('gp2')], ['preinstalled StorageClasses, so a claim of the class "gp2"']],
  [[claim('standard')], ['preinstalled StorageClasses']],
  [[smallVolume({ ...TAKEN, storageClassName: 'manual' }), claim('manual')], []],
  [[storageClass('example.com/nfs'), claim('demo')], ['the provisioner example.com/nfs']],
  [[storageClass('example.com/nfs'), claim('dmeo')], []],
  [[storageClass('kubernetes.io/no-provisioner'), claim('demo')], []],
  [['kubectl create service loadbalancer web --tcp=80'], ['a load balancer']],
  [[pod('nginx', `--overrides='${JSON.stringify(WITH_CERTIFICATE)}'`)], ['a signer for example.com/shop']],
  [[onNode('minikube')], ['a node named minikube']],
  [[onNode('node-1')], []],
  [[ingress('')], ['a preinstalled Ingress controller, so an Ingress without a class']],
  [[ingressClass, ingress('--class=demo')], ['controller example.com/lb, so an Ingress of the class "demo"']],
  [
    [ingressClass, ingress('--class=traefik')],
    ['(demo). Set its ingressClassName to one of them: kubefold does not model a pre'],
  ],
  [[ingressClass, ingress('--class=dem')], []],
  [[ingressClass, ingress('')], []],
  [['kubectl create deployment web --image=nginx', 'kubectl autoscale deployment web --max=2'], ['metrics-server']],
  [[apply('networking.k8s.io/v1', 'NetworkPolicy', { spec: { podSelector: {} } })], ['NetworkPolicies']],
  [['kubectl create service externalname db --external-name=db.example.com'], ['no public DNS']],
  [[pod('someone/app:v1')], ['For a cluster that runs a stand-in for it']],
  [[pod('nginx:1.91')], ['real registries']],
  [[pod('app:v1', '--image-pull-policy=Never')], ['nodes that share']],
  [[pod('rabbitmq')], ['the program in docker.io/library/rabbitmq']],
  [[pod('node', '-- node server.js')], ['reports: ']],
  [[pod('busybox', '-- wget example.com')], ['has failed. kubefold does not model the internet']],
  [[pod('busybox', `-- sh -c 'ntpd; sleep 1d'`)], []],
  [[pod('curlimages/curl', '-- sleep 1d')], ['its user']],
  [[pod('centos:7', '-- sleep 1d')], ['its distribution']],
])('in a plain cluster (%#), %j gets the notes %j', (commands, texts) => {
  expectNotes(worldAfter(plain, commands), texts)
})

test.each([
  [[claim()], []],
  [[claim('gp2')], ['a StorageClass named "gp2", so the claim demo stays Pending']],
  [['kubectl delete sc standard', claim('standard')], ['"standard" has been deleted']],
  [[smallVolume()], ['kubectl cordon node-2 node-3']],
  [['kubectl cordon node-2 node-3', smallVolume(), claim()], ['not the PersistentVolume demo']],
  [['kubectl cordon node-2 node-3', smallVolume(TAKEN), claim()], []],
  [[ingress('--class=nginx')], []],
  [[ingress('--class=traefik')], ['other Ingress controllers']],
  [[ingressClass, ingress('--class=demo')], ['Set its ingressClassName to nginx']],
  [['kubectl create service loadbalancer web --tcp=80'], []],
  [[pod('acme/web:v1')], ['runs a stand-in for acme/web:v1']],
  [[pod('acme/web:does-not-exist')], ['looks like a mistake']],
  [[pod('node', '-- node server.js')], ['a stand-in has taken its place']],
  [[pod('app:v1', '--image-pull-policy=Never')], ['runs a stand-in for app:v1']],
  [[pod('nginx')], []],
])('on a laptop (%#), %j gets the notes %j', (commands, texts) => {
  expectNotes(worldAfter(laptop, commands), texts)
})

test.each([0, 1])('a CustomResourceDefinition with %i objects gets as many notes about an operator', (count) => {
  const group = 'example.com'
  const versions = [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }]
  const definition = apply('apiextensions.k8s.io/v1', 'CustomResourceDefinition', {
    metadata: { name: `widgets.${group}` },
    spec: { group, scope: 'Namespaced', names: { plural: 'widgets', kind: 'Widget' }, versions },
  })
  const objects = Array(count).fill(apply(`${group}/v1`, 'Widget', {}))
  expectNotes(worldAfter(plain, [definition, ...objects]), Array(count).fill(`an operator for widgets.${group}`))
})
