import type { IncomingMessage } from 'node:http'
import { expect, test } from 'vitest'
import { openapiV2Document } from '../../engine/api/openapi-v2.ts'
import { allServed } from '../../engine/api/schema-table.ts'
import { readMessage } from '../../engine/apiserver/http/protobuf-wire.ts'
import { openapiProtobuf } from './openapi-protobuf.ts'
import '../../engine/parts/index.ts'

/** Follows field numbers, and the names of map entries. */
function select(bytes: string, [step, ...rest]: readonly (number | string)[]): readonly string[] {
  if (step === undefined) return [bytes]
  if (typeof step === 'string') return select(bytes, [1])[0] === step ? select(bytes, [2, ...rest]) : []
  const message = readMessage(bytes)
  if ('problem' in message) throw new Error(message.problem)
  return message.fields.flatMap(({ number, value }) =>
    number === step && 'bytes' in value ? select(value.bytes, rest) : [],
  )
}

test('/openapi/v2 is an openapi.v2.Document for clients that ask for protobuf', () => {
  const body = openapiV2Document(allServed().filter(({ kind }) => kind === 'Service'))
  const encode = (accept: string) =>
    openapiProtobuf({ url: '/openapi/v2', headers: { accept } } as IncomingMessage, { code: 200, headers: {}, body })
  expect(encode('application/json')).toBeUndefined()
  const bytes = encode('application/com.github.proto-openapi.spec.v2@v1.0+protobuf')!.toString('latin1')
  const definition = (name: string, ...path: readonly (number | string)[]) => select(bytes, [9, 1, name, ...path])
  expect(definition('io.k8s.api.core.v1.Service', 25, 1, 'spec', 1)).toEqual([
    '#/definitions/io.k8s.api.core.v1.ServiceSpec',
  ])
  expect(definition('io.k8s.api.core.v1.Service', 31, 'x-kubernetes-group-version-kind', 2)).toEqual([
    '[{"group":"","version":"v1","kind":"Service"}]',
  ])
  expect(definition('io.k8s.api.core.v1.ServicePort', 19)).toEqual(['port'])
  expect(definition('io.k8s.apimachinery.pkg.util.intstr.IntOrString', 22, 1)).toEqual(['string'])
  const patch = [8, 2, '/api/v1/namespaces/{namespace}/services/{name}', 8]
  expect(select(bytes, [...patch, 8, 1, 2, 3, 4])).toContain('fieldValidation')
})
