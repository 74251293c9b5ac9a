import { expect, test } from 'vitest'
import { cluster } from '../../../index.ts'

const { run, settle } = cluster({ nodes: 1 })

const IMAGE = 'registry.k8s.io/e2e-test-images/agnhost:2.63.0'

/** Runs an agnhost Pod with these arguments and returns its logs. */
function printed(name: string, ...args: readonly string[]): string {
  expect(run(`kubectl run ${name} --image=${IMAGE} --restart=Never -- ${args.join(' ')}`).err).toBe('')
  settle()
  return run(`kubectl logs ${name}`).out
}

test('entrypoint-tester prints its arguments', () => {
  expect(printed('words', 'entrypoint-tester', 'one', 'two')).toBe('[/agnhost entrypoint-tester one two]\n')
})

test('mounttest prints the content, mode and owner of a file', () => {
  expect(printed('files', 'mounttest', '--new_file_0660=/tmp/new', '--file_mode=/tmp', '--file_perm=/tmp/new')).toBe(
    'content of file "/tmp/new": mount-tester new file\n\nmode of file "/tmp": dtrwxrwxrwx\nperms of file "/tmp/new": -rw-rw----\n',
  )
  expect(printed('owner', 'mounttest', '--file_owner=/tmp')).toBe('owner UID of "/tmp": 0\nowner GID of "/tmp": 0\n')
  expect(printed('nothing', 'mounttest', '--file_content=/nothing')).toBe(
    'error reading file content for "/nothing": open /nothing: no such file or directory\n',
  )
  expect(run("kubectl get pod nothing -o jsonpath='{.status.phase}'").out).toBe('Failed')
})

test('netexec /dial calls another server and returns the responses', () => {
  run(`kubectl run server --image=${IMAGE} -- netexec`)
  run(`kubectl run client --image=${IMAGE} -- netexec --http-port=80`)
  settle()
  const address = run("kubectl get pod server -o jsonpath='{.status.podIP}'").out
  const dial = (port: number) => `curl -s 'http://localhost/dial?host=${address}&port=${port}&request=hostname'`
  expect(run(`kubectl exec client -- ${dial(8080)}`)).toMatchObject({ err: '', out: '{"responses":["server"]}' })
  expect(run(`kubectl exec client -- ${dial(1)}`).out).toContain('connect: connection refused')
})

test('logs-generator writes the requested number of lines', () => {
  const lines = printed('lines', 'logs-generator', '-t', '5', '-d', '2s').trimEnd().split('\n')
  expect(lines).toHaveLength(5)
  expect(lines[4]).toMatch(/^I\d{4} \d\d:\d\d:\d\d\.\d{6} +1 logs_generator\.go:76\] 4 (GET|POST|PUT) \/api\/v1\//)
})

test('netexec is reachable over UDP and on the host network', () => {
  run(`kubectl run apart --image=${IMAGE} -- netexec`)
  const overrides = JSON.stringify({ spec: { hostNetwork: true } })
  run(`kubectl run host --image=${IMAGE} --overrides='${overrides}' -- netexec --http-port=8090 --udp-port=8091`)
  settle()
  const [apart, host] = ['apart', 'host'].map(
    (name) => run(`kubectl get pod ${name} -o jsonpath='{.status.podIP}'`).out,
  )
  const sending = (from: string, to: string, port: number) =>
    run(`kubectl exec ${from} -- sh -c 'echo hostname | nc -u -w 1 ${to} ${port}'`).out
  expect(sending('host', apart!, 8081)).toBe('apart')
  expect(sending('apart', host!, 8091)).toBe('node-1')
  expect(run(`kubectl exec apart -- curl -s http://${host}:8090/hostname`).out).toBe('node-1')
  expect(run(`kubectl exec host -- curl -s http://${apart}:8080/hostname`).out).toBe('apart')
})

test('issuer discovery validates the signature and audience of a token', () => {
  const judging = (name: string, audience: string) => `apiVersion: v1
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
  const verdict = (name: string, audience: string) => {
    expect(run(`kubectl apply -f - <<'EOF'\n${judging(name, audience)}EOF`).err).toBe('')
    settle()
    return run(`kubectl logs ${name}`).out
  }
  expect(verdict('right', 'strangers')).toContain('OK: Got valid claims from token!')
  expect(verdict('wrong', 'friends')).toContain('expected audience "friends" got ["strangers"]')
})

test('the gRPC liveness probe passes until /make-not-serving is called', () => {
  const probe = '{ grpc: { port: 5000 }, periodSeconds: 5, failureThreshold: 1 }'
  const container = `{ name: main, image: '${IMAGE}', args: [grpc-health-checking], livenessProbe: ${probe} }`
  const pod = `{ apiVersion: v1, kind: Pod, metadata: { name: speaker }, spec: { containers: [${container}] } }`
  expect(run(`echo "${pod}" | kubectl apply -f -`).err).toBe('')
  settle()
  const restarts = () => run("kubectl get pod speaker -o jsonpath='{.status.containerStatuses[0].restartCount}'").out
  expect(restarts()).toBe('0')
  run('kubectl exec speaker -- curl -s localhost:8080/make-not-serving')
  settle()
  expect(restarts()).toBe('1')
})
