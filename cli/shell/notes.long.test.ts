import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { noteReader } from '#shared/notes/notes.ts'
import { presetWorld } from '../../engine/cluster/presets/presets.ts'
import type { World } from '../../engine/cluster/world.ts'
import { playScript } from './play-script.ts'
import { TERMINAL } from './printed.ts'
import { readScript } from './script.ts'
import '../../engine/parts/index.ts'

const WORLD = presetWorld('one-node', 1)!

function notesOf(script: string, initial: World = WORLD, language?: 'zh-cn'): readonly string[] {
  const readNotes = noteReader(initial, language)
  const texts: string[] = []
  const collect = (world: World): void => void texts.push(readNotes(world, TERMINAL))
  playScript(initial, readScript(script), () => undefined, undefined, undefined, collect)
  return texts.join('').match(/^(?:Note: |说明：).*(?:\n {2}.*)*/gm) ?? []
}

const apply = (apiVersion: string, kind: string, fields: object): string =>
  `echo '${JSON.stringify({ apiVersion, kind, metadata: { name: 'demo' }, ...fields })}' | kubectl apply -f -`

const claim = (fields: object = {}): string =>
  apply('v1', 'PersistentVolumeClaim', {
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } }, ...fields },
  })

const running = (image: string, rest = ''): string => `kubectl run app --image=${image} ${rest}\n+30s`

const BOX = running('busybox', '-- sleep 1d')
const POLICY = apply('networking.k8s.io/v1', 'NetworkPolicy', { spec: { podSelector: {} } })
const INGRESS = 'kubectl create ingress web --class=generic --rule=/=web:80'
const AUTOSCALER = 'kubectl create deployment web --image=nginx; kubectl autoscale deployment web --max=2'
const NFS_CLASS = apply('storage.k8s.io/v1', 'StorageClass', { provisioner: 'example.com/nfs' })
const VOLUME = apply('v1', 'PersistentVolume', {
  spec: { accessModes: ['ReadWriteOnce'], capacity: { storage: '1Gi' }, hostPath: { path: '/data' } },
})
const CRD = apply('apiextensions.k8s.io/v1', 'CustomResourceDefinition', {
  metadata: { name: 'widgets.example.com' },
  spec: {
    group: 'example.com',
    scope: 'Namespaced',
    names: { plural: 'widgets', kind: 'Widget' },
    versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
  },
})
const WIDGET = apply('example.com/v1', 'Widget', {})

