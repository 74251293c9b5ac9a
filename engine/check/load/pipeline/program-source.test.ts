import { expect, test } from 'vitest'
import { summaryOf } from './fixtures.ts'

test.each([
  ['run(["kubectl", "apply", "-f", "k8s", "-n", "shop"])', 'k8s -n shop'],
  ['run(["kubectl", "apply", "-f", "k8s", "-n", namespace])', 'k8s'],
  ['run(f"kubectl apply -f k8s -n {namespace}")', 'k8s'],
  ['run("kubectl apply -f k8s -n shop")', 'k8s -n shop'],
  ['run("kubectl apply -f k8s -n shop" + suffix)', 'k8s'],
  ['exec(`kubectl apply -f k8s`)', 'k8s'],
  ['# run("kubectl apply -f k8s")', ''],
  ['print("kubectl apply -f k8s")', ''],
  ['Then run `kubectl apply -f k8s`', ''],
])('%s', (line, expected) => expect(summaryOf({ 'deploy.py': line })).toBe(expected))
