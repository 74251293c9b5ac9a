/** The lint for a server on the loopback address. With `--static`, or for an unknown image, it reads the server's settings. */
import { manifests, simulating, testRule, withFlags } from '../../../../tests/helpers/rule-cases.ts'
import { annotated, configMap, container, labelled, mounting, pod, service } from '../fixtures.ts'

const GUNICORN = { args: ['gunicorn', '-b', '127.0.0.1:80'] }
const HOST = { name: 'HOST', value: '127.0.0.1' }
const REDIS = { image: 'redis:7.4', args: ['--port', '80', '--bind', '127.0.0.1'] }
const PROBE = { tcpSocket: { port: 80 } }
const TWO_PORTS = service(
  {},
  {
    ports: [
      { name: 'a', port: 80 },
      { name: 'b', port: 81 },
    ],
  },
)

const served = (main, spec) => manifests(pod(main, spec), service())
const withInit = (main, init) => served(main, { initContainers: [container({ name: 'setup', ...init })] })
const running = (input) => withFlags(simulating(input), '--timeout', '20s')

function withFile(text, main = {}, mountPath = '/etc/app') {
  const { main: mounts, podSpec } = mounting({ configMap: { name: 'settings' } }, { mountPath })
  return manifests(pod({ ...mounts, ...main }, podSpec), service(), configMap({ 'app.conf': text }))
}

const nginx = (listen, main) =>
  running(withFile(`server { ${listen}; }`, { image: 'nginx:1.27', ...main }, '/etc/nginx/conf.d'))

testRule('loopback-listener', [
  ['an option and a Service', served(GUNICORN), 'unconfirmed warning at 127.0.0.1'],
  ['an option and a probe', manifests(pod({ ...GUNICORN, readinessProbe: PROBE })), 'unconfirmed warning at 127.0.0.1'],
  ['a Service for another port', manifests(pod(GUNICORN), service({ targetPort: 81 }))],
  ['a Service for UDP', manifests(pod(GUNICORN), service({ protocol: 'UDP' }))],
  ['a variable and one port', served({ env: [HOST] }), 'unconfirmed warning at value'],
  ['a variable and two ports', manifests(pod({ env: [HOST] }), TWO_PORTS)],
  [
    'a variable, one port and a name that the Pod lacks',
    manifests(
      pod({ env: [HOST] }),
      service(
        {},
        {
          ports: [
            { name: 'a', port: 80 },
            { name: 'b', port: 81, targetPort: 'admin' },
          ],
        },
      ),
    ),
    'unconfirmed warning at value',
    'also unknown-port-name',
  ],
  ['a file', withFile('listen 127.0.0.1:80;\nlisten 8080;'), 'unconfirmed warning at app.conf'],
  ['a file that opens the port again', withFile('listen 127.0.0.1:80;\nlisten 80;')],
  [
    'a file that opens the port only in a comment',
    withFile('listen 127.0.0.1:80;\n# listen 80;'),
    'unconfirmed warning at app.conf',
  ],
  ['a second setting for all addresses', served({ env: [HOST, { name: 'BIND', value: '0.0.0.0' }] })],
  ['an init container', withInit(GUNICORN), 'unconfirmed warning at 127.0.0.1'],
  ['the option of an init container', withInit({}, GUNICORN)],
  ['a sidecar, which may be a proxy', withInit(GUNICORN, { restartPolicy: 'Always' })],
  [
    'an annotation that injects a proxy',
    manifests(annotated({ 'linkerd.io/inject': 'enabled' }, pod(GUNICORN)), service()),
  ],
  [
    'a label that injects a proxy',
    manifests(labelled({ app: 'web', 'sidecar.istio.io/inject': 'true' }, pod(GUNICORN)), service()),
  ],
  [
    'a simulated server beside another container',
    running(
      served(
        {},
        { containers: [container({ name: 'shell', image: 'busybox:1.37', args: ['sleep', '1d'] }), container(REDIS)] },
      ),
    ),
    'warning at 127.0.0.1',
  ],
  ['a simulated server on the IPv6 address', nginx('listen [::]:80'), 'unconfirmed warning at name'],
  [
    'a simulated server on a Unix socket',
    running(
      manifests(
        pod({
          image: 'postgres:17',
          args: ['-c', 'listen_addresses='],
          env: [{ name: 'POSTGRES_PASSWORD', value: 'x' }],
        }),
        service({ targetPort: 5432 }),
      ),
    ),
    'warning at args',
  ],
  ['a simulated server that ignores the variable', nginx('listen 80', { env: [HOST] })],
])
