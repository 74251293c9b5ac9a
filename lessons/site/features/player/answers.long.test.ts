import { expect, test } from 'vitest'
import { lazy } from '#engine/std/cache.ts'
import { ANSWERS, openRun } from './answers.ts'
import '#engine/parts/index.ts'

const PASSWORD = 'Zq7madeupX9wk'
const CHECK = `apiVersion: kubefold/v1
kind: Check
metadata: {name: web}
spec:
  steps: [{after: 1s, run: kubectl label pod web tier=old}]
  expect: [{always: "pods.labelled('tier=old').size() == 0"}]
---
apiVersion: v1
kind: Pod
metadata: {name: web}
spec: {containers: [{name: web, image: 'nginx:1.27', env: [{name: COPY, value: ${PASSWORD}}]}]}
`
const SECRET = `apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {password: ${PASSWORD}}\n`

const open = (files: Record<string, string>) =>
  openRun({ source: { files, path: 'check.yaml' }, plan: { seed: 1, faults: [] } }, {})
const played = lazy(() => open({ 'check.yaml': `${CHECK}---\n${SECRET}` }))
const typed = (...lines: string[]) => ANSWERS.terminal(played(), 0, lines, 'en')

test('commands change only their copy', () => {
  expect(typed('kubectl delete pod web', 'kubectl get pods')[1].output).toContain('No resources')
  expect(typed('kubectl get pods')[0].output).toContain('Running')
})

test('an endless command is interrupted, and a shell in a container takes the next line', () => {
  const results = typed('kubectl get pods -w', 'kubectl exec -it web -- sh', 'hostname')
  expect(results.map(({ isInterrupted }) => isInterrupted)).toEqual([true, false, false])
  expect(results[2].output.trim()).toBe('web')
})

test('no pane shows a Secret, or a copy of it', () => {
  const shown = JSON.stringify([
    ANSWERS.files(played()),
    ANSWERS.condition(played(), 'pods[0].spec.containers[0].env[0].value', 'en'),
    typed('kubectl get secret db -o yaml', 'kubectl exec web -- env'),
  ])
  expect(shown).toContain('COPY=***')
  expect(shown).not.toContain(PASSWORD)
  expect(shown).not.toContain(btoa(PASSWORD))
})

test('a Secret counts for a link even in a file that the Check does not read', () => {
  expect(ANSWERS.hasSecret(open({ 'check.yaml': CHECK }), undefined)).toBe(false)
  expect(ANSWERS.hasSecret(open({ 'check.yaml': CHECK, 'other.yaml': SECRET }), undefined)).toBe(true)
})

test('the fix in a link is validated, and its diff has the files that it removes', () => {
  const broken = open({ 'check.yaml': CHECK, 'notes.txt': 'old\n' })
  const fixed = { files: { 'check.yaml': CHECK }, path: 'check.yaml' }
  expect(() => ANSWERS.fix(broken, { ...fixed, nodeCount: 1001 })).toThrow('source.nodeCount')
  expect(ANSWERS.fix(broken, fixed).cure.diff).toEqual(['+++ notes.txt', expect.stringMatching(/^@@/), '-old'])
})
