/** From the lines that a user types to the notes that follow them. */
import { expect, test } from 'vitest'
import { laptop, plain, worldAfter } from './fixtures.ts'
import { noteReader } from './notes.ts'

function expectNotes(initial, lines, texts) {
  const readNotes = noteReader(initial)
  let world = initial
  const printed = lines.map((line) => {
    world = worldAfter(world, [line])
    return readNotes(world, 'main')
  })
  expect(printed.join('').match(/^Note: .*/gm) ?? []).toEqual(texts.map((text) => expect.stringContaining(text)))
}

const BOX = 'kubectl run app --image=busybox -- sleep 1d'
const INGRESS = 'kubectl create ingress web --rule=shop.test/=web:80'
const balancer = (port) => `kubectl create service loadbalancer web --tcp=${port}`
const CLAIM = `echo '{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}' | kubectl apply -f -`
const METRICS_URL = 'https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml'

test.each([
  [
    ['popeye', 'popeye'],
    ['a program named "popeye"', 'a program named "popeye"'],
  ],
  [['kubectl get pods -A', 'kubectl get pods -A'], ['a control plane node']],
  [['kubeclt get pods', 'kubect', 'notexist', 'cat pod.yaml', 'cat /notexist', 'kubectl get pods'], []],
  [
    [balancer(8010), 'kubectl create namespace a', 'curl localhost:8010', 'curl localhost:8011'],
    ['a load balancer', 'the ports'],
  ],
  [['curl -s \\', 'localhost:30080'], ['the ports']],
  [['cat > notes <<EOF', 'kube-proxy', 'EOF'], []],
  [['IP=10.96.0.10', 'curl -s -m 1 $IP'], ['a terminal on a node']],
  [['curl -m 1 192.168.49.2:30080'], ['a machine with the address 192.168.49.2']],
  [['sudo mkdir -p /mnt/data'], ['a terminal on a node']],
  [
    ['cat /etc/kubernetes/pki/ca.crt', 'cat /proc/interrupts', 'cat /mnt/a'],
    ['control plane', 'system files', 'system files'],
  ],
  [['kubectl apply -f app.yaml'], ["your computer's files"]],
  [
    ['kubectl top nodes', 'kubectl get sc', 'docker ps'],
    ['metrics-server', 'default StorageClass', '"docker run"'],
  ],
  [['ssh node-1 kubectl get pods'], ['as on a new node. To give']],
  [
    [BOX, 'kubectl exec -it app -- sh', 'wget example.com', 'ntpd'],
    ['so Pods and nodes cannot', 'has "ntpd"'],
  ],
  [[BOX, 'kubectl exec app -- cat /proc/interrupts', 'kubectl exec app -- cat /data/a'], ['every file']],
  [[BOX, 'kubectl exec app -- bash', "kubectl exec app -- 'ls -l'", 'kubectl exec app -- -l'], []],
  [[BOX, 'kubectl create namespace dev', 'kubectl exec app -- wget web.dev'], []],
  [[BOX, 'kubectl port-forward app 8080:80 &', 'kubectl port-forward app 8080:81 &'], ['port 8080']],
  [[BOX, 'kubectl port-forward app 8080:80 --address 0.0.0.0 &'], ['--address']],
  [['minikube start', 'ssh node-1 mkdir /mnt/data'], []],
])('in a plain cluster, %j gets the notes %j', (lines, texts) => expectNotes(plain, lines, texts))

test.each([
  [
    ['minikube start', 'minikube ssh -- true', 'minikube kubectl -- get pod none'],
    ['not needed', 'one of several nodes'],
  ],
  [
    [`echo apply ${METRICS_URL}`, `echo kubectl delete -f ${METRICS_URL}`],
    ['its own copy', 'To get them back'],
  ],
  [
    ['echo helm install metrics-server', 'echo helm install ingress-nginx'],
    ['had metrics-server', 'had ingress-nginx'],
  ],
  [['echo helm status ingress-nginx', 'echo helm install web', 'kubectl get ingress'], []],
  [
    ['echo apply metallb', 'echo curl get.helm.sh'],
    ['load balancers', 'installation of tools'],
  ],
  [['kubectl get pods -n kube-system | grep ingress'], ['in the namespace ingress-nginx']],
  [['kubectl get pods -n kube-system | grep metrics-server'], []],
  [['kubectl get pvc', CLAIM, 'kubectl get pods'], []],
  [[CLAIM, 'kubectl get pvc'], ['until a Pod uses it']],
  [['curl localhost:8081', 'curl localhost'], ['No Service has port 8081']],
  [[INGRESS, balancer(80), 'curl localhost'], ['use its EXTERNAL-IP']],
  [[INGRESS, balancer(80), 'docker run -d -p 80:80 nginx', 'curl localhost'], []],
  [
    ['docker run -d --name web -p 8081:80 nginx', 'docker stop web', 'curl localhost:8081', 'docker ps'],
    ['docker start web'],
  ],
  [[INGRESS, 'curl shop.test', 'curl other.test'], ['host of an Ingress']],
  [[BOX, 'kubectl logs app | grep absent'], ['log less']],
  [
    ['kubectl run a --image=acme/a:1', 'kubectl run b --image=acme/a:1', 'kubectl run c --image=acme/a:2'],
    ['stand-in for acme/a:1', 'also runs for acme/a:2.'],
  ],
])('on a laptop, %j gets the notes %j', (lines, texts) => expectNotes(laptop, lines, texts))
