import { expect, test } from 'vitest'
import { provenChain } from '../../../tests/diagnosis/evidence.ts'
import { SERVER_HOST, SERVER_PORT } from '../../apiserver/address.ts'
import { cluster, clusterFrom } from '../../index.ts'

function after(base, lines) {
  for (const line of lines) expect(base.run(line).err, line).not.toMatch(/error/i)
  base.advance('40s')
  return base.world()
}

const healthy = after(cluster({ addOns: ['ingress-controller', 'gateway-controller', 'kube-network-policies'] }), [
  'kubectl create deployment web --image=nginx:1.27 --port=80',
  'kubectl expose deployment web',
  'kubectl run client --image=busybox:1.37 -- sleep 99999',
  'kubectl create ingress web --class=generic --rule=shop.example/*=web:80',
])
const client = { resource: 'pods', kind: 'Pod', namespace: 'default', name: 'client' }
const request = (url) => ({ type: 'request', url, from: client })
const outside = (url) => ({ type: 'request', url })
const object = (resource, kind) => ({ type: 'object', object: { resource, kind, namespace: 'default', name: 'web' } })
const service = object('services', 'Service')
const ingress = object('ingresses.networking.k8s.io', 'Ingress')
const web = request('http://web')
const patch = (spec) => [`kubectl patch service web -p '${JSON.stringify({ spec })}'`]
const policy = (spec) => [
  `echo '${JSON.stringify({ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'p' }, spec: { podSelector: {}, ...spec } })}' | kubectl apply -f -`,
]
const route = (rule, className = 'generic') => [
  'kubectl delete ingress web',
  `kubectl create ingress web --class=${className} --rule=shop.example${rule}`,
]
const apply = (kind, spec) =>
  `echo '${JSON.stringify({ apiVersion: 'gateway.networking.k8s.io/v1', kind, metadata: { name: 'web' }, spec })}' | kubectl apply -f -`
const gateway = (parent, backend, gatewayClassName = 'generic') => [
  apply('Gateway', { gatewayClassName, listeners: [{ name: 'http', port: 8080, protocol: 'HTTP' }] }),
  apply('HTTPRoute', {
    parentRefs: [{ name: 'web', ...parent }],
    hostnames: ['api.example'],
    rules: [{ backendRefs: [{ name: 'web', port: 80, ...backend }] }],
  }),
]
const httpRoute = object('httproutes.gateway.networking.k8s.io', 'HTTPRoute')
const other = (spec) => [`kubectl run other --image=nginx:1.27 --overrides='${JSON.stringify({ spec })}'`]
const fromOther = { ...web, from: { ...client, name: 'other' } }

const onNode2 = [
  `kubectl patch deployment web -p '{"spec":{"template":{"spec":{"nodeName":"node-2"}}}}'`,
  ...other({ nodeName: 'node-1' }),
]
const fromNode = (url) => ({ type: 'request', url, from: { resource: 'nodes', kind: 'Node', name: 'node-1' } })
const headless = ['kubectl expose deployment web --name=direct --cluster-ip=None']
const forwarding = (ports) => [`kubectl port-forward deployment/web ${ports} &`]
const manualSlice = {
  apiVersion: 'discovery.k8s.io/v1',
  kind: 'EndpointSlice',
  metadata: { name: 'manual', labels: { 'kubernetes.io/service-name': 'web' } },
  addressType: 'IPv4',
  ports: [{ name: '', port: 80 }],
  endpoints: [{ addresses: ['10.244.1.99'] }],
}

test('a firewall that blocks the overlay network is named with the port to open', () => {
  const lines = [...onNode2, 'sleep 30', 'ssh node-2 iptables -A INPUT -p udp -j DROP']
  const { cause } = provenChain(after(clusterFrom(healthy), lines), fromOther).at(-1)
  expect(cause).toMatchObject({ type: 'packets-dropped-by-firewall', node: 'node-2', tunnel: '8472/UDP' })
})

