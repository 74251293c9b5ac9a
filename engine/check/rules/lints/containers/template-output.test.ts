/** The lint for what a template prints in place of a value. */

import { env, running, withContainer } from '../../../../../tests/helpers/container-cases.ts'
import { chart, documentsOf, manifests, testRule } from '../../../../../tests/helpers/rule-cases.ts'
import { configMap, mounting, pod, secret } from '../../fixtures.ts'

const url = (URL) => withContainer(env({ URL }))
const VOLUME = mounting({ configMap: { name: 'settings' } })
const file = (text) => manifests(pod(VOLUME.main, VOLUME.podSpec), configMap({ 'shop.conf': text }))
const FROM_VALUES = documentsOf(pod(env({ URL: '{{ .Values.url }}' })))

testRule('template-artefact', [
  ['an error of printf', url('db:%!s(int=5432)'), 'warning at value'],
  ['a value that is not set', running('shop', '--region=<nil>'), 'warning at region'],
  ['a map', url('map[host:db]'), 'warning at value'],
  ['a line of a file', file('region = <no value>\n'), 'warning at shop.conf'],
  ['a file that compares with it', file('[ "$region" = "<no value>" ] && exit\n')],
  ['a script that compares with it', running('sh', '-c', '[ "$region" = "<nil>" ] || shop')],
  ['an empty host', url('postgres://shop@:5432/shop'), 'warning at value'],
  ['an empty port', url('http://api:/v1'), 'warning at value'],
  ['an empty namespace', url('api..svc.cluster.local'), 'warning at value'],
  ['an address to listen on', url('http://:8080')],
  ['another address to listen on', url('grpc://:50051')],
  ['an NFS export', url('nfs://nas:/backup')],
  ['a password that begins with a digit', url('redis://:123456@cache:6379')],
  ['a local socket', url('postgres:///shop')],
  ['a password without a user', url('redis://:word@cache:6379')],
  [
    'a host from a Secret',
    withContainer(
      env({ HOST: { secretKeyRef: { name: 'login', key: 'host' } }, URL: 'postgres://$(HOST):5432' }),
      secret({ host: 'db.example.com' }),
    ),
  ],
  ['an expression in the values', chart(FROM_VALUES, 'url: "http://{{ .Release.Name }}"'), 'warning at url'],
  [
    'the same through tpl',
    chart(FROM_VALUES.replace('.Values.url', 'tpl .Values.url .'), 'url: "http://{{ .Release.Name }}"'),
  ],
])
