/** Integers beyond 2^53 keep every digit from a manifest to the output, and huge durations stay usable. */
import { expect, test } from 'vitest'
import { readProtobuf, writeProtobuf } from '../../engine/apiserver/http/protobuf.ts'
import { type Cluster, cluster, clusterFrom, loadWorld, saveWorld } from '../../engine/index.ts'
import { emptyAgenda, schedule, upcoming } from '../../engine/std/agenda.ts'
import { storedInteger } from '../../engine/std/int64.ts'
import { END_OF_TIME, timestamp } from '../../engine/std/time.ts'

const LARGE = '9007199254740993'
const LARGEST = '9223372036854775807'
const GRACE = 'kubectl get pod p -o jsonpath={.spec.terminationGracePeriodSeconds}'

const createPod = (field: string, value: string): string =>
  `echo '{"apiVersion":"v1","kind":"Pod","metadata":{"name":"p"},"spec":{"${field}":${value},"containers":[{"name":"c","image":"nginx"}]}}' | kubectl apply -f -`

function withPod(): Cluster {
  const simulated = cluster()
  simulated.run(createPod('terminationGracePeriodSeconds', LARGE))
  return simulated
}

test.each(['yaml', 'json', 'kyaml'])('-o %s prints an unquoted integer', (format) => {
  expect(withPod().run(`kubectl get pod p -o ${format}`).out).toMatch(new RegExp(`PeriodSeconds"?: ${LARGE},?\n`))
})

test('the value survives a replace and a saved world', () => {
  const { run, world } = withPod()
  expect(run('kubectl get pod p -o yaml | kubectl replace -f -').code).toBe(0)
  expect(clusterFrom(loadWorld(saveWorld(world()))).run(GRACE).out).toBe(LARGE)
})

test('a change by one is a change', () => {
  const { err } = withPod().run(createPod('terminationGracePeriodSeconds', '9007199254740992'))
  expect(err).toContain('pod updates may not change fields')
})

test('a grace period wraps around like a Go duration', () => {
  const { run } = withPod()
  run('sleep 5; kubectl delete pod p --wait=false')
  expect(run('kubectl get pod p -o jsonpath={.metadata.deletionTimestamp}').out).toMatch(/^2172-02-25T/)
})

test.each([
  ['terminationGracePeriodSeconds', '9223372036854775808', /cannot unmarshal number \d+ into .* of type int64/],
  ['priority', LARGE, /cannot unmarshal number 9007199254740993 into .* of type int32/],
  ['hostname', LARGE, /cannot unmarshal number into .* of type string/],
  ['activeDeadlineSeconds', LARGEST, /Invalid value: 9223372036854775807: must be between/],
])('%s: %s is rejected', (field, value, message) => {
  expect(cluster().run(createPod(field, value)).err).toMatch(message)
})

test('a custom resource is exact through apply and patches', () => {
  const { run } = cluster()
  const spec = '{type: object, x-kubernetes-preserve-unknown-fields: true, properties: {count: {type: integer}}}'
  const version = `{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: ${spec}}}}}`
  const definition = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: things.a.test}
spec: {group: a.test, scope: Cluster, names: {kind: Thing, plural: things}, versions: [${version}]}`
  run(`echo '${definition}' | kubectl create -f -; sleep 2`)
  const thing = (fields: string) =>
    `echo '{"apiVersion":"a.test/v1","kind":"Thing","metadata":{"name":"t"},"spec":{${fields}}}'`
  expect(run(`${thing('"x":1e999')} | kubectl create --raw /apis/a.test/v1/things -f -`).err).toContain('number 1e999')
  run(`${thing(`"count":${LARGEST},"free":[-${LARGE}]`)} | kubectl apply --server-side -f -`)
  const patch = `[{"op":"test","path":"/spec/count","value":${LARGEST}},{"op":"replace","path":"/spec/count","value":${LARGE}}]`
  expect(run(`kubectl patch thing t --type=json -p '${patch}' -o jsonpath={.spec}`).out).toBe(
    `{"count":${LARGE},"free":[-${LARGE}]}`,
  )
})

test('protobuf keeps every digit', () => {
  const object = { apiVersion: 'apps/v1', kind: 'ControllerRevision', revision: storedInteger(-BigInt(LARGE)) }
  expect(readProtobuf(writeProtobuf(object)!)).toMatchObject({ value: object })
})

test('timestamps and the agenda stay in range', () => {
  expect(timestamp(1e30)).toBe('9999-12-31T23:59:59Z')
  const agenda = [Number.POSITIVE_INFINITY, 0.5, -7].reduce(
    (all, time) => schedule(all, time, 'a'),
    emptyAgenda<string>(),
  )
  expect(upcoming(agenda).map(([time]) => time)).toEqual([0, 1, END_OF_TIME])
})
