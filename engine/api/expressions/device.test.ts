import { expect, test } from 'vitest'
import { isSelectorTooComplex } from './device.ts'

test.each([
  "device.driver == 'gpu.example.com' && device.attributes['gpu.example.com'].model.startsWith('A')",
  "device.capacity['gpu.example.com'].memory.compareTo(quantity('4Gi')) >= 0",
  "device.attributes.exists(domain, device.attributes[domain].exists(name, name.contains('model')))",
  "device.attributes['gpu.example.com'].?model.orValue('') == 'A100' && quantity('1') == quantity('1000m')",
])('the device selector %s is within the cost limit', (text) => expect(isSelectorTooComplex(text)).toBe(false))

test('a device selector with deeply nested loops is too complex', () =>
  expect(isSelectorTooComplex(`${'device.attributes.all(x, '.repeat(4)}true${')'.repeat(4)}`)).toBe(true))
