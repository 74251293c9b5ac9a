/** A report shows the names and URLs that its errors are about, and no format shows a secret that resembles one. */
import { describe, expect, test } from 'vitest'
import { outputsOf } from '../../../tests/helpers/report-outputs.ts'

const secret = (name, data) => `apiVersion: v1\nkind: Secret\nmetadata: {name: ${name}}\nstringData: {${data}}\n---\n`

const pod = (fields) => `apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec:
  containers:
  - name: web
    image: registry.example/web:1
    ${fields}
`

describe('the name of a missing key', () => {
  const outputsFor = (key, value) =>
    outputsOf({
      'app/a.yaml':
        secret('broker', 'a: b') +
        secret('mail', `PASSWORD: ${JSON.stringify(value)}`) +
        pod(`args: [${key}]\n    env: [{name: A, valueFrom: {secretKeyRef: {name: broker, key: ${key}}}}]`),
    })

  test.each([
    ['username', 'username'],
    ['password', 'password'],
    ['db-password', 'db-password'],
    ['database-url', 'read the database-url first'],
  ])('%s is shown as a key, and masked as a value', async (key, value) => {
    const { text } = await outputsFor(key, value)
    expect(text).toContain(`has no key "${key}"`)
    expect(text).toContain(`key: ${key}}`)
    expect(text).toContain('args: [***]')
  })

  test.each([
    'sunshine',
    'x1hunter2y',
    'correct-horse-password',
    'postgres-admin-secret',
    'MasterPassword',
    'Broker-Mail',
  ])('the password %s in its place is masked', async (key) => {
    const { text, all } = await outputsFor(key, key)
    expect(text).toContain('has no key "***"')
    expect(all).not.toContain(key)
  })
})

test('a command is shown beside a URL, unless its object is a duplicate, which is not validated', async () => {
  const hook = 'lifecycle: {preStop: {exec: {command: ["sleep 8"]}}}'
  const web = pod(`env: [{name: DB_URL, value: "postgres://db:5432/x"}]\n    ${hook}`)
  expect((await outputsOf({ 'app/a.yaml': web }, undefined, { lints: {} })).text).toContain(hook)
  const duplicate = web.replace('spec:', 'logins: hunter\nspec:')
  const { text, all } = await outputsOf({ 'app/a.yaml': `${web}---\n${duplicate}` })
  expect(text).toContain('[duplicate-object]')
  expect(all).not.toContain('hunter')
})

describe('the URL in an invalid Check', () => {
  const check = (url, more = '') => `apiVersion: kubefold/v1
kind: Check
metadata: {name: c}
spec:
  manifests: [../web.yaml]
  steps: [{run: 'login hunter'}]
  traffic: [{name: a, url: '${url}', rate: 50/s}, {name: b, url: 'http://web/hunter', rate: 1/s}]
  expect: [{always: "failedRequests('a') == 0${more}"}]
`
  const service =
    'apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec: {selector: {app: web}, ports: [{port: 80}]}'
  const manifests = `${secret('db', 'password: sunshine')}${pod('ports: [{containerPort: 80}]')}---\n${service}`
  const outputsFor = (text, isStatic = false) =>
    outputsOf({ 'web.yaml': manifests, 'app/check.yaml': text }, undefined, { isStatic })

  test.each([
    ['http://wbe/v2/orders', "url: 'http://wbe/***', rate: 50/s"],
    ['http://web:81/', "url: 'http://web:81/'"],
    ['http://wbe/login/admin/hunter?sig=hunter', "url: 'http://wbe/***?***'"],
    ['http://wbe/a?mail=me@hunter', 'url: ***'],
    ['http://me:hunter@wbe/', 'url: ***'],
    ['http://hunter@wbe/', '***'],
  ])('%s', async (url, shown) => {
    const { text, all } = await outputsFor(check(url))
    expect(text).toContain(shown)
    expect(all).not.toContain('hunter')
  })

  test.each([
    ['/v2/order-items?sig=hunter', '/v2/order-items?***'],
    ['/a/sunshine.json', '/a/***'],
    ['/token/abc', '/token/***'],
  ])('the path %s is shown as %s if the error is about it', async (path, shown) => {
    const images = '  images: [{match: registry.example/web, paths: {/: {}}}]\n'
    const { text } = await outputsFor(check(`http://web${path}`).replace("web/hunter'", "web/'") + images)
    expect(text).toContain(`url: 'http://web${shown}'`)
  })

  test('a host that is the value of a Secret is masked', async () => {
    const { text, all } = await outputsFor(check('http://sunshine/'))
    expect(text).toContain('[invalid-check]')
    expect(all).not.toContain('sunshine')
  })

  test('a word from a Secret in its path is masked', async () => {
    expect((await outputsFor(check('http://wbe/a/sunshine.json'))).all).not.toContain('sunshine')
  })

  test.each([true, false])('is hidden if the Secrets of the Check were not read (static: %s)', async (isStatic) => {
    const { text, all } = await outputsFor(check('http://wbe/sunshine', " && secrets.al(s, 'sunshine')"), isStatic)
    expect(text).toContain('[invalid-check]')
    expect(all).not.toMatch(/hunter|sunshine/)
  })
})
