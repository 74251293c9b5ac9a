/** The ImagePolicyWebhook admission plugin, with kube-image-bouncer as its backend. */
import { expect, test } from 'vitest'
import { type Cluster, cluster } from '../../engine/index.ts'

const BACKEND = `apiVersion: v1
kind: Pod
metadata: { name: bouncer, labels: { app: bouncer } }
spec:
  containers:
  - name: bouncer
    image: kainlite/kube-image-bouncer
    args: [--cert=/tls/tls.crt, --key=/tls/tls.key]
    volumeMounts: [{ name: tls, mountPath: /tls }]
  volumes: [{ name: tls, secret: { secretName: tls } }]
`

const ADMISSION = `apiVersion: apiserver.config.k8s.io/v1
kind: AdmissionConfiguration
plugins:
- name: ImagePolicyWebhook
  configuration: { imagePolicy: { kubeConfigFile: /policy/kubeconfig.yaml, allowTTL: 100, defaultAllow: false } }
`

const KUBECONFIG = `clusters: [{ name: c, cluster: { server: "https://images.example:1323/image_policy", certificate-authority: tls.crt } }]
contexts: [{ name: c, context: { cluster: c } }]
current-context: c
`

const AUDIT = `apiVersion: audit.k8s.io/v1
kind: Policy
rules: [{ level: Metadata, verbs: [create], namespaces: [default], resources: [{ resources: [pods] }] }]
`

const files = {
  'backend.yaml': BACKEND,
  'admission.yaml': ADMISSION,
  'kubeconfig.yaml': KUBECONFIG,
  'audit.yaml': AUDIT,
}
const started = cluster({ nodes: 1, controlPlanes: 1, files })
for (const line of [
  'openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=images -addext subjectAltName=DNS:images.example -keyout tls.key -out tls.crt',
  'kubectl create secret tls tls --cert=tls.crt --key=tls.key',
  'kubectl apply -f backend.yaml',
  'kubectl expose pod bouncer --port=1323 --cluster-ip=10.96.0.40',
  'ssh control-plane "mkdir /opt/policy; echo 10.96.0.40 images.example other.example >> /etc/hosts"',
  'scp admission.yaml kubeconfig.yaml audit.yaml tls.crt control-plane:/opt/policy/',
  'ssh control-plane ln -s /policy/kubeconfig.yaml /opt/policy/linked.conf',
])
  expect(started.run(line).code, line).toBe(0)
started.advance('30s')

const FLAGS = [
  '--admission-control-config-file=/policy/admission.yaml',
  '--audit-policy-file=/policy/audit.yaml',
  '--audit-log-path=-',
]
const ENABLE = `s#=NodeRestriction#&,ImagePolicyWebhook\\n    - ${FLAGS.join('\\n    - ')}#`
const MOUNT = 's#^    volumeMounts:#&\\n    - {name: policy, mountPath: /policy/}#'
const VOLUME = 's#^  volumes:#&\\n  - {name: policy, hostPath: {path: /opt/policy}}#'

/** Enables the plugin after a sed script has edited its files. */
function enabled(script = '', manifestScript = `${ENABLE}; ${MOUNT}; ${VOLUME}`): Cluster {
  const it = started.fork()
  if (script) it.run(`ssh control-plane "sed -i '${script}' /opt/policy/*.yaml"`)
  it.run(`ssh control-plane "sed -i '${manifestScript}' /etc/kubernetes/manifests/kube-apiserver.yaml"`)
  it.advance('90s')
  return it
}

const errorFor = (it: Cluster, image: string, options = ''): string =>
  it.run(`kubectl run web --image=${image} --dry-run=server ${options}`).err

const apiServerLog = (it: Cluster): string =>
  it.run("ssh control-plane 'crictl logs $(crictl ps -a -q --name kube-apiserver | head -1) 2>&1'").out

const DENIED =
  'is forbidden: image policy webhook backend denied one or more images: Images using latest tag are not allowed'

test('the backend reviews new Pods, changed images, ephemeral containers and the Pods of controllers', () => {
  const it = enabled()
  expect(errorFor(it, 'nginx')).toBe(`Error from server (Forbidden): pods "web" ${DENIED}\n`)
  expect(it.run('kubectl run web --image=nginx:1.27').err).toBe('')
  expect(it.run('kubectl set image pod/web web=nginx:latest').err).toContain(DENIED)
  expect(it.run('kubectl debug web --image=busybox').err).toContain(DENIED)
  it.run('kubectl create deployment shop --image=httpd')
  it.advance('5s')
  expect(it.run('kubectl describe replicaset').out).toContain(DENIED)
  expect(it.run('kubectl get pod -n kube-system kube-apiserver-control-plane').out).toContain('Running')
  expect(apiServerLog(it)).not.toContain('does not model')
})