test.each([
  [1400, '/large', 'large-packets-lost'],
  [1400, '/index.html', undefined],
  [1500, '/large', undefined],
])('with an MTU of %d on one node, %s gives %s', (mtu, path, root) => {
  const write = "kubectl exec deployment/web -- sh -c 'seq 2000 > /usr/share/nginx/html/large'"
  const lines = [...onNode2, 'sleep 60', write, `ssh node-1 ip link set eth0 mtu ${mtu}`]
  const chain = provenChain(after(clusterFrom(healthy), lines), { ...fromOther, url: `http://web${path}` })
  expect(chain.at(-1)?.cause.type).toBe(root)
})

test('`why URL` looks a name up in the namespace that is asked for', () =>
  expect(clusterFrom(healthy).run('why tcp://kube-dns:53 -n kube-system').out).not.toContain('`default`'))

test.each([
  [undefined, forwarding('8080:80'), outside('http://localhost:8080')],
  ['pod-port-closed', forwarding('8080:81'), outside('http://localhost:8080')],
  ['http-error-status', forwarding('8080:80'), outside('http://localhost:8080/missing')],
  ['local-port-closed', forwarding('8080:80'), outside('http://localhost:8081')],
  [undefined, ['kubectl proxy &'], outside('http://localhost:8001/api')],
  ['node-port-closed', ['echo 172.18.0.3 shop.example | sudo tee -a /etc/hosts'], outside('http://shop.example')],
  [undefined, [], outside(`https://${SERVER_HOST}:${SERVER_PORT}`)],
  [undefined, [], outside('tcp://node-1:22')],
  ['reachable-only-in-cluster', [], fromNode('http://web')],
  ['node-port-closed', [], fromNode('http://localhost:81')],
  ['name-malformed', [], request('http://web.default.cluster.local')],
  ['name-malformed', [], request('http://web.default.svc.local')],
  ['name-malformed', [], request('http://web.svc.cluster.local')],
  [undefined, headless, request('http://direct')],
  ['pod-port-closed', headless, request('http://direct:8080')],
  ['name-of-no-pod', headless, request('http://web-0.direct')],
  [
    undefined,
    ['kubectl create service externalname alias --external-name web.default.svc.cluster.local'],
    request('http://alias'),
  ],
  ['service-endpoint-unused', [`echo '${JSON.stringify(manualSlice)}' | kubectl apply -f -`], web],
  [
    'pod-port-on-loopback',
    [
      'kubectl run local --image=python:3.13 --command -- python -m http.server 8000 --bind 127.0.0.1',
      'kubectl expose pod local --port=8000',
    ],
    request('http://local:8000'),
  ],
  [
    'corefile-does-not-answer',
    [
      "kubectl get configmap coredns -n kube-system -o yaml | sed 's/kubernetes cluster.local/kubernetes other.local/' | kubectl replace -f -",
      'kubectl rollout restart deployment coredns -n kube-system',
    ],
    web,
  ],
  [undefined, gateway(), httpRoute],
  [undefined, gateway(), outside('http://api.example:8080/')],
  [
    undefined,
    ['kubectl delete ingress web', 'kubectl create ingress web --class=generic --rule=/*=kubernetes:443'],
    ingress,
  ],
  ['route-parent-missing', gateway({ name: 'wbe' }), httpRoute],
  ['route-listener-unknown', gateway({ sectionName: 'https' }), httpRoute],
  ['route-class-unknown', gateway({}, {}, 'nginx'), httpRoute],
  ['route-reference-not-granted', gateway({}, { namespace: 'kube-system' }), outside('http://api.example:8080/')],
  ['route-certificate-missing', route('/*=web:80,tls=absent'), ingress],
  ['route-host-unknown', [], outside('http://shpo.example/')],
  ['dns-policy-skips-cluster-dns', other({ dnsPolicy: 'Default' }), fromOther],
  ['service-selects-nothing', ['kubectl delete deployment web'], service],
  [
    'service-local-traffic-policy',
    [
      ...patch({ internalTrafficPolicy: 'Local' }),
      `kubectl patch deployment web -p '{"spec":{"template":{"spec":{"nodeName":"node-1"}}}}'`,
      ...other({ nodeName: 'node-2' }),
    ],
    fromOther,
  ],
  ['address-unused', [], request('http://10.244.1.200')],
  ['pod-port-closed', [], request('http://localhost:80')],
  [undefined, [], web],
  [undefined, [], service],
  [undefined, [], ingress],
  [undefined, [], outside('http://shop.example/')],
  [undefined, [], request('tcp://kubernetes:443')],
  [undefined, ['kubectl scale deployment web --replicas=0'], service],
  ['service-backend-scaled-to-zero', ['kubectl scale deployment web --replicas=0'], web],
  ['reachable-only-in-cluster', [], outside('http://web')],
  ['request-url-invalid', [], outside('http://')],
  ['name-of-no-service', [], request('http://wbe')],
  ['name-in-other-namespace', [], request('tcp://kube-dns:53')],
  ['service-port-unknown', [], request('http://web:8080')],
  ['http-error-status', [], request('http://web/missing')],
  ['node-port-closed', patch({ type: 'NodePort' }), outside('http://node-1:81')],
  ['load-balancer-pending', patch({ type: 'LoadBalancer' }), service],
  ['service-selector-mismatch', patch({ selector: { app: 'wbe' } }), outside('http://web')],
  ['service-selector-mismatch', patch({ selector: { app: 'wbe' } }), web],
  ['service-target-port-closed', patch({ ports: [{ port: 80, targetPort: 8080 }] }), web],
  ['service-target-port-undeclared', patch({ ports: [{ port: 80, targetPort: 'http' }] }), service],
  ['service-selects-foreign-pod', ['kubectl label pod client app=web'], service],
  ['service-backend-scaled-to-zero', ['kubectl scale deployment coredns -n kube-system --replicas=0'], web],
  ['policy-blocks-connection', policy({}), ingress],
  ['policy-allows-other-port', policy({ egress: [{ ports: [{ port: 53 }] }] }), web],
  [
    'policy-peer-labels-differ',
    policy({ ingress: [{ from: [{ podSelector: { matchLabels: { run: 'clinet' } } }] }] }),
    web,
  ],
  [
    'policy-namespace-labels-differ',
    policy({ ingress: [{ from: [{ namespaceSelector: { matchLabels: { name: 'default' } } }] }] }),
    web,
  ],
  ['route-backend-missing', route('/*=wbe:80'), outside('http://shop.example/')],
  ['route-backend-port-unknown', route('/*=web:81'), ingress],
  ['route-class-unknown', route('/*=web:80', 'nginx'), ingress],
  ['route-path-unknown', route('/app*=web:80'), outside('http://shop.example/')],
  ['route-path-not-served', route('/app*=web:80'), outside('http://shop.example/app')],
])('%s after %j', (root, lines, subject) => {
  expect(provenChain(after(clusterFrom(healthy), lines), subject).at(-1)?.cause.type).toBe(root)
})

test.each([
  ['nothing calls it', [], 'orders-db'],
  ['only a longer name is called', ['kubectl set env deployment/web DB=orders-db-replica:5432'], 'orders-db'],
  ['a variable names it', ['kubectl set env deployment/web DB=orders-db:5432'], undefined],
  ['a ConfigMap names it', ['kubectl create configmap orders --from-literal=host=orders-db.default'], undefined],
  ['a Secret names it', ['kubectl create secret generic orders --from-literal=url=pg://orders-db/shop'], undefined],
])('the Service that is meant by users-db, beside orders-db if %s', (_title, lines, meant) => {
  const world = after(clusterFrom(healthy), ['kubectl create service clusterip orders-db --tcp=5432', ...lines])
  const { cause } = provenChain(world, request('tcp://users-db:5432')).at(-1)
  expect([cause.type, cause.meant]).toEqual(['name-of-no-service', meant])
})
