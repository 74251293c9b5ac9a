import { expect, test } from 'vitest'
import { leftOutFieldBehind } from './left-out-field.ts'

const OBJECT = 'Deployment shop/web'
const pathOf = (text) => `spec.template.spec.${text}`.split('.')

const STARTUP_ACTION = {
  object: OBJECT,
  path: pathOf('containers.1.startupProbe.madeUpAction'),
  relatedFields: ['readinessProbe', 'livenessProbe', 'minReadySeconds'],
}

test.each([
  ['the probe itself', pathOf('containers.1.startupProbe')],
  ['a field inside it', pathOf('containers.1.startupProbe.madeUpAction.port')],
  ['a related field of its container', pathOf('containers.1.readinessProbe')],
  ['the readiness of another container', pathOf('containers.0.readinessProbe')],
  ['a related field of the workload', ['spec', 'minReadySeconds']],
  ['no field', []],
])('a left-out field may be behind a cause that blames %s', (_, blamed) =>
  expect(leftOutFieldBehind([STARTUP_ACTION], OBJECT, blamed)).toBe(STARTUP_ACTION),
)

test.each([
  ['another container', OBJECT, pathOf('containers.0.livenessProbe')],
  ['an init container at the same position', OBJECT, pathOf('initContainers.1.livenessProbe')],
  ['an unrelated field', OBJECT, pathOf('containers.1.lifecycle')],
  ['another object', 'Deployment shop/api', pathOf('containers.1.startupProbe')],
])('it is not behind a cause that blames %s', (_, object, blamed) =>
  expect(leftOutFieldBehind([STARTUP_ACTION], object, blamed)).toBeUndefined(),
)
