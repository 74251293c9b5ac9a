/** The files with which each piece of work on the workbench begins. */
import type { CheckSource } from '#engine/check/model/runs/run-plan.ts'

export interface ExampleFile {
  readonly name: string
  /** The Check is the first document, and the others are its manifests. */
  readonly text: string
}

export interface Example {
  readonly question: string
  readonly wrong: ExampleFile
  readonly right: ExampleFile
}

export interface Topic {
  readonly title: string
  readonly examples: readonly Example[]
}

const CHECK_FILE = 'check.yaml'
const MANIFESTS_FILE = 'manifests.yaml'

/** Puts the manifests into a file of their own. */
export function sourceOfExample({ text }: ExampleFile): CheckSource {
  const [check = '', ...manifests] = text.split(/^---\n/m)
  const files = {
    [CHECK_FILE]: check.replace(/^spec:\n/m, `spec:\n  manifests: [${MANIFESTS_FILE}]\n`),
    [MANIFESTS_FILE]: manifests.join('---\n'),
  }
  return { files, path: CHECK_FILE }
}

const FIRST_CHECK = `apiVersion: kubefold/v1
kind: Check
metadata: {name: my-application}
spec:
  manifests: [.]
  faults: {kinds: [PodDeletion, NodeDrain], max: 1}
  expect:
  - forEach: deployments
    always: object.status.?readyReplicas.orValue(0) >= 1
  - eventually: ready
`

/** The name of the work with the user's own files. */
export const OWN_WORK = 'own'

export const OWN_SOURCE: CheckSource = { files: { [CHECK_FILE]: FIRST_CHECK, [MANIFESTS_FILE]: '' }, path: CHECK_FILE }
