/** --record stores the command line, on every command that has the flag. */
import { expect, test } from 'vitest'
import { cluster, clusterFrom } from '../index.ts'

const CAUSE = `-o jsonpath='{.metadata.annotations.kubernetes\\.io/change-cause}'`

function prepared() {
  const started = cluster({ nodes: 1 })
  for (const name of ['web', 'new'])
    started.run(`kubectl create deployment ${name} --image=nginx:1.27 --dry-run=client -o yaml > ${name}.yaml`)
  started.run('kubectl apply -f web.yaml')
  started.run(`export EDITOR="sed -i 's/replicas: 1/replicas: 2/'"`)
  started.advance('30s')
  return started
}

test.each([
  ['create --filename=new.yaml', 'deployment/new'],
  ['create --filename=new.yaml --edit=true', 'deployment/new'],
  ['apply --filename=new.yaml', 'deployment/new'],
  ['apply --filename=web.yaml --filename=new.yaml --timeout=30s', 'deployment/web'],
  ['apply --filename=new.yaml --server-side=true', 'deployment/new'],
  ['replace --filename=web.yaml', 'deployment/web'],
  ['edit deployment web', 'deployment/web'],
  ['expose deployment web --port=80', 'service/web'],
  ['run box --image=nginx:1.27', 'pod/box'],
  ['run box --image=nginx:1.27 --port=80 --expose=true', 'service/box'],
  ['autoscale deployment web --max=3', 'hpa/web'],
  ['scale deployment web --replicas=2', 'deployment/web'],
  ['label deployment web tier=front', 'deployment/web'],
  ['annotate deployment web owner=team', 'deployment/web'],
  ['patch deployment web --type=json --patch=[]', 'deployment/web'],
  ['set image deployment web nginx=nginx:1.28', 'deployment/web'],
])('kubectl %s --record annotates %s', (command, object) => {
  const { run } = prepared()
  run(`kubectl ${command} --record`)
  expect(run(`kubectl get ${object} ${CAUSE}`).out).toBe(`kubectl ${command} --record=true`)
})

test('edit-last-applied records the command in the last applied configuration', () => {
  const { run } = prepared()
  run('kubectl apply edit-last-applied deployment web --record')
  expect(run('kubectl apply view-last-applied deployment web').out).toContain('change-cause: kubectl apply edit-last')
})

test('a session before version 9 replays without the flag', () => {
  const world = prepared().world()
  const { run } = clusterFrom({ ...world, server: { ...world.server, upgradedAt: { 9: world.now + 600_000 } } })
  expect(run('kubectl create -f new.yaml --record 2>&1 || true').out).toContain('unknown flag: --record')
  run('kubectl scale deployment web --replicas=2 --record')
  expect(run(`kubectl get deployment web ${CAUSE}`).out).toBe('')
})