test.each([
  ['the image someone/app:v1', running('someone/app:v1')],
  ['real registries', running('nginx:1.91')],
  ['the program in docker.io/library/rabbitmq', running('rabbitmq')],
  ['the program in docker.io/luksa/kubia', running('luksa/kubia')],
  ['what is in this image', running('node', '-- node server.js')],
  ['the internet, so Pods', running('busybox', '-- wget example.com')],
  ['every program', running('golang', '-- go version')],
  ['nodes that share', running('app:v1', '--image-pull-policy=Never')],
  ['a node named minikube', running('nginx', `--overrides='{"spec":{"nodeName":"minikube"}}'`)],
  ['the internet, so no public DNS', 'kubectl create service externalname db --external-name=db.example.com'],
  ['its user', running('curlimages/curl', '-- sleep 1d')],
  ['its log', running('vish/stress')],
  ['its distribution', running('centos:7', '-- sleep 1d')],
  ['the variable PORT', running('gcr.io/google-samples/hello-app:1.0', '--env=PORT=50000')],
  ['the default StorageClass', claim()],
  ['preinstalled StorageClasses', claim({ storageClassName: 'standard' })],
  ['the provisioner example.com/nfs', `${NFS_CLASS}\n${claim({ storageClassName: 'demo' })}`],
  ['a load balancer', 'kubectl create service loadbalancer web --tcp=80'],
  ['a preinstalled Ingress controller', INGRESS],
  ['a preinstalled metrics-server', AUTOSCALER],
  ['a preinstalled metrics-server', 'kubectl top nodes'],
  ['NetworkPolicies', POLICY],
  ['an operator for widgets.example.com', `${CRD}\n+5s\n${WIDGET}`],
  ['preinstalled operators', WIDGET],
  ['the software', 'kubectl label namespace default istio-injection=enabled'],
  ['the internet, so Pods', `${BOX}\nkubectl exec app -- nslookup example.com`],
  ['the internet, so Pods', `${BOX}\nkubectl exec -it app -- sh\nwget example.com`],
  ['the internet. This terminal', 'curl -s https://example.com/app.yaml'],
  ['a terminal on a node', 'curl -m 1 10.96.0.10'],
  ['a terminal on a node', 'sudo mkdir -p /mnt/data'],
  ['the ports', 'echo 127.0.0.1 shop.com >> /etc/hosts\ncurl shop.com'],
  ['the ports', 'curl -s \\\n  localhost:30080'],
  ['the ports', 'curl localhost:30080'],
  ['a control plane node', 'cat /etc/kubernetes/pki/ca.crt'],
  ['a control plane node', 'kubectl get pods -n kube-system'],
  ['every file', `${BOX}\nkubectl exec app -- cat /proc/interrupts`],
  ['every program', `${BOX}\nkubectl exec app -- ntpd`],
  ['a program named "popeye"', 'popeye'],
  ['the error "address', `${BOX}\nkubectl port-forward app 8080:80 &\nkubectl port-forward app 8080:81 &`],
  ['a terminal on a node', 'IP=10.96.0.10\ncurl -s -m 1 $IP'],
  ['a terminal on a node', 'curl -m 1 $(kubectl get service kubernetes -o jsonpath={.spec.clusterIP})'],
  ['the node names of other', 'ssh node01'],
  ['--address', `${BOX}\nkubectl port-forward app 8080:80 --address 0.0.0.0 &`],
  ["access to your computer's files", 'kubectl apply -f app.yaml'],
  [
    'the contents of the hostPath /lib/modules',
    running('nginx', `--overrides='{"spec":{"volumes":[{"name":"host","hostPath":{"path":"/lib/modules"}}]}}'`),
  ],
  ['kubectl plugins', 'kubectl krew list'],
  ["a node's services", 'ssh node-1 systemctl stop firewalld'],
])('one note says that kubefold does not model %s', (subject, script) => {
  expect(notesOf(`${script}\n+30s`)).toEqual([expect.stringContaining(`kubefold does not model ${subject}`)])
})

test.each([
  ['a modelled image', running('nginx')],
  ['a claim with a volume', `${VOLUME}\n${claim()}`],
  ['a missing file in the home directory', 'cat pod.yaml'],
  ['a misspelled command', 'kubeclt get pods\nkubectl gte pods'],
  ['a misspelled StorageClass', `${NFS_CLASS}\n${claim({ storageClassName: 'dmeo' })}`],
  ['a shell that the image lacks', `${BOX}\nkubectl exec app -- bash`],
  ['a command line as one argument', `${BOX}\nkubectl exec app -- 'ls -l'`],
  ['a file that is meant to be missing', running('busybox', '-- ls /notexist')],
  ['a program that is meant to be missing', `${running('busybox', '-- notexist')}\nkubectl describe pod app`],
  ['a policy agent that is starting', `kubectl apply -f add-ons/kube-network-policies.yaml\n${POLICY}`],
  ['lost data', `${BOX}\nkubectl exec app -- cat /data/file`],
  ['a wrong path of a credential', `${BOX}\nkubectl exec app -- cat /var/run/secrets/ca.crt`],
  ['a closed port of a name in /etc/hosts', 'echo 172.18.0.3 shop.com >> /etc/hosts\ncurl https://shop.com'],
  ['a closed port of a nip.io name', 'curl web.172.18.0.3.nip.io'],
  ['a port that is not forwarded', 'curl localhost:8080'],
  ['a missing Service', `${BOX}\nkubectl create namespace dev\nkubectl exec app -- wget web.dev`],
  ['the text of a here-document', 'cat > notes <<EOF\ncurl example.com\nkube-proxy\nEOF'],
])('%s gets no note', (_title, script) => {
  expect(notesOf(script)).toEqual([])
})

