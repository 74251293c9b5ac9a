/** From two revisions to the causes and the text of `upgrade-outage`. The tests in `rules/upgrade/` have more near misses. */
import { test } from 'vitest'
import { expectFindings } from '../../../../tests/helpers/rule-tables.ts'
import { deployment, ingress, named, object, policy, selecting, service, statefulSet } from '../../rules/fixtures.ts'

const table = (name, common?) => ({
  rules: ['upgrade-outage'],
  wording: `wording/upgrade-outage-${name}.txt`,
  common: { tool: 'Helm', ...common },
})

const change = (before, objects, more?) => ({ before, objects, ...more })

/** The container of a server, which becomes ready after `delay` seconds. */
const server = ({ version = 1, port = 80, portName = undefined, delay = 10, image = 'web' } = {}) => ({
  image: `example.com/${image}:${version}`,
  ports: [{ containerPort: port, name: portName }],
  readinessProbe: { tcpSocket: { port }, initialDelaySeconds: delay, periodSeconds: 1 },
})
const OLD = { main: server() }
const NEW = { main: server({ version: 2 }) }
const WEB = deployment(OLD)
const RECREATE = { strategy: { type: 'Recreate' } }

test('a rollout that stops all Pods is only a note if that is expected, or if no Service leads to them', () =>
  expectFindings(table('strategies'), [
    ['a rolling update', change([WEB, service()], [deployment(NEW), service()])],
    [
      'Recreate in both revisions',
      change([deployment({ ...OLD, ...RECREATE }), service()], [deployment({ ...NEW, ...RECREATE }), service()]),
      'note all-pods-stop at type: Recreate',
    ],
    [
      'a new maxUnavailable',
      change([WEB, service()], [deployment({ ...NEW, strategy: { rollingUpdate: { maxUnavailable: 1 } } }), service()]),
      'warning all-pods-stop at maxUnavailable: 1',
    ],
    [
      'the same without a Service',
      change([WEB], [deployment({ ...NEW, strategy: { rollingUpdate: { maxUnavailable: '100%' } } })]),
      'note all-pods-stop at maxUnavailable: 100%',
    ],
    [
      'a StatefulSet that shrinks to one Pod, with a host port',
      change(
        [statefulSet({ ...OLD, replicas: 2 }), service()],
        [statefulSet({ main: { ...NEW.main, ports: [{ containerPort: 80, hostPort: 80 }] }, replicas: 1 }), service()],
      ),
      'note all-pods-stop at replicas: 1',
    ],
  ]))

test('a deleted workload is an error, unless the gap is short or every rollout had one', () => {
  const quick = deployment({ main: server({ delay: 1 }) })
  const relabelled = deployment({ ...OLD, selector: { matchExpressions: [{ key: 'app', operator: 'Exists' }] } })
  return expectFindings(table('deletions'), [
    ['a new name', change([WEB, service()], [named('next', WEB), service()]), 'error object-deleted at name: web'],
    [
      'a quick start',
      change([WEB, service()], [named('next', quick), service()]),
      'warning object-deleted at name: web',
    ],
    [
      'a new name for a single Pod of a StatefulSet',
      change([statefulSet(OLD), service()], [named('next', statefulSet(OLD)), service()]),
      'warning object-deleted at name: web',
    ],
    [
      'a workload that Flux recreates',
      change([WEB, service()], [relabelled, service()], { tool: 'Flux', toolSpec: { force: true } }),
      'error object-deleted at name: web',
    ],
  ])
})

test('a Service or a route that changes at once loses the old Pods', () => {
  const moved = (portName) => deployment({ main: server({ port: 90, portName }) })
  const next = deployment({ ...OLD, name: 'next' })
  const nextService = service({}, { selector: { app: 'next' } })
  const routed = [WEB, service(), ingress()]
  const operated = object('example.com/v1', 'Broker', 'web', { spec: {} })
  return expectFindings(table('addresses'), [
    [
      'another targetPort',
      change([WEB, service()], [moved(), service({ targetPort: 90 })]),
      'warning target-port-changed at targetPort: 90',
    ],
    [
      'a new name as the targetPort',
      change([WEB, service()], [moved('http'), service({ targetPort: 'http' })]),
      'error target-port-changed at targetPort: http',
    ],
    [
      'another number behind the same name',
      change(
        [deployment({ main: server({ portName: 'http' }) }), service({ targetPort: 'http' })],
        [moved('http'), service({ targetPort: 'http' })],
      ),
    ],
    ['another selector', change(routed, [WEB, next, nextService, ingress()]), 'error selector-changed at selector:'],
    ['a deleted backend', change(routed, [WEB, ingress()]), 'error backend-deleted at rules:'],
    [
      'a backend that an operator may create',
      change(routed, [WEB, ingress(), operated]),
      'warning backend-deleted at rules:',
    ],
    [
      'a removed port',
      change(routed, [WEB, service({ port: 81, targetPort: 80 }), ingress()]),
      'error backend-port-removed at rules:',
    ],
    [
      'a switch to a new backend',
      change(routed, [WEB, service(), next, named('next', nextService), ingress({ backend: 'next' })]),
      'error backend-switched at rules:',
    ],
  ])
})

test('a call of images[].paths that stops working is reported once, for the workload that makes it', () => {
  const app = (name) => [
    deployment({ name, main: server({ image: name, delay: 0 }) }),
    named(name, service({}, { selector: { app: name } })),
  ]
  const calling = (name, url) => ({
    match: `example.com/${name}`,
    paths: { '/a': { calls: [url] }, '/b': { calls: [url] } },
  })
  const config = { images: [calling('web', 'db:80'), calling('front', 'http://web/a')] }
  const [web, front] = ['web', 'front'].map(app)
  const [db, dbService] = app('db')
  const before = [...web, db, dbService]
  const configured = deployment({ main: { ...server({ delay: 0 }), env: [{ name: 'DB_URL', value: 'http://db:80' }] } })
  const FAILS = 'warning call-fails at name: web'
  return expectFindings(table('calls', { config, before }), [
    ['a deleted Service, behind two callers', change([...front, ...before], [...front, ...web, db]), FAILS],
    ['a NetworkPolicy', { objects: [...before, policy({ podSelector: selecting('db') })] }, FAILS],
    ['a NetworkPolicy for other Pods', { objects: [...before, policy({ podSelector: selecting('cache') })] }],
    ['a caller that is removed too', { objects: [db] }],
    [
      'a call that connection-closed reports',
      change([configured, service(), db, dbService], [configured, service(), db]),
    ],
    ['a Service that moves to another application', { objects: web, elsewhere: [db, dbService] }],
  ])
})
