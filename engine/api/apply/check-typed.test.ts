import { expect, test } from 'vitest'
import { typedMistake } from './check-typed.ts'
import { structShape } from './shape.ts'
import '../../parts/index.ts'

const mistakeIn = (spec: object): string | undefined => typedMistake(spec, structShape('core.v1.PodSpec'))

test('errors are found inside atomic maps and lists', () => {
  expect(mistakeIn({ nodeSelector: { a: ['x'] } })).toBe(
    '.nodeSelector.a: expected string, got &value.valueUnstructured{Value:[]interface {}{"x"}}',
  )
  expect(mistakeIn({ tolerations: [{ key: 'a' }, { key: 1.5 }] })).toBe(
    '.tolerations[1].key: expected string, got &value.valueUnstructured{Value:1.5}',
  )
})

test('associative list items without usable keys are rejected', () => {
  const why = '.containers: element 0: associative list with keys'
  expect(mistakeIn({ containers: [null] })).toBe(`${why} may not have a null element`)
  expect(mistakeIn({ containers: ['x'] })).toBe(`${why} may not have non-map elements`)
  expect(mistakeIn({ containers: [{ name: 'a', ports: [{ containerPort: ['x'] }] }] })).toContain(
    '.containers[name="a"].ports[containerPort=["x"],protocol="TCP"].containerPort: expected numeric',
  )
})
