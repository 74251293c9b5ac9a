import { expect, test } from 'vitest'
import { typeErrorOf } from './check-typed.ts'
import { structShape } from './shape.ts'
import '../../parts/index.ts'

const errorIn = (spec: object): string | undefined => typeErrorOf(spec, structShape('core.v1.PodSpec'))

test('errors are found inside atomic maps and lists', () => {
  expect(errorIn({ nodeSelector: { a: ['x'] } })).toBe(
    '.nodeSelector.a: expected string, got &value.valueUnstructured{Value:[]interface {}{"x"}}',
  )
  expect(errorIn({ tolerations: [{ key: 'a' }, { key: 1.5 }] })).toBe(
    '.tolerations[1].key: expected string, got &value.valueUnstructured{Value:1.5}',
  )
})

test('associative list items without usable keys are rejected', () => {
  const reason = '.containers: element 0: associative list with keys'
  expect(errorIn({ containers: [null] })).toBe(`${reason} may not have a null element`)
  expect(errorIn({ containers: ['x'] })).toBe(`${reason} may not have non-map elements`)
  expect(errorIn({ containers: [{ name: 'a', ports: [{ containerPort: ['x'] }] }] })).toContain(
    '.containers[name="a"].ports[containerPort=["x"],protocol="TCP"].containerPort: expected numeric',
  )
})
