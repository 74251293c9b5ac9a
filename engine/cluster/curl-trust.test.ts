import { expect, test } from 'vitest'
import { cluster } from '../index.ts'

test('curl trusts the API server through a variable only if its file exists', () => {
  const { run } = cluster({ nodes: 1 })
  run('kubectl run web --image=nginx; sleep 20')
  const curlWith = (variable) =>
    run(`kubectl exec web -- env ${variable} curl -sS https://kubernetes.default.svc/healthz`)
  for (const name of ['CURL_CA_BUNDLE', 'SSL_CERT_FILE']) {
    expect(curlWith(`${name}=/var/run/secrets/kubernetes.io/serviceaccount/ca.crt`).out).toBe('ok')
    expect(curlWith(`${name}=/etc/ssl/certs/ca-certificates.crt`).err).toContain('curl: (60)')
  }
})

// As curl 7.88.1 does.
test('a missing file of --cacert is an error once curl has connected', () => {
  const { run } = cluster({ nodes: 1 })
  run('kubectl run web --image=nginx; sleep 20')
  const curl = (url) => run(`kubectl exec web -- curl -sS -w '%{http_code}' --cacert /missing ${url}`)
  expect(curl('https://kubernetes.default.svc/healthz')).toMatchObject({
    out: '000',
    err: expect.stringContaining('curl: (77) error setting certificate file: /missing'),
    code: 77,
  })
  expect(curl('https://localhost:8444').code).toBe(7)
})
