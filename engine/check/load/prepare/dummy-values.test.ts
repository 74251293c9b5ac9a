import { expect, test } from 'vitest'
import { mapping } from '../fixtures.ts'
import { dummyValueFor } from './dummy-values.ts'

/** The dummy value for the field at `path`, whose text has the placeholder `$MY_VAR`. */
function dummyValue(path, scalar, text = '$MY_VAR', fields = '') {
  const keys = path.split(' ')
  const field = { object: mapping(fields), path: keys, field: keys.at(-1), type: scalar && { scalar } }
  return dummyValueFor(field, 'MY_VAR', (replacement) => text.replace('$MY_VAR', replacement('MY_VAR')))
}

test.each([
  ['replicas', 'int32', 1],
  ['maxReplicas', 'int32', 10],
  ['runAsUser', 'int64', 1000],
  ['averageUtilization', 'int32', 80],
  ['progressDeadlineSeconds', 'int32', 600],
  ['periodSeconds', 'int32', 10],
  ['hostNetwork', 'boolean', false],
  ['data key', 'bytes', btoa('placeholder')],
  ['data .dockerconfigjson', 'bytes', btoa('{"auths":{}}')],
  ['hard requests.cpu', 'quantity', '1000'],
  ['hard pods', 'quantity', '1000'],
  ['hard limits.memory', 'quantity', '1Pi'],
  ['cpu', 'quantity', '100m'],
  ['memory', 'quantity', '256Mi'],
  ['nvidia.com/gpu', 'quantity', '1'],
  ['sizeLimit', 'quantity', '1Gi'],
  ['schedule', 'string', '0 0 * * *'],
  ['clusterIP', 'string', ''],
  ['mountPath', 'string', '/my-var'],
  ['items 0 path', 'string', 'my-var'],
  ['labels cpu', 'string', 'my-var'],
  ['spec type', 'string', 'my-var'],
  ['instances', undefined, 1],
  ['storage', undefined, '1Gi'],
  ['host', undefined, 'my-var'],
])('the field "%s" of type %s gets %j', (path, scalar, expected) => expect(dummyValue(path, scalar)).toBe(expected))

test.each([
  ['nodePort', 'int32', /^3[01]\d{3}$/],
  ['containerPort', 'int32', /^8\d{3}$/],
  ['port', undefined, /^8\d{3}$/],
  ['loadBalancerIP', 'string', /^192\.0\.2\.\d+$/],
])('%s gets a value in its range', (path, scalar, range) => expect(String(dummyValue(path, scalar))).toMatch(range))

test.each([
  ['maxSurge', 'int-or-string', '$MY_VAR%', '25%'],
  ['port', undefined, 'http-$MY_VAR', 'http-my-var'],
  ['path', 'string', '/api/$MY_VAR', '/api/my-var'],
  ['image', 'string', 'ghcr.io/shop/web:$MY_VAR', 'ghcr.io/shop/web:placeholder'],
  ['image', 'string', 'ghcr.io/$MY_VAR/web:1', 'registry.example/web:placeholder'],
  ['image', 'string', 'nginx@$MY_VAR', 'registry.example/nginx:placeholder'],
  ['image', 'string', '_:$MY_VAR', 'registry.example/x:placeholder'],
])('the text around a placeholder counts: %s (%s) %s', (path, scalar, text, expected) =>
  expect(dummyValue(path, scalar, text)).toBe(expected),
)

test.each([
  ['maxReplicas', 'int32', 'minReplicas: 20', 20],
  ['maxReplicas', 'int32', 'minReplicas: $MIN', 10],
  ['containers 0 limits cpu', 'quantity', 'containers: [{requests: {cpu: 2}}]', 2],
  ['requests cpu', 'quantity', 'limits: {cpu: null}', '100m'],
  ['spec type', 'string', 'kind: Service', 'LoadBalancer'],
  ['metadata name', 'string', 'kind: Service', 'my-var'],
])('the field "%s" (%s) fits an object with %s', (path, scalar, fields, expected) =>
  expect(dummyValue(path, scalar, '$MY_VAR', fields)).toBe(expected),
)
