import { describe, expect, test } from 'vitest'
import '../../../parts/index.ts'
import { readManifests } from '../../load/files/read-manifests.ts'
import { checkYaml } from '../fixtures.ts'
import { secretsOfCheck } from './check-secrets.ts'

const VALUE = 'k9Xw2mQ7zLp4'
const SECRET = `apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {password: ${VALUE}}\n`
const documents = (text: string) => readManifests(text, 'check.yaml').manifests
const secretsFor = (run: string, inputs = {}, known?) =>
  secretsOfCheck(documents(checkYaml(`steps: [{run: "${run}"}]`)), inputs, [], known)

test.each([
  ['a Secret among the manifests', 'date', { manifests: documents(SECRET) }, true, true],
  ['a Secret in the file of a step', 'date', { files: { 'db.yaml': SECRET } }, true, true],
  [
    'a file that becomes a Secret',
    'kubectl create secret generic a --from-env-file=db.env',
    { files: { 'db.env': `A=${VALUE}` } },
    true,
    true,
  ],
  [
    'a Secret from another file',
    'kubectl create secret generic a --from-file=other',
    { files: { 'db.env': `A=${VALUE}` } },
    false,
    true,
  ],
  ['an ordinary file', 'cat db.env', { files: { 'db.env': `A=${VALUE}` } }, false, false],
])('%s decides what is masked, and whether the link is sensitive', (_, run, inputs, isMasked, isSensitive) => {
  const { secrets, areIn } = secretsFor(run, inputs)
  expect([secrets.mask(VALUE) !== VALUE, areIn({})]).toEqual([isMasked, isSensitive])
})

test('a recording with a secret of the rest of the input is sensitive', () => {
  const { secrets } = secretsFor('date', { manifests: documents(SECRET) })
  expect(secretsFor('date', {}, secrets).areIn({ line: VALUE })).toBe(true)
})

test.each([
  ['kubectl set env deploy/web DB_PASSWORD=x MODE=fast', 'kubectl set env deploy/web DB_PASSWORD=*** MODE=fast'],
  ["kubectl set env deploy/web 'API_TOKEN=a b' A=1", "kubectl set env deploy/web 'API_TOKEN=***' A=1"],
  ["kubectl set env deploy/web API_TOKEN='a b'", 'kubectl set env deploy/web API_TOKEN=***'],
  ['kubectl create cm a --from-literal=password=hunter', 'kubectl create cm a --from-literal=password=***'],
  ['kubectl create secret generic a --from-literal=pin=12', 'kubectl create secret generic a --from-literal=pin=***'],
  ['helm upgrade a ./a --set db.password=x,replicas=2', 'helm upgrade a ./a --set db.password=***,replicas=2'],
  ['login --password x --user me', 'login --password *** --user me'],
])('the credential in the step `%s` is masked, and makes the link sensitive', (run, shown) => {
  const { secrets, areIn } = secretsFor(run)
  expect([secrets.mask(run), areIn({ run })]).toEqual([shown, true])
})

test.each([
  'kubectl set env deploy/web DB_PASSWORD=$OTHER USE_TOKEN=true',
  'kubectl set env deploy/web --from=secret/db DB_PASSWORD-',
  'kubectl create token builder',
  'kubectl create cm a --from-literal=pin=12',
  'kubectl create secret generic a --from-file=config=a.txt',
])('the step `%s` has no credential', (run) => {
  expect(secretsFor(run).secrets.mask(run)).toBe(run)
})

test('the credential of a step is masked in a shortened command, and in a copy', () => {
  const { secrets } = secretsFor(`kubectl set env deploy/web DB_PASSWORD=${VALUE}`)
  expect(secrets.mask(`DB_PASSWORD=${VALUE.slice(0, 5)}…`)).toBe('DB_PASSWORD=***…')
  expect(secrets.mask(`the value is ${VALUE}`)).toBe('the value is ***')
})

test.each(['DB_PASSWORD=abcd', 'DB_PASSWORD=x…', 'DB_PASSWORD=…'])('%s is not the credential abc of a step', (text) => {
  expect(secretsFor('kubectl set env deploy/web DB_PASSWORD=abc').secrets.mask(text)).toBe(text)
})

