import { expect, test } from 'vitest'
import { ingress, labelled, monitor, pod, service, serving } from '../../fixtures.ts'
import { inRelease, lint } from '../fixtures.ts'
import '../../../../parts/index.ts'

const scraping = (port, spec) => monitor('ServiceMonitor', { endpoints: [{ port }], ...spec })
const scrapingPods = (endpoint) => monitor('PodMonitor', { podMetricsEndpoints: [endpoint] })
const SERVICE = labelled({ app: 'web' }, service({ name: 'http', targetPort: 8080 }))
const EVERYWHERE = { namespaceSelector: { any: true } }

test.each([
  [
    'the targetPort in place of the port',
    [ingress({ port: 8080 }), SERVICE],
    [
      'backend Service "web" has no port 8080, only 80 ("http")',
      expect.stringContaining('ingress-nginx also accepts a targetPort'),
      'Use port 80. 8080 is its targetPort, which is the port of the Pods.',
    ],
  ],
  ['an unrelated port', [ingress({ port: 90 }), SERVICE], ['backend Service "web" has no port 90, only 80 ("http")']],
])('missing-ingress-backend reports %s', (_title, input, expected) => {
  expect(lint('missing-ingress-backend', input)).toEqual(expected)
})

test('missing-ingress-backend does not report a Service that may be in another cluster', () => {
  const input = { objects: [ingress({ port: 90 })], neighbours: [SERVICE] }
  expect(lint('missing-ingress-backend', input)).toEqual([])
})

test.each([
  [
    'a number in place of a name',
    [scraping('8080'), SERVICE],
    [
      'port "8080" is not the name of a port of the selected Service "web"',
      'Its ports are named "http".',
      'Did you mean "http"?',
    ],
  ],
  [
    'a Service without port names',
    [scraping('http'), labelled({ app: 'web' }, service())],
    ['port "http" is not the name of a port of the selected Service "web"', 'Its ports have no names.'],
  ],
  [
    'an empty selector in a release',
    inRelease(scraping('admin', { selector: {} }), SERVICE),
    ['port "admin" is not the name of a port of the selected Service "web"', 'Its ports are named "http".'],
  ],
  [
    'all namespaces in a release',
    inRelease(scraping('htpp', EVERYWHERE), SERVICE),
    [
      'port "htpp" is not the name of a port of the selected Service "web"',
      'Its ports are named "http".',
      'Did you mean "http"?',
    ],
  ],
  [
    'a quoted container port',
    [scrapingPods({ port: '80' }), pod(serving(80, 'http'))],
    [
      'port "80" is not a port that the Pods of "web" declare',
      'They declare 80 ("http").',
      'Use the name "http". A string in this field is the name of a port, not its number.',
    ],
  ],
  [
    'another container port',
    [scrapingPods({ port: 'admin' }), pod(serving(80, 'http'))],
    [
      'port "admin" is not a port that the Pods of "web" declare',
      'They declare 80 ("http").',
      'Use a port that a container declares, or declare this one.',
    ],
  ],
  [
    'a targetPort that the Pods lack',
    [monitor('ServiceMonitor', { endpoints: [{ targetPort: 90 }] }), SERVICE, pod()],
    [
      'targetPort 90 is not a port that the Pods of "web" declare',
      'They declare no ports.',
      'Use a port that a container declares, or declare this one.',
    ],
  ],
])('unknown-monitor-port reports %s', (_title, input, expected) => {
  expect(lint('unknown-monitor-port', input)).toEqual(expected)
})

test.each([
  ['a targetPort of unknown Pods', [monitor('ServiceMonitor', { endpoints: [{ targetPort: 90 }] }), SERVICE]],
  ['a declared number', [scrapingPods({ targetPort: 80 }), pod(serving(80))]],
  ['the port of an injected sidecar', [scrapingPods({ targetPort: 15090 }), pod()]],
  ['an empty selector', [scraping('admin', { selector: {} }), SERVICE]],
  ['all namespaces', [scraping('admin', EVERYWHERE), SERVICE]],
  ['an empty selector for all namespaces', inRelease(scraping('admin', { ...EVERYWHERE, selector: {} }), SERVICE)],
  ['a Service that may be in another cluster', { objects: [scraping('admin')], neighbours: [SERVICE] }],
])('unknown-monitor-port does not report %s', (_title, input) => {
  expect(lint('unknown-monitor-port', input)).toEqual([])
})