test('the backend reviews the images of init containers', () => {
  const it = enabled()
  const errorWithInit = (image: string): string => {
    const overrides = JSON.stringify({ spec: { initContainers: [{ name: 'setup', image }] } })
    return errorFor(it, 'nginx:1.27', `--overrides='${overrides}'`)
  }
  expect(errorWithInit('busybox')).toContain(DENIED)
  expect(errorWithInit('busybox:1.37')).toBe('')
})

test('a file can be a symbolic link', () => {
  expect(errorFor(enabled('s/kubeconfig.yaml/linked.conf/'), 'nginx')).toContain(DENIED)
})

test('an answer is cached for its TTL, by images and image-policy annotations', () => {
  const it = enabled()
  errorFor(it, 'nginx')
  errorFor(it, 'nginx:1.27')
  it.run('kubectl delete pod bouncer')
  it.advance('5s')
  expect(errorFor(it, 'nginx')).toContain(DENIED)
  it.advance('30s')
  expect(errorFor(it, 'nginx')).toContain(
    'Post "https://images.example:1323/image_policy?timeout=30s": dial tcp 10.96.0.40:1323: connect: connection refused',
  )
  expect(errorFor(it, 'nginx:1.27', '--annotations=team=shop')).toBe('')
  expect(errorFor(it, 'nginx:1.27', '--annotations=shop.image-policy.k8s.io/ticket=1')).toContain('refused')
  it.advance('70s')
  expect(errorFor(it, 'nginx:1.27')).toContain('refused')
})

test('defaultAllow admits a Pod only if the backend fails, and marks the audit event but not the Pod', () => {
  const it = enabled('s/Allow: false/Allow: true/')
  expect(errorFor(it, 'httpd')).toContain(DENIED)
  it.run('kubectl delete pod bouncer')
  expect(it.run('kubectl run web --image=nginx -o jsonpath={.metadata.annotations}')).toMatchObject({
    code: 0,
    out: '',
  })
  expect(apiServerLog(it)).toContain('"imagepolicywebhook.image-policy.k8s.io/failed-open":"true"')
})

test('a server error is tried five times', () => {
  const it = enabled()
  expect(it.run('kubectl set image pod/bouncer bouncer=INVALID').err).toContain(
    'an error on the server ("unknown") has prevented the request',
  )
  expect(it.run('kubectl logs bouncer | grep -c status=500').out).toBe('5\n')
})

test.each([
  ['s/images.example/bouncer.default.svc/', /dial tcp: lookup bouncer.default.svc on [\d.]+:53: no such host/],
  ['s/images.example/other.example/', /x509: certificate is valid for images.example, not other.example/],
  ['s/images.example/10.96.0.40/', /doesn't contain any IP SANs/],
  ['s#tls.crt#/etc/kubernetes/pki/ca.crt#', /x509: certificate signed by unknown authority/],
  ['s/image_policy/other/', /is forbidden: the server could not find the requested resource/],
  ['s/1323/1324/', /is forbidden: Post "https:..images.example:1324/],
])('with %s, every Pod is rejected', (script, error) => {
  expect(errorFor(enabled(script), 'nginx:1.27')).toMatch(error)
})

test('the API server exits if the file is not mounted', () => {
  const it = enabled('', 's#=NodeRestriction#&\\n    - --admission-control-config-file=/opt/policy/admission.yaml#')
  expect(apiServerLog(it)).toContain('unable to read admission control configuration from')
  expect(it.run('kubectl get nodes').code).toBe(1)
})

test('removing the plugin from the flag turns it off', () => {
  const it = enabled()
  it.run('ssh control-plane sed -i s/,ImagePolicyWebhook// /etc/kubernetes/manifests/kube-apiserver.yaml')
  it.advance('90s')
  expect(errorFor(it, 'nginx')).toBe('')
})

test("another plugin's configuration is reported as not modelled", () => {
  const it = enabled('s/^plugins:/&\\n- {name: PodSecurity, configuration: {}}/')
  expect(apiServerLog(it)).toContain('ignores them: PodSecurity in --admission-control-config-file')
})
