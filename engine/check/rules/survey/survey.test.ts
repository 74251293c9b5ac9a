import { expect, test } from 'vitest'
import { manifest, script, service, workload } from '../../../../tests/diagnosis/reports.ts'
import { checkDocuments } from '../../../../tests/helpers/check-fixtures.ts'

const check = (objects) =>
  checkDocuments(
    objects.map((one) => JSON.stringify(one)),
    { lints: [] },
  )

const HEADLESS = service({}, { clusterIP: 'None' })

test.each([
  ['a script computes', script('while true; do for i in 0 1; do nc -z web-$i.web 80; done; sleep 5; done')],
  ['have no port', { image: 'example.com/db:1', env: [{ name: 'PEERS', value: 'web-0.web,web-1.web' }] }],
])('peer addresses that %s lead to serviceName', (_, container) => {
  const causesWith = (serviceName) =>
    check([HEADLESS, workload(container, {}, { serviceName, replicas: 2 }, 'StatefulSet')])
      .findings.filter(({ rule }) => rule === 'not-working' || rule === 'unknown-service-address')
      .map(({ rootCause }) => rootCause?.type)
  expect(causesWith('other')).toContain('name-under-other-service')
  expect(causesWith('web')).toEqual([])
})

test.each([
  ['web', 'http://web', 1],
  ['web', 'http://web-0.web', 0],
  ['other', 'http://web', 0],
])('a headless Service beside a Pod with app=%s, called as %s', (app, value, count) => {
  const pod = (name, labels, container) =>
    manifest('v1', 'Pod', name, {
      metadata: { name, labels },
      spec: { containers: [{ name, image: `example.com/${name}:1`, ...container }] },
    })
  const { findings } = check([
    HEADLESS,
    workload({ ports: [{ containerPort: 80 }] }, {}, { serviceName: 'web' }, 'StatefulSet'),
    pod('exporter', { app }, { ports: [{ containerPort: 9100 }] }),
    pod('client', {}, { env: [{ name: 'WEB_URL', value }] }),
  ])
  expect(findings.filter(({ rule }) => rule === 'service-selects-other-pods')).toHaveLength(count)
})

test.each([
  [50, []],
  [51, ['the connections of 51 workloads']],
])('the report of %i workloads states what was not traced', (length, expected) => {
  const idle = workload({}, {}, { replicas: 0 })
  const { assumptions } = check(Array.from({ length }, (_, index) => ({ ...idle, metadata: { name: `web-${index}` } })))
  expect(assumptions.filter(({ topic }) => topic === 'behavior').map(({ subject }) => subject)).toEqual(expected)
})
