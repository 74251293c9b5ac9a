/** Small Checks for the tests of searches. */
import type { CheckSource } from '#engine/check/model/runs/run-plan.ts'

export const webYaml = (replicas: number): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: web}}
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "nginx:1.27"}]}}
`

/** `spec` is the inside of a flow mapping. */
export const webCheckYaml = (spec: string, name = 'web'): string =>
  `apiVersion: kubefold/v1\nkind: Check\nmetadata: {name: ${name}}\nspec: {duration: 20s, ${spec}}\n`

export const sourceWith = (...documents: readonly string[]): CheckSource => ({
  files: { 'check.yaml': documents.join('---\n') },
  path: 'check.yaml',
})
