import { expect } from 'vitest'
import {
  deployment,
  NOTHING,
  pod,
  request,
  service,
  testAnswers,
  webCluster,
} from '../../../tests/diagnosis/answers.ts'
import { manifest } from '../../../tests/diagnosis/reports.ts'

const proxy = (location) => [
  manifest('v1', 'ConfigMap', 'proxy', {
    data: { 'default.conf': `server { listen 80; location / { ${location} } }` },
  }),
  deployment(
    'proxy',
    { volumeMounts: [{ name: 'config', mountPath: '/etc/nginx/conf.d' }] },
    { volumes: [{ name: 'config', configMap: { name: 'proxy' } }] },
  ),
  service('proxy'),
  10,
]
const VISIT = request('http://proxy/')
const TO_WEB = proxy('proxy_pass http://web;')
const resolving = (host) =>
  proxy(`resolver kube-dns.kube-system.svc.cluster.local; set $backend ${host}; proxy_pass http://$backend;`)
const SHOP = () => ({ type: 'shop' })
const TRAFFIC = () => ({ type: 'traffic' })
const policy = (spec) =>
  manifest('networking.k8s.io/v1', 'NetworkPolicy', 'web', { spec: { podSelector: {}, ...spec } })

testAnswers(webCluster(), [
  ['a proxy whose upstream answers', TO_WEB, VISIT, NOTHING],
  [
    'the failure of an upstream is followed',
    [...TO_WEB, 'kubectl scale deployment web --replicas=0', 5],
    VISIT,
    { type: 'service-backend-scaled-to-zero', via: ['upstream-request-fails', 'service-no-endpoints'] },
  ],
  [
    'nginx keeps the address of a Service that was created again',
    [...TO_WEB, 'kubectl delete service web', service('web'), 3],
    VISIT,
    { type: 'upstream-address-stale', shows: [expect.stringMatching(/^10\./)], edits: ['restart Deployment/proxy'] },
  ],
  [
    'a name that no longer resolves matters more than the kept address',
    [...TO_WEB, 'kubectl delete service web', 3],
    VISIT,
    { type: 'name-of-no-service', name: 'web' },
  ],
  [
    'the resolver of nginx has no search domains',
    resolving('web'),
    VISIT,
    { type: 'upstream-name-not-qualified', fullName: 'web.default.svc.cluster.local' },
  ],
  ['it finds a full name', resolving('web.default.svc.cluster.local'), VISIT, NOTHING],
  [
    'a server error of the program itself',
    proxy('return 500;'),
    VISIT,
    { type: 'http-error-status', status: 500, at: 'Deployment/proxy', shows: [] },
  ],
  ['a redirect is no failure', proxy('return 301 /other;'), VISIT, NOTHING],
  [
    'a volume that hides the index file',
    [
      pod(
        'site',
        { volumeMounts: [{ name: 'pages', mountPath: '/usr/share/nginx/html' }] },
        { volumes: [{ name: 'pages', emptyDir: {} }] },
      ),
      service('site'),
      8,
    ],
    'kubectl exec box -- wget -qO- site',
    { type: 'app-volume-lacks-index', via: ['http-error-status'] },
  ],
  [
    'another application that answers with an error is selected by mistake',
    [pod('apache', { image: 'httpd:2.4' }, {}, { labels: { app: 'web' } }), 10],
    request('http://web/50x.html'),
    { type: 'service-selects-foreign-pod', pod: 'apache' },
  ],
  ['traffic that is served', ['traffic http://web 5/s', 9], TRAFFIC, NOTHING],
  [
    'traffic to a wrong port',
    ['traffic http://web:81 5/s', 9],
    TRAFFIC,
    { type: 'service-port-unknown', via: ['traffic-fails'] },
  ],
  ['traffic to a wrong name', ['traffic http://wbe 5/s', 9], TRAFFIC, 'name-of-no-service'],
  ['traffic that has stopped', ['traffic http://web:81 5/s', 9, 'traffic http://web:81 0/s', 1], TRAFFIC, NOTHING],
  ['a shop that runs another program', [], SHOP, { type: 'shop-runs-other-program', image: 'nginx:1.27' }],
  ['a shop without its Service', ['kubectl delete service web'], SHOP, 'name-of-no-service'],
  [
    'a shop with a headless Service',
    ['kubectl delete service web', service('web', { clusterIP: 'None' })],
    SHOP,
    'shop-without-cluster-ip',
  ],
  ['a policy that keeps customers out', [policy({}), 2], SHOP, 'policy-blocks-connection'],
  [
    'a policy that admits only customers',
    [
      policy({ ingress: [{ from: [{ namespaceSelector: {}, podSelector: { matchLabels: { role: 'customer' } } }] }] }),
      2,
    ],
    SHOP,
    'shop-runs-other-program',
  ],
])
