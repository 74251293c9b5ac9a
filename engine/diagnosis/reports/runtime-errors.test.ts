import { expect, test } from 'vitest'
import { parseLoadFailure, parseProbeError, parseRuntimeExecFailure } from './runtime-errors.ts'

test.each([
  ['exec: \\"serve\\": executable file not found in $PATH', 'not-found', 'serve'],
  ['executable file `serve` not found in $PATH', 'not-found', 'serve'],
  ['open executable: Permission denied', 'not-executable', '/written'],
  ['the path `/app` is not a regular file', 'not-executable', '/app'],
])('the runtime says %j', (message, type, executable) => {
  expect(parseRuntimeExecFailure(message, '/written')).toMatchObject({ type, executable })
})

test('no command is blamed for another error, or if none is known', () => {
  expect(parseRuntimeExecFailure('error mounting "/data": permission denied', '/written')).toBeUndefined()
  expect(parseRuntimeExecFailure('open executable: Permission denied', undefined)).toBeUndefined()
})

test.each([
  ['exec /app: exec format error', 'format'],
  ['exec /start.sh: no such file or directory', 'interpreter'],
  ['open /etc/app.conf: no such file or directory', undefined],
])('%j is a failure to load the program: %s', (line, type) => {
  expect(parseLoadFailure(line)?.type).toBe(type)
})

test.each([
  ['network', 'dial tcp 10.0.0.5:80: connect: connection refused', 'refused'],
  ['network', 'dial tcp 10.0.0.5:80: i/o timeout (Client.Timeout exceeded)', 'unreachable'],
  ['network', 'context deadline exceeded (Client.Timeout exceeded)', 'timeout'],
  ['exec', 'command timed out after 1s', 'timeout'],
  ['exec', 'redis: command timed out', undefined],
  ['exec', 'dial tcp 10.0.0.5:80: connect: connection refused', undefined],
  ['grpc', 'service unhealthy (responded with "NOT_SERVING")', 'not-serving'],
])('a probe (%s) that fails with %j: %s', (mechanism, output, type) => {
  const message = `Readiness probe failed: ${output}`
  expect(parseProbeError(mechanism, message)?.type).toBe(type)
  expect(parseProbeError(mechanism, `(combined from similar events): ${message}`)?.type).toBe(type)
})
