import { expect } from 'vitest'
import { about, fromWorkstation, NOTHING, patching, testAnswers, webCluster } from '../../../tests/diagnosis/answers.ts'
import { manifest } from '../../../tests/diagnosis/reports.ts'

const WEB = about('ingress/web')
const visit = (path = '/', host = 'shop.example') => fromWorkstation(`http://${host}${path}`)
const ingress = (rule, flags = '--class=generic') => [`kubectl create ingress web ${flags} --rule='${rule}'`, 3]
const HEALTHY = ingress('shop.example/*=web:80')
const annotated = (...annotations) => [
  ...HEALTHY,
  `kubectl annotate ingress web ${annotations.map((one) => `nginx.ingress.kubernetes.io/${one}`).join(' ')}`,
  3,
]
const LIMITED = annotated('proxy-body-size=1m')
const BACKEND = 'spec.rules[0].http.paths[0].backend.service'
const NAMED_PORTS = patching('service/web', {
  ports: [
    { name: 'http', port: 8080, targetPort: 80 },
    { name: 'admin', port: 9090, targetPort: 80 },
  ],
})
const DENY_ALL = manifest('networking.k8s.io/v1', 'NetworkPolicy', 'deny', { spec: { podSelector: {} } })
const printing = (output) => () => ({
  type: 'command',
  line: "kubectl exec box -- curl -H 'Host: shop.example' ingress-controller.kube-system",
  exitCode: 22,
  output,
  namespace: 'default',
  readFile: () => undefined,
  listFiles: () => [],
  commandNames: [],
})

