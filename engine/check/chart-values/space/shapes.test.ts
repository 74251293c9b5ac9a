import { expect, test } from 'vitest'
import { fieldSamplesFor, samplesFor } from './shapes.ts'

test.each([
  [
    'extraVolumeMounts',
    7,
    [
      [
        { name: 'extra-7a', mountPath: '/mnt/extra-7a' },
        { name: 'extra-7b', mountPath: '/mnt/extra-7b' },
      ],
    ],
  ],
  ['TLSSecretName', 7, ['extra-7']],
  ['httpNodePort', 2701, [30_001]],
  ['httpPort', 9001, [10_001]],
  ['clusterIP', 502, ['10.96.3.3']],
  ['egress', 7, [[{ ports: [{ port: 20_014 }] }, { ports: [{ port: 20_015 }] }]]],
  [
    'hostAliases',
    7,
    [
      [
        { ip: '192.0.2.1', hostnames: ['extra-7a.example.com'] },
        { ip: '192.0.2.2', hostnames: ['extra-7b.example.com'] },
      ],
    ],
  ],
  ['transport', 7, []],
])('the samples for %s with the id %i are those of its longest known ending', (name, id, expected) => {
  expect(samplesFor(name, id)).toEqual(expected)
})

test('an ambiguous name has samples only as a field of the API', () => {
  expect(samplesFor('items', 7)).toEqual([])
  expect(fieldSamplesFor('hostPath', 7)).toEqual([{ path: '/extra-7' }, '/extra-7'])
})