const secretsOfSteps = (...scripts) =>
  secretsOfCheck(documents(checkYaml(`steps: ${JSON.stringify(scripts.map((run) => ({ run })))}`)), {}, [], undefined)

const applying = (manifest) => `kubectl apply -f - <<EOF\n${manifest}\nEOF`
const secretWith = (data) => `apiVersion: v1\nkind: Secret\nmetadata:\n  name: db\n${data}`

describe.each([VALUE, 'otter'])('the value %s', (value) => {
  test.each([
    `kubectl patch secret db -p '{"stringData":{"dsn":"V"}}'`,
    `kubectl patch secret/db --patch="{\\"stringData\\":{\\"dsn\\":\\"V\\"}}"`,
    `kubectl pach secrets db -p '{"stringDat":{"dsn":"V"}}'`,
    `kubectl patch secret db -p '{"stringData":{"dsn":"V"}'`,
    `kubectl patch secret db -p '{"stringData":{"dsn":"V"}}`,
    `kubectl patch secret db --type=json -p '[{"op":"add","path":"/data/dsn","value":"V"}]'`,
    `kubectl patch secret db -p "{\\"data\\":{\\"dsn\\":\\"$(echo -n V | base64)\\"}}"`,
    `sh -c "kubectl patch secret db -p 'stringData: {dsn: V}'"`,
    `kubectl patch deploy web -p '{"env":[{"name":"DB_PASSWORD","value":"V"}]}'`,
    'A=V; B=$A; kubectl create secret generic db --from-literal=dsn=$B',
    'export A=V; kubectl create secret generic db --from-literal "dsn=$A"',
    "printf '%s' V | kubectl create secret generic db --from-file=dsn=/dev/stdin",
    'echo dsn=V > db.env && kubectl create secret generic db --from-env-file=db.env',
    applying(secretWith('stringData:\n  dsn: V')),
    applying(secretWith('stringData: {dsn: V')),
    "kubectl get secret db -o yaml | sed 's/dsn: .*/dsn: V/' | kubectl apply -f -",
    `kubectl get secret db -o json | jq '.stringData.dsn="V"' | kubectl apply -f -`,
    `A=V\n${applying(secretWith('data:\n  dsn: $(echo $A | base64)'))}`,
  ])('is all that is masked in the step `%s`', (template) => {
    const script = template.replace(/\bV\b/, value)
    const shown = template.replace(/\bV\b/, '***')
    const { secrets, areIn } = secretsOfSteps(script)
    expect([secrets.mask(script), secrets.mask(JSON.stringify(script)), areIn({})]).toEqual([
      shown,
      JSON.stringify(shown),
      true,
    ])
  })
})

test('a variable is followed from one step to another', () => {
  const { secrets } = secretsOfSteps(`A=${VALUE}`, 'kubectl create secret generic db --from-literal=dsn=$A')
  expect(secrets.mask(VALUE)).toBe('***')
})

test.each([
  `kubectl patch configmap settings -p '{"data":{"dsn":"${VALUE}"}}'`,
  `kubectl patch secret db -p '{"metadata":{"labels":{"a":"${VALUE}"}}}'`,
  `NS=${VALUE}; echo starting-now; kubectl -n $NS create secret generic db --from-file=a.txt`,
  `A=$A; kubectl create secret generic db --from-literal=dsn=$A`,
  `kubectl delete secret ${VALUE}`,
  `kubectl get secrets -o json | jq '.items[] | select(.metadata.name == "${VALUE}")'`,
  applying(`apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {dsn: ${VALUE}}`),
])('the step `%s` gives no value to a Secret', (script) => {
  expect(secretsOfSteps(script).secrets.mask(script)).toBe(script)
})

test('the file of a patch of a Secret is secret', () => {
  const files = { 'patch.yaml': `data: {dsn: ${btoa(VALUE)}}` }
  expect(secretsFor('kubectl patch secret db --patch-file patch.yaml', { files }).secrets.mask(VALUE)).toBe('***')
})
