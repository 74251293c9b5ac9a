import { expect, test } from 'vitest'
import '../../parts/index.ts'
import { compileCondition } from '../expression.ts'
import { describeConditionMistake } from '../problems/invalid-condition.ts'

test.each([
  ["pods.all(p, p.status.phse == 'Running')", 'phase'],
  ["pods.all(p, p.phase == 'Running')", 'at p.status.phase.'],
  ["pods.all(p, p.spec.phase == 'Running')", 'at p.status.phase.'],
  ["pods.all(p, p.name != 'debug')", 'at p.metadata.name.'],
  ["pods.all(p, p.spec.image != 'nginx')", 'at p.spec.containers[].image.'],
  ['deployments.all(d, d.spec.containers.size() == 1)', 'at d.spec.template.spec.containers.'],
  ["pods.all(p, p.spec.containers.image != 'nginx')", 'Test its items with `.all(item'],
  ['pods.all(p, !has(p.spec.hostPid))', 'hostPID'],
  ['pod.size() > 0', 'pods'],
  ['svc.size() > 0', 'services'],
  ['pvcs.size() > 0', 'persistentvolumeclaims'],
  ['networkPolicy.size() > 0', 'networkpolicies'],
  ['widgets.size() > 0', 'Name a built-in kind in the plural'],
  ["pods.labeled('app=web').size() > 0", 'labelled'],
  ['pods.length > 0', 'pods.size() > 0'],
  ['len(pods) > 0', 'size(pods) > 0'],
  ['pods.count() > 0', 'pods.size() > 0'],
  ['ready and pods.size() > 0', 'ready && pods.size() > 0'],
  ['not ready or len(pods) = 0', '!ready || size(pods) == 0'],
  ['pods.size() = 2', 'pods.size() == 2'],
  ['pods.any(p, ready(p))', 'pods.exists(p, ready(p))'],
  ["pods.every(p => p.status.phase === 'Running')", "pods.all(p, p.status.phase == 'Running')"],
  ["pods.all(p.status.phase == 'Running')", '`list.all(item'],
  ["pods.all(p, pod.status.phase == 'Running')", "pods.all(p, p.status.phase == 'Running')"],
  ["pods.all(p, status.phase == 'Running')", "pods.all(p, p.status.phase == 'Running')"],
  ['pods.all(p, p.status.phase == Running)', "pods.all(p, p.status.phase == 'Running')"],
  ['pods.all(p, p.ready)', 'pods.all(p, ready(p))'],
  ['pods.ready.size() > 0', 'pods.ready().size() > 0'],
  ["answers('web', 80)", "`answers('web:80')`."],
  ["reaches('db:5432')", "`reaches('app=web'"],
  ["can('get', 'secrets')", "`can('serviceaccount:shop/web'"],
  ["rolledout('deployment/web')", 'rolledOut'],
  ['rolledOut', 'rolledOut()'],
  ['pods > 0', 'Count the list with `.size()`'],
  ['pods.labelled(app=web).size() > 0', "pods.labelled('app=web').size() > 0"],
  [
    "pods.all(p, p.metadata.labels.app.kubernetes.io/name == 'web')",
    "pods.all(p, p.metadata.labels['app.kubernetes.io/name'] == 'web')",
  ],
  ["pods.all(p, has(p.metadata.labels['app']))", "pods.all(p, ('app' in p.metadata.labels))"],
  ['pods.all(p, p.spec.?hostPID == true)', 'pods.all(p, p.spec.?hostPID == optional.of(true))'],
  ["deployments.all(d, d.spec.replicas == '3')", 'Write the value without quotes.'],
  [
    'pods.all(p, p.spec.containers[0].resources.limits.memory <= 512Mi)',
    "pods.all(p, p.spec.containers[0].resources.limits.memory <= '512Mi')",
  ],
  ["pods.all(p, quantity(p.spec.overhead.memory) < quantity('1Gi'))", "pods.all(p, p.spec.overhead.memory < '1Gi')"],
  ['pods.all(p, ready(p)', 'Close each quote and bracket'],
  ["'a and b' = 'c'", "'a and b' == 'c'"],
])('the fix for %s has %s', (text, fix) => {
  expect(describeConditionMistake(compileCondition(text)).fix).toContain(fix)
})
