import { expect, test } from 'vitest'
import { cluster } from '#engine/index.ts'
import { sceneOf } from './scene.ts'

function marked(it) {
  const scene = sceneOf(it.world(), [])
  return ['nodes', 'deployments', 'pods', 'services', 'routes', 'claims'].flatMap((list) =>
    scene[list]
      .filter(({ isUnhealthy }) => isUnhealthy)
      .map(({ key, name }) => `${list} ${(key ?? name).replace(/^default\/|-\w{8,10}-\w{5}$/g, '')}`),
  )
}

const WEB = 'kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80'
const INGRESS = `kubectl create ingress site --rule='/*=web:80'`
const LATE_CLASS = `echo '{"apiVersion":"storage.k8s.io/v1","kind":"StorageClass","metadata":{"name":"late"},"provisioner":"kubernetes.io/no-provisioner","volumeBindingMode":"WaitForFirstConsumer"}' | kubectl apply -f -`
const claim = (spec) =>
  `echo '{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data"},"spec":{${spec}"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}' | kubectl apply -f -`

test.each([
  [`${WEB}; ${INGRESS}`, []],
  [`${WEB}; kubectl scale deployment web --replicas=0`, []],
  ['kubectl create service externalname db --external-name=db.example.com', []],
  [`${LATE_CLASS}; ${claim('"storageClassName":"late",')}`, []],
  [claim(''), ['claims data']],
  [claim('"storageClassName":"missing",'), ['claims data']],
  [INGRESS, ['routes site']],
  [`${WEB}; ${INGRESS}; kubectl set selector service web app=wbe`, ['services web', 'routes site']],
  [WEB.replace('--port=80', '--port=80 --target-port=http'), ['services web']],
  [WEB.replace('nginx', 'ngnix'), ['deployments web', 'pods web', 'services web']],
  [`kubectl run big --image=nginx --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'`, ['pods big']],
  [`kubectl create quota none --hard=pods=0; ${WEB}`, ['deployments web', 'services web']],
  ['poweroff node-2', ['nodes node-2']],
])('%s marks %j', (line, expected) => {
  const it = cluster({ nodes: 2 })
  it.run(line)
  it.advance(70_000)
  expect(marked(it).filter((name) => !name.includes('kube-system/'))).toEqual(expected)
})

test('nothing is marked while a Deployment starts and rolls out', () => {
  const it = cluster({ nodes: 2 })
  for (const line of [`${WEB}; ${INGRESS}`, 'kubectl set image deployment/web nginx=nginx:1.27']) {
    it.run(line)
    for (let step = 0; step < 100; step++) {
      expect(marked(it)).toEqual([])
      it.advance(100)
    }
  }
})