testAnswers(webCluster(), [
  ['a healthy Ingress', HEALTHY, WEB, NOTHING],
  ['a request through it', HEALTHY, visit(), NOTHING],
  ['a wildcard host', ingress('*.shop.example/*=web:80'), visit('/missing', 'eu.shop.example'), 'http-error-status'],
  [
    'a misspelt backend',
    ingress('shop.example/*=wbe:80'),
    visit(),
    { type: 'route-backend-missing', services: ['web'], edits: [`${BACKEND}.name="web"`] },
  ],
  [
    'a backend with a role in its name',
    ingress('shop.example/*=web-service:80'),
    WEB,
    { edits: [`${BACKEND}.name="web"`] },
  ],
  [
    'a backend that contains the name of the Ingress',
    ingress('shop.example/*=my-web-app:80'),
    WEB,
    { edits: [`${BACKEND}.name="web"`] },
  ],
  [
    'an unrelated backend is not replaced',
    ingress('shop.example/*=billing:80'),
    WEB,
    { services: ['web'], shows: { length: 2 }, edits: [] },
  ],
  [
    'a backend in another namespace',
    ingress('shop.example/*=kube-dns:53'),
    WEB,
    { near: { type: 'other-namespace' }, shows: { length: 3 }, edits: [] },
  ],
  [
    'a wrong port is set to the only one',
    ingress('shop.example/*=web:81'),
    WEB,
    { type: 'route-backend-port-unknown', ports: ['80'], edits: [`${BACKEND}.port={"number":80}`] },
  ],
  [
    'a targetPort is replaced by its port',
    [NAMED_PORTS, ...HEALTHY],
    WEB,
    { ports: ['8080', '9090'], shows: ['port: 8080'], edits: [`${BACKEND}.port={"number":8080}`] },
  ],
  [
    'a misspelt port name',
    [NAMED_PORTS, ...ingress('shop.example/*=web:admni')],
    WEB,
    { ports: ['http', 'admin'], shows: ['name: http'], edits: [`${BACKEND}.port={"number":9090}`] },
  ],
  ['of several ports, none is guessed', [NAMED_PORTS, ...ingress('shop.example/*=web:81')], WEB, { edits: [] }],
  [
    'an unknown class',
    ingress('shop.example/*=web:80', '--class=genric'),
    visit(),
    { type: 'route-class-unknown', className: 'genric', edits: ['spec.ingressClassName="generic"'] },
  ],
  ['no class at all', ['kubectl delete ingressclass --all', ...HEALTHY], WEB, 'route-controller-missing'],
  [
    'a controller without Pods',
    [...HEALTHY, 'kubectl scale deployment ingress-controller -n kube-system --replicas=0', 10],
    WEB,
    'route-controller-down',
  ],
  [
    'a missing certificate',
    ingress('shop.example/*=web:80,tls=absent'),
    WEB,
    { type: 'route-certificate-missing', at: 'Ingress/web spec.tls[0].secretName', shows: ['not found'] },
  ],
  [
    'a Secret without a certificate',
    ['kubectl create secret generic empty', ...ingress('shop.example/*=web:80,tls=empty')],
    fromWorkstation('https://shop.example/'),
    { near: undefined, shows: ['empty'] },
  ],
  [
    'the certificate of another host is not blamed',
    ingress('shop.example/*=web:80', '--class=generic --rule=other.example/*=web:80,tls=absent'),
    fromWorkstation('https://shop.example/'),
    NOTHING,
  ],
  [
    'a misspelt host',
    HEALTHY,
    visit('/', 'shpo.example'),
    { type: 'route-host-unknown', hosts: ['shop.example'], at: 'Ingress/web spec.rules', shows: ['shop.example'] },
  ],
  ['an unrelated host is on the internet', HEALTHY, visit('/', 'example.com'), 'host-outside-cluster'],
  [
    'another Host header',
    HEALTHY,
    fromWorkstation('http://shop.example/', { hostHeader: 'billing.example' }),
    { type: 'route-host-unknown', host: 'billing.example' },
  ],
  [
    'a path without a rule',
    ingress('shop.example/app*=web:80'),
    visit(),
    { type: 'route-path-unknown', paths: ['/app'] },
  ],
  [
    'a prefix that the backend does not serve',
    ingress('shop.example/app*=web:80'),
    visit('/app'),
    { type: 'route-path-not-served', sent: '/app', served: '/', at: 'Ingress/web metadata.annotations' },
  ],
  [
    'a page that the backend lacks',
    HEALTHY,
    visit('/missing'),
    { type: 'http-error-status', via: ['routed-to-service'] },
  ],
  [
    'a backend with a wrong selector',
    [...HEALTHY, patching('service/web', { selector: { app: 'wbe' } }), 3],
    visit(),
    { type: 'service-selector-mismatch', via: ['routed-to-service', 'service-no-endpoints'] },
  ],
  [
    'a backend that is scaled to zero is no fault',
    [...HEALTHY, 'kubectl scale deployment web --replicas=0', 5],
    WEB,
    NOTHING,
  ],
  [
    'a policy that keeps the controller out',
    [...HEALTHY, DENY_ALL, 3],
    WEB,
    { type: 'policy-blocks-connection', via: ['routed-to-service'] },
  ],
  [
    'TLS to a backend without it',
    annotated('backend-protocol=HTTPS'),
    visit(),
    { type: 'route-wrong-backend-protocol', edits: [expect.stringMatching(/backend-protocol.*="HTTP"$/)] },
  ],
  [
    'a body above the limit',
    LIMITED,
    fromWorkstation('http://shop.example/', { bodyBytes: 3_000_000 }),
    { type: 'ingress-body-too-large', edits: [expect.stringMatching(/proxy-body-size.*="3m"$/)] },
  ],
  ['a body of exactly the limit', LIMITED, fromWorkstation('http://shop.example/', { bodyBytes: 1024 ** 2 }), NOTHING],
  [
    'the limit 0 allows any body',
    annotated('proxy-body-size=0'),
    fromWorkstation('http://shop.example/', { bodyBytes: 3_000_000 }),
    NOTHING,
  ],
  [
    'a body of unknown size is blamed after a 413',
    LIMITED,
    printing('HTTP/1.1 413 Request Entity Too Large'),
    { type: 'ingress-body-too-large', edits: [] },
  ],
  [
    'a source range is blamed after a 403',
    annotated('allowlist-source-range=192.0.2.0/24'),
    printing('HTTP/1.1 403 Forbidden'),
    { type: 'ingress-source-refused', shows: { length: 1 } },
  ],
  ['and not without one', annotated('allowlist-source-range=192.0.2.0/24'), visit(), NOTHING],
  [
    'a password is blamed after a 401',
    [
      "kubectl create secret generic users --from-literal='auth=ann:{PLAIN}tea'",
      ...annotated('auth-type=basic', 'auth-secret=users'),
    ],
    printing('HTTP/1.1 401 Unauthorized'),
    'ingress-password-required',
  ],
  [
    'a 401 without that annotation is not from the controller',
    HEALTHY,
    printing('HTTP/1.1 401 Unauthorized'),
    'unknown',
  ],
  [
    'a missing Secret for passwords',
    annotated('auth-type=basic', 'auth-secret=missing'),
    visit(),
    'ingress-auth-secret-unusable',
  ],
])
