import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { object } from '../fixtures.ts'
import { alwaysYaml } from '../traffic/fixtures.ts'
import { type Reader, unmodelledAnnotationsOf } from './annotations.ts'
import { AUTH, check, HOST, ingress, NGINX, NO_FAILURE } from './fixtures.ts'

test('only the expectations about those requests are undecided, and a violation stands', () => {
  const conditions = [NO_FAILURE, `answers('${HOST}')`, "answers('http://web/')", "answers('web:80')", 'ready']
  expect(check(HOST, ingress('shop', AUTH), { expect: alwaysYaml(...conditions) }).verdicts).toEqual([
    'undecided',
    'undecided',
    'held',
    'held',
    'held',
  ])
  const steps = '[{after: 1s, run: kubectl delete deployment web}]'
  expect(check(HOST, ingress('shop', AUTH), { steps }).verdicts).toEqual(['broken'])
})

test('a setting counts if a step adds it for some time', () => {
  const annotate = (change: string): string =>
    `{after: 1s, run: kubectl annotate ingress shop ${NGINX}/limit-rps${change}}`
  const { text } = check(HOST, ingress('shop', {}), { steps: `[${annotate('=1')}, ${annotate('-')}]` })
  expect(text).toContain('limit-rps')
})

test.each<[string, string, Reader, boolean]>([
  ['Ingress', `${NGINX}/limit-rps`, 'proxy', true],
  ['Ingress', `${NGINX}/whitelist-source-range`, 'proxy', true],
  ['Ingress', `${NGINX}/backend-protocol`, 'proxy', true],
  ['Ingress', `${NGINX}/rate-limit-burst`, 'proxy', false],
  ['Ingress', `${NGINX}/auth-signin`, 'proxy', false],
  ['Ingress', 'nginx.kubernetes.io/limit-rps', 'proxy', false],
  ['Service', `${NGINX}/limit-rps`, 'proxy', false],
  ['Ingress', 'traefik.ingress.kubernetes.io/router.middlewares', 'proxy', true],
  ['Ingress', 'zalando.org/skipper-filter', 'proxy', true],
  ['Ingress', 'alb.ingress.kubernetes.io/target-type', 'proxy', true],
  ['Ingress', `${NGINX}/rewrite-target`, 'proxy', false],
  ['Ingress', `${NGINX}/enable-cors`, 'proxy', false],
  ['Ingress', 'alb.ingress.kubernetes.io/certificate-arn', 'proxy', false],
  ['Ingress', 'cert-manager.io/cluster-issuer', 'proxy', false],
  ['Ingress', 'meta.helm.sh/release-name', 'proxy', false],
  ['Ingress', 'example.com/owner', 'proxy', false],
  ['Ingress', 'note', 'proxy', false],
  ['Service', 'cloud.google.com/backend-config', 'proxy', true],
  ['Service', 'cloud.google.com/backend-config', 'kube-proxy', false],
  ['Service', 'service.beta.kubernetes.io/aws-load-balancer-nlb-target-type', 'load-balancer', true],
  ['Service', 'service.beta.kubernetes.io/aws-load-balancer-nlb-target-type', 'proxy', false],
  ['Service', 'service.beta.kubernetes.io/aws-load-balancer-ssl-cert', 'load-balancer', false],
  ['Service', 'service.cilium.io/global', 'kube-proxy', true],
])('%s with %s, read by a %s, is doubted: %s', (kind, key, reader, isDoubted) => {
  const annotated = object(kind, 'a', {}, { annotations: { [key]: 'b' } })
  expect(unmodelledAnnotationsOf(annotated, reader)).toHaveLength(Number(isDoubted))
})
