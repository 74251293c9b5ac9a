import { expect, test } from 'vitest'
import { cluster } from '../../../index.ts'

const { run: runWorker, settle } = cluster({ nodes: 1 })

const IMAGE = 'registry.k8s.io/e2e-test-images/agnhost:2.63.0'

/** Runs an agnhost Pod with these arguments and returns its logs. */
function runAndGetLogs(name: string, ...args: readonly string[]): string {
  expect(runWorker(`kubectl run ${name} --image=${IMAGE} --restart=Never -- ${args.join(' ')}`).err).toBe('')
  settle()
  return runWorker(`kubectl logs ${name}`).out
}

test('entrypoint-tester prints its arguments', () => {
  expect(runAndGetLogs('words', 'entrypoint-tester', 'one', 'two')).toBe('[/agnhost entrypoint-tester one two]\n')
})

test('mounttest prints the content, mode and owner of a file', () => {
  expect(
    runAndGetLogs('files', 'mounttest', '--new_file_0660=/tmp/new', '--file_mode=/tmp', '--file_perm=/tmp/new'),
  ).toBe(
    'content of file "/tmp/new": mount-tester new file\n\nmode of file "/tmp": dtrwxrwxrwx\nperms of file "/tmp/new": -rw-rw----\n',
  )
  expect(runAndGetLogs('owner', 'mounttest', '--file_owner=/tmp')).toBe(
    'owner UID of "/tmp": 0\nowner GID of "/tmp": 0\n',
  )
  expect(runAndGetLogs('nothing', 'mounttest', '--file_content=/nothing')).toBe(
    'error reading file content for "/nothing": open /nothing: no such file or directory\n',
  )
  expect(runWorker("kubectl get pod nothing -o jsonpath='{.status.phase}'").out).toBe('Failed')
})

test('netexec /dial calls another server and returns the responses', () => {
  runWorker(`kubectl run server --image=${IMAGE} -- netexec`)
  runWorker(`kubectl run client --image=${IMAGE} -- netexec --http-port=80`)
  settle()
  const address = runWorker("kubectl get pod server -o jsonpath='{.status.podIP}'").out
  const dial = (port: number) => `curl -s 'http://localhost/dial?host=${address}&port=${port}&request=hostname'`
  expect(runWorker(`kubectl exec client -- ${dial(8080)}`)).toMatchObject({ err: '', out: '{"responses":["server"]}' })
  expect(runWorker(`kubectl exec client -- ${dial(1)}`).out).toContain('connect: connection refused')
})

test('logs-generator writes the requested number of lines', () => {
  const lines = runAndGetLogs('lines', 'logs-generator', '-t', '5', '-d', '2s').trimEnd().split('\n')
  expect(lines).toHaveLength(5)
  expect(lines[4]).toMatch(/^I\d{4} \d\d:\d\d:\d\d\.\d{6} +1 logs_generator\.go:76\] 4 (GET|POST|PUT) \/api\/v1\//)
})

test('netexec is reachable over UDP and on the host network', () => {
  runWorker(`kubectl run apart --image=${IMAGE} -- netexec`)
  const overrides = JSON.stringify({ spec: { hostNetwork: true } })
  runWorker(`kubectl run host --image=${IMAGE} --overrides='${overrides}' -- netexec --http-port=8090 --udp-port=8091`)
  settle()
  const [apart, host] = ['apart', 'host'].map(
    (name) => runWorker(`kubectl get pod ${name} -o jsonpath='{.status.podIP}'`).out,
  )
  const sendDatagram = (from: string, to: string, port: number) =>
    runWorker(`kubectl exec ${from} -- sh -c 'echo hostname | nc -u -w 1 ${to} ${port}'`).out
  expect(sendDatagram('host', apart!, 8081)).toBe('apart')
  expect(sendDatagram('apart', host!, 8091)).toBe('node-1')
  expect(runWorker(`kubectl exec apart -- curl -s http://${host}:8090/hostname`).out).toBe('node-1')
  expect(runWorker(`kubectl exec host -- curl -s http://${apart}:8080/hostname`).out).toBe('apart')
})

test('issuer discovery validates the signature and audience of a token', () => {
  const podManifest = (name: string, audience: string) => `apiVersion: v1
kind: Pod
metadata: { name: ${name} }
spec:
  restartPolicy: Never
  containers:
    - name: main
      image: ${IMAGE}
      args: [test-service-account-issuer-discovery, --token-path, /tokens/mine, --audience, ${audience}]
      volumeMounts: [{ name: tokens, mountPath: /tokens }]
  volumes:
    - name: tokens
      projected: { sources: [{ serviceAccountToken: { path: mine, audience: strangers } }] }
`
  const validateToken = (name: string, audience: string) => {
    expect(runWorker(`kubectl apply -f - <<'EOF'\n${podManifest(name, audience)}EOF`).err).toBe('')
    settle()
    return runWorker(`kubectl logs ${name}`).out
  }
  expect(validateToken('right', 'strangers')).toContain('OK: Got valid claims from token!')
  expect(validateToken('wrong', 'friends')).toContain('expected audience "friends" got ["strangers"]')
})

test('the gRPC liveness probe passes until /make-not-serving is called', () => {
  const probe = '{ grpc: { port: 5000 }, periodSeconds: 5, failureThreshold: 1 }'
  const container = `{ name: main, image: '${IMAGE}', args: [grpc-health-checking], livenessProbe: ${probe} }`
  const pod = `{ apiVersion: v1, kind: Pod, metadata: { name: speaker }, spec: { containers: [${container}] } }`
  expect(runWorker(`echo "${pod}" | kubectl apply -f -`).err).toBe('')
  settle()
  const restarts = () =>
    runWorker("kubectl get pod speaker -o jsonpath='{.status.containerStatuses[0].restartCount}'").out
  expect(restarts()).toBe('0')
  runWorker('kubectl exec speaker -- curl -s localhost:8080/make-not-serving')
  settle()
  expect(restarts()).toBe('1')
})