test.each([
  ['a claim', claim()],
  ['an Ingress', INGRESS],
  ['an autoscaler', AUTOSCALER],
  ['a NetworkPolicy', POLICY],
])('the commands in the note about %s remove its cause', (_title, script) => {
  const [, ...commands] = notesOf(script)[0]!.split('\n')
  expect(notesOf([...commands, '+60s', script, '+30s'].join('\n'))).toEqual([])
})

test('the note about a cluster IP names a node, and follows each failure', () => {
  const note = expect.stringContaining('"ssh node-1"')
  expect(notesOf('curl -m 1 10.96.0.10\nping -c 1 10.244.0.2')).toEqual([note, note])
})

test("a container's missing program is not blamed on the workstation", () => {
  const notes = notesOf(`${running('busybox', '-- ntpd')}\nkubectl describe pod app`)
  expect(notes.at(-1)).toContain('Check that the real image or node has "ntpd"')
})

test("a load balancer's port on localhost gets a note", () => {
  const notes = notesOf('kubectl create service loadbalancer web --tcp=8010\ncurl localhost:8010')
  expect(notes.at(-1)).toContain('the ports that Docker Desktop')
})

const LAPTOP = presetWorld('laptop', 1)!

const WEB = 'kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80'
const SHOP = `${WEB}\nkubectl create ingress web --rule=shop.test/=web:80\n+15s`

test.each([
  ['stays Pending until a Pod uses it', `${claim()}\nkubectl get pvc`],
  ['one of these classes: hostpath, local-path, standard', claim({ storageClassName: 'gp2' })],
  ['"standard" has been deleted', `kubectl delete sc standard\n${claim({ storageClassName: 'standard' })}`],
  ['log less', 'kubectl logs -n ingress-nginx deploy/ingress-nginx-controller | grep "Common Name"'],
  ['a control plane node', 'kubectl get pods -n kube-system | grep etcd'],
  ['not the PersistentVolume demo', `kubectl cordon node-2 node-3\n${VOLUME}\n${claim()}`],
  ['kubectl cordon node-2 node-3', VOLUME],
  ['in the namespace ingress-nginx', 'kubectl get pods -n kube-system | grep ingress'],
  ['helm repo add kubefold', 'helm repo add bitnami https://charts.bitnami.com/bitnami'],
  ['also applied the examples', 'kubectl apply -f .'],
  ['installed classes (nginx)', 'kubectl create ingress web --class=traefik --rule=/=web:80'],
  ['Skip its installation', 'helm repo add ingress-nginx https://kubernetes.github.io/ingress-nginx'],
  ['docker start web', 'docker run -d --name web -p 8081:80 nginx\ndocker stop web\ncurl localhost:8081'],
  ['that you start with "docker run"', 'docker ps'],
  [
    'To get them back',
    'kubectl delete --wait=false -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml --dry-run=client',
  ],
  ['No Service has port 8081', 'curl localhost:8081'],
  ['use its EXTERNAL-IP', `${SHOP}\nkubectl create service loadbalancer other --tcp=80\n+5s\ncurl localhost`],
  ['use a node of this cluster', 'curl -m 1 192.168.49.2:30080'],
  ['leave out --context', 'kubectl cluster-info --context kind-kind'],
])('on a laptop, one note says: %s', (text, script) => {
  expect(notesOf(`${script}\n+30s`, LAPTOP)).toEqual([expect.stringContaining(text)])
})

