import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { service, targetOf, workload } from '../remedies/fixtures.ts'
import { slowStartsOf } from './slow-start.ts'

const startsOf = (fields = {}, port = {}, rules = []) =>
  slowStartsOf(targetOf([workload(fields), service({ ports: [{ port: 80, ...port }] })]), rules)

const side = (...ports) => ({ name: 'side', image: 'registry.example.com/side:1', ports })
const HTTP = { name: 'http', containerPort: 81 }

test.each([
  ['the only container', ['main'], {}, {}],
  ['not if the Service targets a name that it lacks', [], {}, { targetPort: 'http' }],
  [
    'of two, the one with that name',
    ['side'],
    { otherContainers: [side(HTTP, { containerPort: 1 })] },
    { targetPort: 'http' },
  ],
  ['of two, the one with that number', ['side'], { otherContainers: [side(HTTP)] }, { targetPort: 81 }],
  ['of two, none without the port', [], { otherContainers: [side(HTTP)] }, {}],
  ['no init container', ['main'], { pod: { initContainers: [side({ containerPort: 80 })] } }, {}],
  ['not with a readiness probe', [], { container: { readinessProbe: { exec: {} } } }, {}],
  ['not with a startup probe', [], { container: { startupProbe: { exec: {} } } }, {}],
  ['not without an image', [], { container: { image: undefined } }, {}],
  ['not if its image is modelled', [], { container: { image: 'nginx:1.27' } }, {}],
])('a slow start is assumed for %s', (_title, containers, fields, port) => {
  expect(startsOf(fields, port).map(({ program }) => program.container)).toEqual(containers)
})

test.each([
  [{ listens: [80] }, [{ workload: 'Deployment default/web', container: 'main', startup: 5000 }]],
  [{ startup: 0 }, []],
  [{ defined: {} }, []],
])('with the image rule %j, the assumed programs are %j', (rule, assumed) => {
  expect(startsOf({}, {}, [{ match: '*', ...rule }]).map(({ program }) => program)).toEqual(assumed)
})
