/** An unknown excuses a finding only if it could make that finding false. */
import { expect, test } from 'vitest'
import { check } from '../../../index.ts'
import { broken, chart, kustomization } from '../../load/deployed/fixtures.ts'
import { configMap, deployment } from '../../load/discovery/fixtures.ts'

const run = (files, paths) => check({ files, paths }, { static: true })

const APPLY = 'kubectl apply -f k8s'
const WEB = deployment('web', 'example.com/web:1')
const MISTAKES = {
  key: WEB.replace('replicas:', 'replicaz:'),
  value: broken('web'),
  link: deployment(
    'web',
    'example.com/web:1',
    'env: [{name: A, valueFrom: {configMapKeyRef: {name: settings, key: b}}}]',
  ),
}

test.each([
  [`minikube status; ${APPLY}`, []],
  [`render k8s; ${APPLY}`, ['key', 'value', 'link']],
  [`render k8s/settings.yaml; ${APPLY}`, ['link']],
  ['cat k8s/*.yaml | render | kubectl apply -f -', ['key', 'value', 'link']],
  ['kubectl apply -f k8s/web.yaml; render < k8s/settings.yaml | kubectl apply -f -', ['link']],
  [`sed -i "s|image: .*|image: $IMAGE|" k8s/web.yaml; ${APPLY}`, []],
  [`sed -i s/image:.*/a/ k8s/web.yaml; ./generate; ${APPLY}`, ['key', 'value', 'link']],
  ['sed s/__REGION__/eu/g k8s/*.yaml | kubectl apply -f -', []],
  [`sed -i "s/replica.*/replicas: 1/" k8s/web.yaml; ${APPLY}`, ['key', 'value']],
  [`sed -i 6d k8s/web.yaml; ${APPLY}`, ['key', 'value', 'link']],
  [`${APPLY} -n "$NAMESPACE"`, []],
  [`if [ "$1" = up ]; then ${APPLY}; fi`, []],
  [`${APPLY} || true`, ['key', 'value']],
  [`${APPLY}; kubectl set image deploy/web main=a; kubectl label node one a=b`, []],
  [`${APPLY}; kubectl patch configmap settings -p "$PATCH"`, ['link']],
])('%s excuses %j', (script, excused) => {
  const files = { 'deploy.sh': script, 'k8s/settings.yaml': configMap('settings', '{a: __REGION__}') }
  const passes = (mistake) => run({ ...files, 'k8s/web.yaml': MISTAKES[mistake] }).exit === 0
  expect(Object.keys(MISTAKES).filter(passes)).toEqual(excused)
})

test('a new image for a kustomization excuses no other field', () => {
  const files = { 'k8s/web.yaml': MISTAKES.value, 'k8s/kustomization.yaml': kustomization('- web.yaml') }
  const exitAfter = (edit) => run({ ...files, 'a.sh': `cd k8s; kustomize edit set ${edit}; kubectl apply -k .` }).exit
  expect([exitAfter('image nginx=a'), exitAfter('replicas web=1')]).toEqual([1, 0])
})

test('a program that fills in a template does not excuse a misspelt key', () => {
  const exitOf = (text) =>
    run({ 'web-template.yaml': text, 'fill.py': 'open("web-template.yaml").read().format()' }).exit
  expect([exitOf(MISTAKES.key), exitOf(deployment('web', 'nginx:1.27', 'resources: {sizes}'))]).toEqual([1, 0])
})

test('a doubt on which no finding depends raises no question', () =>
  expect(run({ 'k8s/web.yaml': WEB, 'deploy.sh': `./generate; ${APPLY}` }).questions).toEqual([]))

const TAGGED = deployment('web', 'example.com/web:{{ .Values.image.tag }}')

test.each([
  ['{$HOST}', 'image', false],
  ['$HOSTS', 'image', false],
  ['{$HOST}', 'imgae', true],
])('with --set hosts=%s, a chart that reads %s.tag fails: %s', (hosts, key, fails) => {
  const template = `${TAGGED.replace('image.tag', `${key}.tag`)}{{ range .Values.hosts }}{{ end }}`
  const script = `helm install web ./web --set image.tag=$TAG --set hosts="${hosts}"`
  expect(run({ ...chart('web', template), 'deploy.sh': script }).exit === 1).toBe(fails)
})

const PARAMETERS = 'helm: {parameters: [{name: image.tag, value: v1}]}'

test.each([
  { 'web/.argocd-source-web.yaml': PARAMETERS },
  { 'deploy.sh': 'helm install web ./web --set image.tag=$TAG' },
  {
    'argocd/web.yaml': `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: web, namespace: argocd}
spec:
  project: default
  source: {repoURL: "https://example.com/ops", path: web, ${PARAMETERS}}
  destination: {name: in-cluster, namespace: default}`,
  },
])('a named chart fails only if it also does with the values of %j', (others) => {
  const exitOf = (template) => run({ '.git/HEAD': '', ...chart('web', template), ...others }, ['web']).exit
  expect(exitOf(TAGGED)).not.toBe(1)
  expect(exitOf(TAGGED.replace('image.tag', 'imgae.tag'))).toBe(1)
})
