import { NOTHING, testAnswers, testLines, webCluster } from '../../../tests/diagnosis/answers.ts'
import { manifest } from '../../../tests/diagnosis/reports.ts'

const IN_BOX = 'kubectl exec box --'
const IN_WEB = 'kubectl exec deployment/web --'
const ONCE = 'kubectl run once --rm -i --restart=Never --image=busybox:1.36'
const FROM_TESTS = manifest('networking.k8s.io/v1', 'NetworkPolicy', 'web', {
  spec: { podSelector: {}, ingress: [{ from: [{ podSelector: { matchLabels: { role: 'tests' } } }] }] },
})
const INGRESS = ['kubectl create ingress web --class=generic --rule=shop.example/*=web:80', 3]

testLines(webCluster(), [
  [`${IN_BOX} wget -qO- web`, NOTHING],
  [`${IN_BOX} wget -T 2 -O - wbe`, { type: 'name-of-no-service', host: 'wbe' }],
  [`${IN_BOX} sh -c 'echo start; wget -qO- http://web:81 -T 2'`, 'service-port-unknown'],
  [`${IN_BOX} wget -qO- web/missing`, 'http-error-status'],
  [`${IN_WEB} curl -s web/missing`, 'http-error-status'],
  [`${IN_WEB} curl -sS -H Accept: text web`, { misuse: 'header-unquoted', value: 'Accept:' }],
  [`${IN_WEB} curl -sS -H Accept: wbe`, 'name-of-no-service'],
  [`${IN_WEB} curl -sS -m 2 -x wbe:3128 web:81`, 'gap-reported'],
  [
    `${IN_WEB} curl -sk https://kubernetes/api/v1/pods`,
    { type: 'rbac-no-binding', request: { user: 'system:anonymous' }, edits: [] },
  ],
  [`${IN_BOX} wget -qO- -T 2 $(echo wbe)`, 'unknown'],
  [`${IN_BOX} nc -z -w 2 web 81`, { type: 'service-port-unknown', port: 81 }],
  [`${IN_BOX} ping -c 1 -W 1 web`, { misuse: 'ping-service', value: 'web:80' }],
  [`${IN_BOX} ping -c 1 -W 1 wbe`, 'name-of-no-service'],
  [`${IN_BOX} ping -c 1 -W 1 10.244.1.200`, 'unknown'],
  [`${IN_BOX} nslookup web`, { misuse: 'lookup-search-domains' }],
  [`${IN_BOX} nslookup web.default`, { misuse: 'lookup-partial-name', value: 'web.default.svc.cluster.local' }],
  [`${IN_BOX} nslookup wbe.default`, 'name-of-no-service'],
  [`${IN_BOX} nslookup web.default.cluster.local`, 'name-malformed'],
  [`${IN_BOX} nslookup web.default.svc.cluster.local`, NOTHING],
  ['ssh node-1 curl -sS web', { type: 'reachable-only-in-cluster', node: 'node-1' }],
  ['curl -sS localhost:8080', 'local-port-closed'],
])

testAnswers(webCluster(), [
  [
    'a deleted client has the label of kubectl run',
    [FROM_TESTS],
    `${ONCE} -- wget -qO- -T 2 web`,
    { type: 'policy-peer-labels-differ', labels: 'run=once' },
  ],
  [
    'a host of an Ingress that the workstation cannot resolve',
    INGRESS,
    'curl -sS shop.example',
    'host-unknown-to-workstation',
  ],
  [
    'the Host header chooses the rule',
    INGRESS,
    `${IN_WEB} curl -s -H 'Host: shpo.example' ingress-controller.kube-system`,
    { type: 'route-host-unknown', host: 'shpo.example' },
  ],
  [
    '--resolve sends the request to its address',
    [],
    'curl -sS --resolve shop.example:81:172.18.0.3 http://shop.example:81/',
    { type: 'node-port-closed', port: 81 },
  ],
  [
    'an uploaded file has a size',
    [
      ...INGRESS,
      'kubectl annotate ingress web nginx.ingress.kubernetes.io/proxy-body-size=1k',
      'seq 1000 > big',
      'kubectl port-forward -n kube-system service/ingress-controller 8080:80 &',
      3,
    ],
    "curl -s -H 'Host: shop.example' --data-binary @big localhost:8080",
    { type: 'ingress-body-too-large', bytes: 3893 },
  ],
  [
    '-d drops its line breaks',
    [
      ...INGRESS,
      'kubectl annotate ingress web nginx.ingress.kubernetes.io/proxy-body-size=1k',
      'seq 1000 > big',
      'kubectl port-forward -n kube-system service/ingress-controller 8080:80 &',
      3,
    ],
    "curl -s -H 'Host: shop.example' -d @big localhost:8080",
    { bytes: 2893 },
  ],
])
