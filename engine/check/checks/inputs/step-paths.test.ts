import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { pathsInSteps } from './step-paths.ts'

const named = (run: string, fields = {}) => pathsInSteps({ steps: [{ run, ...fields }] })

/** A path that may be missing is in brackets. */
const summary = (run: string, fields = {}) =>
  named(run, fields)
    .map(({ path, isRequired }) => (isRequired ? path : `[${path}]`))
    .join(' ')

test.each([
  ['kubectl apply -f a -fb -f=c --filename d,e --filename=f', 'a b c d e f'],
  ['k apply -k prod --filenames', 'prod'],
  ['kubectl kustomize', '.'],
  ['kubectl kustomize prod', 'prod'],
  ['kubectl logs -f web', ''],
  ['kubectl exec -f pod -- tail -f log', 'pod'],
  ['kubectl cp a web:b', '[a] [web:b]'],
  ['kubectl create cm a --from-file=key=a,b --cert c', 'a b c'],
  ['kubectl apply -f - -f /a -f add-ons/a -f https://example.com/a', ''],
  ['kubectl apply -f app/$name', '[app]'],
  ['kubectl apply -f $name', ''],
  ['cat ?[.]x*.yml', '[.]'],
  ['helm install web ./chart -f prod --set-file=key=cert', '[web] chart prod cert'],
  ['helm upgrade web web.tgz', '[web] web.tgz'],
  ['helm template ./chart', '[chart]'],
  ['helm uninstall web', ''],
  ['timeout 60 kubectl apply -f a', '[a]'],
  ['xargs helm lint a', '[a]'],
  ['./run.sh in=a', '[run.sh] [a]'],
  ['jq . < a', 'a'],
  ['echo a', ''],
  ['file=a', '[a]'],
  ['for f in a b; do date; done', '[a] [b]'],
  ['echo a.yaml', '[a.yaml]'],
  ['kubectl apply -f a || true', '[a]'],
  ['! kubectl apply -f a', '[a]'],
  ['true && kubectl apply -f a', 'a'],
  ['echo $(kubectl apply -f a)', '[a]'],
  ['if', ''],
  ['cd app; cat a', '[a] [app/a]'],
  ['cd /tmp; cat a', '[a]'],
  ['echo > a; kubectl apply -f .', '[.]'],
])('`%s` uses: %s', (script, paths) => {
  expect(summary(script)).toBe(paths)
})

test.each([
  'echo > a',
  'echo >> a/b',
  'echo > $name',
  'helm create a',
  'kubectl config view',
  'k cluster-info dump',
  'touch b',
])('`%s` may create a file that a later command reads', (command) => {
  expect(named(`${command}; kubectl apply -f a`).at(-1).isRequired).toBe(false)
})

test.each(['echo > b', 'helm list', 'kubectl get pods', 'k get pods', 'cat < a', 'x=1', 'sleep 1'])(
  '`%s` does not excuse a missing file',
  (command) => {
    expect(named(`${command}; kubectl apply -f a`).at(-1).isRequired).toBe(true)
  },
)

test('a step that may fail requires nothing', () => {
  expect(summary('kubectl apply -f a', { mayFail: true })).toBe('[a]')
})

test('only a chart that is deployed has a release', () => {
  expect(named('helm upgrade web --install ./chart -n=a -n=shop -f prod')[1].release).toEqual({
    name: 'web',
    namespace: 'shop',
    values: ['prod'],
  })
  expect(named('helm template web ./chart')[1].release).toBeUndefined()
})

test.each([
  ['helm lint charts/*', 'any'],
  ['kubectl apply -f app/*', 'manifests'],
])('the folder in `%s` is read as %s', (script, use) => {
  expect(named(script)).toMatchObject([{ use }])
})

test('the value of a flag is not the name of the release', () => {
  expect(named('helm install web -n shop --set a=b ./chart').at(-1).release.name).toBe('web')
})
