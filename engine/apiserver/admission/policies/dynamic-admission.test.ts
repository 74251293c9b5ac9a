import { expect, test } from 'vitest'
import { cluster } from '../../../index.ts'

const HOOK = {
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind: 'ValidatingWebhookConfiguration',
  metadata: { name: 'outside' },
  webhooks: [
    {
      name: 'outside.example.com',
      clientConfig: { url: 'https://outside.example.com/check' },
      rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps'] }],
      sideEffects: 'None',
      admissionReviewVersions: ['v1'],
    },
  ],
}

test('a webhook outside the cluster fails with an explanation', () => {
  const { run } = cluster({ nodes: 1 })
  run(`echo '${JSON.stringify(HOOK)}' | kubectl apply -f -`)
  expect(run('kubectl create configmap a').err).toContain('kubefold calls only in-cluster webhooks')
  run('kubectl delete validatingwebhookconfiguration outside')
  expect(run('kubectl create configmap a').out).toBe('configmap/a created\n')
})

test('a webhook at a cluster IP is called, including for requests from controllers', () => {
  const { run, advance } = cluster({ nodes: 1 })
  run(
    'kubectl create deployment guard --image=registry.k8s.io/e2e-test-images/agnhost:2.63.0 -- /agnhost webhook --port=443',
  )
  run('kubectl expose deployment guard --port=443')
  advance(20_000)
  const address = run("kubectl get service guard -o jsonpath='{.spec.clusterIP}'").out
  const caBundle = run("kubectl get cm kube-root-ca.crt -o jsonpath='{.data.ca\\.crt}' | base64 -w0").out
  const [webhook] = HOOK.webhooks
  const rules = [{ ...webhook!.rules[0], resources: ['pods'] }]
  const at = (port: number) => {
    const clientConfig = { url: `https://${address}:${port}/pods`, caBundle }
    return `echo '${JSON.stringify({ ...HOOK, webhooks: [{ ...webhook, clientConfig, rules }] })}' | kubectl apply -f -`
  }
  run(at(443))
  expect(run('kubectl run one --image=nginx').out).toBe('pod/one created\n')
  const refused = 'denied the request: the pod contains unwanted label'
  expect(run('kubectl run two --image=nginx --labels=webhook-e2e-test=webhook-disallow').err).toContain(refused)
  run('kubectl create deployment late --image=nginx')
  advance(10_000)
  expect(run('kubectl get deployment late').out).toContain('1/1')
  run(at(444))
  const silent = run('kubectl run three --image=nginx').err
  expect(silent).toContain(`Post "https://${address}:444/pods?timeout=10s": `)
})
