import {
  documentsOf,
  fluxCluster,
  fluxKustomization,
  testRule,
  validating,
} from '../../../../tests/helpers/rule-cases.ts'

const object = (apiVersion, kind, name, rest = {}) => documentsOf({ apiVersion, kind, metadata: { name }, ...rest })
const ingressClass = (name) =>
  object('networking.k8s.io/v1', 'IngressClass', name, { spec: { controller: 'example.com/a' } })
const INGRESS = object('networking.k8s.io/v1', 'Ingress', 'web', {
  spec: { ingressClassName: 'nginx', defaultBackend: { service: { name: 'web', port: { number: 80 } } } },
})
const web = (files, comment = '') => ({
  'apps/web/kustomization.yaml': `resources:\n- ingress.yaml\n${comment}`,
  'apps/web/ingress.yaml': INGRESS,
  ...files,
})
const CLASS = { 'apps/web/class.yaml': ingressClass('nginx') }
const SERVICE = object('v1', 'Service', 'web', { spec: { ports: [{ port: 80 }] } })
const OTHER = {
  'apps/other/kustomization.yaml': 'resources:\n- account.yaml\n',
  'apps/other/account.yaml': object('v1', 'ServiceAccount', 'other'),
}
const deployer = (name) => fluxKustomization(name, { targetNamespace: name })
const withSecret = (password) =>
  validating({
    'kustomization.yaml': 'resources:\n- pod.yaml\n',
    'pod.yaml': object('v1', 'Pod', 'web', {
      spec: { containers: [{ name: 'web', image: 'example.com/web:1', envFrom: [{ secretRef: { name: 'db' } }] }] },
    }),
    'secret.yaml': object('v1', 'Secret', 'db', { stringData: { password } }),
  })
const FULL = 'warning not-in-resources at resources'

testRule('unlisted-file', [
  ['a missing class', validating(web(CLASS)), FULL],
  ['a missing Service', validating(web({ 'apps/web/service.yaml': SERVICE })), FULL],
  [
    'a class that another application needs',
    fluxCluster(web({ ...OTHER, 'apps/other/class.yaml': ingressClass('nginx') }), deployer('web'), deployer('other')),
    FULL,
  ],
  [
    'an object that nothing needs',
    fluxCluster(web({ 'apps/web/class.yaml': ingressClass('traefik') }), deployer('web')),
    `unconfirmed ${FULL}`,
  ],
  ['a namesake beside an unrelated kustomization', validating(web({ ...OTHER, 'apps/other/service.yaml': SERVICE }))],
  ['an object that is also defined elsewhere', validating(web({ ...CLASS, 'base/class.yaml': ingressClass('nginx') }))],
  ['a file that is commented out', validating(web(CLASS, '# - class.yaml'))],
  ['a missing Secret', withSecret('k3v9q2x7'), FULL],
  ['a Secret with a blank', withSecret('')],
  ['a Secret with a placeholder', withSecret('<password>')],
  ['an example', validating(web({ 'apps/web/class.example.yaml': ingressClass('nginx') }))],
  ['a file that a script applies', validating(web({ ...CLASS, 'deploy.sh': 'kubectl apply -f apps/web/class.yaml' }))],
])
