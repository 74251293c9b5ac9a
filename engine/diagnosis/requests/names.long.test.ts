import {
  NOTHING,
  pod,
  request,
  SLEEPER,
  service,
  statefulSet,
  testAnswers,
  webCluster,
} from '../../../tests/diagnosis/answers.ts'

const headless = (name, spec = {}) => service(name, { clusterIP: 'None', ...spec })
const alias = (externalName) => service('alias', { type: 'ExternalName', externalName, selector: undefined })
const client = (spec) => [pod('client', SLEEPER, spec), 8]
const FROM_CLIENT = request('http://web', 'pod/client')
const ownResolver = (nameserver, searches = []) =>
  client({ dnsPolicy: 'None', dnsConfig: { nameservers: [nameserver], searches } })
const CLUSTER_DNS = webCluster().get('service', 'kube-dns', 'kube-system').spec.clusterIP
const WEB_POD = webCluster()
  .list('pods')
  .find(({ metadata }) => metadata.labels.app === 'web').metadata.name
const DB = [statefulSet('db'), headless('db'), 10]
const ORDERS_DB = service('orders-db', { ports: [{ port: 5432 }] })

testAnswers(webCluster(), [
  ['the full name of a Service resolves', [], request('http://web.default.svc.cluster.local'), NOTHING],
  [
    'a misspelt name',
    [],
    request('http://wbe'),
    { type: 'name-of-no-service', similar: 'web', meant: 'web', via: ['name-not-resolved'] },
  ],
  [
    'a misspelt full name keeps its form',
    [],
    request('http://wbe.default.svc.cluster.local'),
    { meant: 'web.default.svc.cluster.local' },
  ],
  [
    'a name that resembles none',
    [],
    request('http://billing'),
    { type: 'name-of-no-service', similar: undefined, shows: ['not found'] },
  ],
  ['a name that extends that of a Service', [], request('http://web-frontend:81'), { similar: 'web' }],
  ['a name that a Service extends', [service('billing-v2')], request('http://billing:81'), { similar: 'billing-v2' }],
  [
    'a Service of another namespace',
    [],
    request('tcp://kube-dns:53'),
    { type: 'name-in-other-namespace', meant: 'kube-dns.kube-system' },
  ],
  [
    'a wrong namespace',
    [],
    request('http://web.shop'),
    { type: 'name-in-other-namespace', namespace: 'shop', meant: 'web' },
  ],
  [
    'a name without `svc`',
    [],
    request('http://web.default.cluster.local'),
    { type: 'name-malformed', fullName: 'web.default.svc.cluster.local' },
  ],
  ['a name without its namespace', [], request('http://web.svc.cluster.local'), 'name-malformed'],
  ['a name without both', [], request('http://web.cluster.local'), 'name-malformed'],
  ['the name of a Pod', [], request('http://box', `pod/${WEB_POD}`), { type: 'name-of-pod', meant: undefined }],
  [
    'the name of a Pod that a Service selects',
    [pod('api'), service('backend', { selector: { app: 'api' } }), 8],
    request('http://api'),
    { type: 'name-of-no-service', meant: 'backend' },
  ],
  [
    'a headless Service does not replace the name of a Pod',
    [pod('api'), headless('backend', { selector: { app: 'api' } }), 8],
    request('http://api'),
    { type: 'name-of-pod', meant: undefined },
  ],
  ['an unused Service with the port is a guess', [ORDERS_DB], request('tcp://users-db:5432'), { meant: 'orders-db' }],
  [
    'one that has its own clients is not',
    [ORDERS_DB, 'kubectl create secret generic orders --from-literal=url=pg://orders-db/shop'],
    request('tcp://users-db:5432'),
    { meant: undefined },
  ],
  [
    'the Service of the API server is not',
    [],
    request('tcp://kubernetes-dashboard:443'),
    { type: 'name-of-no-service' },
  ],
  ['the Pod of a StatefulSet resolves under its Service', DB, request('http://db-0.db'), NOTHING],
  ['it needs the name of that Service', DB, request('http://db-0'), { type: 'name-of-pod', meant: 'db-0.db' }],
  [
    'an ordinal that the StatefulSet lacks',
    DB,
    request('http://db-1.db'),
    { type: 'name-of-no-pod', at: 'StatefulSet/db' },
  ],
  ['a Pod that no StatefulSet has', DB, request('http://cache-0.db'), { type: 'name-of-no-pod', at: 'Service/db' }],
  [
    'a missing headless Service is created',
    [statefulSet('db'), 8],
    request('http://db-0.db.default.svc.cluster.local'),
    { type: 'headless-service-missing', edits: ['add Service/db'] },
  ],
  [
    'it is also missed for a short name that ends like a top-level domain',
    [statefulSet('db'), 8],
    request('http://db-0.db'),
    'headless-service-missing',
  ],
  [
    'a name of that form without a StatefulSet is on the internet',
    [statefulSet('db'), 8],
    request('http://shop-1.db'),
    NOTHING,
  ],
  ['so is the name of its Pod in another domain', [statefulSet('db'), 8], request('http://db-0.io'), NOTHING],
  [
    'a Service with a cluster IP gives no name to a Pod',
    [],
    request('http://api-0.web.default'),
    { type: 'name-of-no-pod', service: 'web', hostname: 'api-0' },
  ],
  [
    'the name of a Pod in another namespace',
    [statefulSet('db'), 8],
    request('http://db-0.db.shop'),
    { type: 'name-of-no-service', namespace: 'shop' },
  ],
  [
    'a StatefulSet that names another Service',
    [statefulSet('db', {}, { serviceName: 'peers' }), headless('db'), 8],
    request('http://db-0.db'),
    { type: 'name-under-other-service', serviceName: 'peers' },
  ],
  [
    'a Pod that is not ready has no record',
    [statefulSet('db', { image: 'ngnix' }), headless('db'), 10],
    request('http://db-0.db'),
    'image-not-found',
  ],
  [
    'a headless Service without Pods has no record',
    [headless('billing'), 2],
    request('http://billing'),
    'service-selects-nothing',
  ],
  ['an alias for a full name resolves', [alias('web.default.svc.cluster.local'), 2], request('http://alias'), NOTHING],
  [
    'an alias for a short name does not',
    [alias('web.default'), 2],
    request('http://alias'),
    { type: 'name-malformed', at: 'Service/alias spec.externalName' },
  ],
  [
    'an alias for a missing Service',
    [alias('wbe.default.svc.cluster.local'), 2],
    request('http://alias'),
    { type: 'name-of-no-service', at: 'Service/alias spec.externalName' },
  ],
  [
    'the policy Default asks the resolver of the node',
    client({ dnsPolicy: 'Default' }),
    FROM_CLIENT,
    { type: 'dns-policy-skips-cluster-dns', edits: ['spec.dnsPolicy="ClusterFirst"'] },
  ],
  [
    'so does a Pod on the host network',
    client({ hostNetwork: true }),
    FROM_CLIENT,
    { hostNetwork: true, edits: ['spec.dnsPolicy="ClusterFirstWithHostNet"'] },
  ],
  [
    'unless it asks for the cluster DNS',
    client({ hostNetwork: true, dnsPolicy: 'ClusterFirstWithHostNet' }),
    FROM_CLIENT,
    NOTHING,
  ],
  [
    'a name server that does not answer',
    ownResolver('10.244.1.200'),
    FROM_CLIENT,
    { type: 'dns-policy-skips-cluster-dns', via: ['name-not-resolved', 'dns-server-unreachable'] },
  ],
  ['the cluster DNS without search domains', ownResolver(CLUSTER_DNS), FROM_CLIENT, 'dns-search-domains-missing'],
  [
    'the cluster DNS without Pods',
    ['kubectl scale deployment coredns -n kube-system --replicas=0', 10],
    request('http://web'),
    { type: 'service-backend-scaled-to-zero', name: 'coredns' },
  ],
  [
    'the cluster DNS without its Service',
    ['kubectl delete service kube-dns -n kube-system', 2],
    request('http://web'),
    { type: 'name-of-no-service', name: 'kube-dns' },
  ],
  [
    'a Corefile for another domain',
    [
      "kubectl get configmap coredns -n kube-system -o yaml | sed 's/kubernetes cluster.local/kubernetes other.local/' | kubectl replace -f -",
      'kubectl rollout restart deployment coredns -n kube-system',
      30,
    ],
    request('http://web'),
    'corefile-does-not-answer',
  ],
])