test.each([
  ['a load balancer', `${WEB} --type=LoadBalancer\n+15s\ncurl localhost`],
  [
    'a local container on the port of two Services',
    `docker run -d -p 80:80 nginx\n${SHOP}\nkubectl create service loadbalancer other --tcp=80\n+5s\ncurl localhost`,
  ],
  ['an autoscaler', `${AUTOSCALER}\nkubectl top nodes`],
  ['a search that finds a line of a log', `${running('nginx')}\nkubectl logs app | grep nginx`],
  ['a search for an add-on', 'kubectl get pods -n kube-system | grep metrics-server'],
  ['a restart of the add-ons', 'kubectl delete pods -A --all'],
])('on a laptop, %s gets no note', (_title, script) => {
  expect(notesOf(`${script}\n+30s`, LAPTOP)).toEqual([])
})

test("on a laptop, the command in the note about an Ingress's host removes its cause", () => {
  const [, command] = notesOf(`${SHOP}\ncurl shop.test`, LAPTOP)[0]!.split('\n')
  expect(notesOf(`${SHOP}\n${command}\ncurl shop.test`, LAPTOP)).toEqual([])
})

test("a script's notes go to standard error", () => {
  const input = 'kubectl create service loadbalancer web --tcp=80\n'
  expect(spawnSync(process.execPath, ['cli/bin/kubefold.js', 'shell'], { input, encoding: 'utf8' })).toMatchObject({
    stdout: `$ ${input}service/web created\n`,
    stderr: expect.stringContaining('Note: kubefold does not model a load balancer'),
  })
})

test('on a laptop, another tag of a stand-in gets a short note, and another replica gets none', () => {
  const script = [
    'kubectl create deployment web --image=acme/web:v1',
    'kubectl scale deployment web --replicas=2',
    'kubectl set image deployment web web=acme/web:v2',
    'kubectl rollout undo deployment web',
  ]
  expect(notesOf(`${script.join('\n+20s\n')}\n+20s`, LAPTOP)).toEqual([
    expect.stringContaining('runs a stand-in for acme/web:v1'),
    expect.stringMatching(/also runs for acme\/web:v2\. .*"does-not-exist"/),
  ])
})

test('on a laptop, minikube gets one note', () => {
  const script = 'minikube start\nminikube kubectl -- get nodes\necho $(minikube ip)\nminikube kubectl -- get pod none'
  expect(notesOf(script, LAPTOP)).toEqual([expect.stringContaining('minikube is not needed here')])
})

test("a tutorial's first notes have Chinese texts", () => {
  const script = [
    'minikube start',
    'minikube ssh -- true',
    'false && curl -LO get.helm.sh/helm.tar.gz > helm; true',
    'helm repo add ingress-nginx https://kubernetes.github.io/ingress-nginx',
    'kubectl get pods -n kube-system | grep ingress',
    ...['acme/a:1', 'acme/a:2', 'acme/a:does-not-exist'].map(
      (image, at) => `kubectl run p${at} --image=${image}\n+20s`,
    ),
    'kubectl logs p0 | grep absent',
    `${claim()}\nkubectl get pvc`,
    'kubectl delete sc standard',
    'curl localhost:8081',
    `${SHOP}\ncurl shop.test`,
  ]
  const notes = notesOf(script.join('\n'), LAPTOP, 'zh-cn')
  expect(notes.filter((note) => !/^说明：.*\p{sc=Han}/u.test(note))).toEqual([])
  expect(notes).toHaveLength(13)
  expect(notes.at(-1)).toContain('\n  echo "127.0.0.1 shop.test"')
})

test('a node without a kubeconfig gets the command that copies one', () => {
  expect(notesOf('ssh node-1 kubectl get pods').join()).toContain('scp -r ~/.kube NODE:')
})

test('an editor in a script fails, and does not swallow the next line', () => {
  expect(playScript(WORLD, readScript('ssh node-1\nvi a\nexit $?'), () => undefined).code).toBe(125)
})

test('a folder in a path is not taken for a public host', () => {
  expect(notesOf('curl localhost:1 -H "X: /var/run/secrets/kubernetes.io/token"')).toEqual([])
})
