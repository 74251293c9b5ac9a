import { manifests, testRule } from '../../../../tests/helpers/rule-cases.ts'

const podWith = (...names) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web' },
  spec: {
    containers: [{ name: 'web', image: 'example.com/web:1', envFrom: names.map((name) => ({ secretRef: { name } })) }],
  },
})
const using = (rare, usual) => manifests(podWith(rare, usual, usual))
const TYPO = 'warning not-in-input at name'

const scaling = (target, name) =>
  manifests(
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name },
      spec: {
        selector: { matchLabels: { app: 'web' } },
        template: { metadata: { labels: { app: 'web' } }, spec: podWith().spec },
      },
    },
    {
      apiVersion: 'autoscaling/v1',
      kind: 'HorizontalPodAutoscaler',
      metadata: { name: 'web' },
      spec: { maxReplicas: 2, scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: target } },
    },
  )

testRule('missing-object', [
  ['a letter too few', using('ca-queues', 'cda-queues'), TYPO],
  ['swapped letters', using('shop-qeuues', 'shop-queues'), TYPO],
  ['a plural', using('shop-secret', 'shop-secrets'), TYPO],
  ['two names that are used equally often', manifests(podWith('database-login', 'databse-login')), TYPO],
  ['digits', using('shop-queue1', 'shop-queue2')],
  ['a further digit', using('shop-queues2', 'shop-queues')],
  ['stages', using('shop-prd', 'shop-prod')],
  ['short words', using('shop-sns', 'shop-sqs')],
  ['a word with a prefix', using('shop-mtls', 'shop-tls')],
  ['whole words', using('shop-reader', 'shop-writer')],
  ['members of a set', using('shop-replicaa', 'shop-replicab')],
  [
    'the same words in another order',
    scaling('shop-worker-mail', 'shop-mail-worker'),
    'error missing-scale-target at name',
  ],
  ['two directions', scaling('db-to-queue', 'queue-to-db'), 'unconfirmed warning missing-scale-target at name'],
])
