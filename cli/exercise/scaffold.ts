/** The files that `kubefold exercise new` writes: a small exercise that passes its tests, and a page that plays it. */
import { existsSync, readdirSync } from 'node:fs'
import { basename, join, resolve } from 'node:path'
import { UsageError } from '../arguments/command.ts'
import { writeFiles } from '../disk/write-files.ts'

const definition = (
  id: string,
): string => `# The format is described in docs/exercise-reference.md of the kubefold package.
id: ${JSON.stringify(id)}
world: { nodes: 2 }
scene:
  apply: [scene/web.yaml]
  verify:
    - object: { resource: deployments.apps, name: web }
      where: { status.readyReplicas: 1 }
protect: true
tasks:
  scale:
    check:
      object: { resource: deployments.apps, name: web }
      where: { status.readyReplicas: 3 }
      message: not-three
`

const PROSE = `---
title: Scale a Deployment
tasks:
  scale: Scale the Deployment \`web\` to three ready replicas.
hints:
  scale:
    - Read \`kubectl scale --help\`.
    - kubectl scale deployment web --replicas=3
messages:
  not-three: The Deployment web does not have three ready replicas yet.
---
`

const SCENE = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 1
  selector:
    matchLabels: { app: web }
  template:
    metadata:
      labels: { app: web }
    spec:
      containers:
        - name: web
          image: nginx:1.27
`

const WAIT = 'kubectl rollout status deployment/web\n'

const PAGE = `<!doctype html>
<html lang="en">
  <meta charset="utf-8" />
  <meta name="viewport" content="width=device-width, initial-scale=1" />
  <title>Exercise</title>
  <!-- The address that \`kubefold course\` prints. To publish this page, use that of a hosted course. -->
  <script src="http://127.0.0.1:4321/embed.js" defer></script>
  <kube-fold exercise="./"></kube-fold>
</html>
`

const filesFor = (id: string): Readonly<Record<string, string>> => ({
  'exercise.yaml': definition(id),
  'en.mdx': PROSE,
  'scene/web.yaml': SCENE,
  'solution.sh': `kubectl scale deployment web --replicas=3\n${WAIT}`,
  'alternatives/patch.sh': `kubectl patch deployment web -p '{"spec":{"replicas":3}}'\n${WAIT}`,
  'mistakes/bare-pods.sh': `# catches: scale
# message: not-three
kubectl run web-2 --image=nginx:1.27
kubectl run web-3 --image=nginx:1.27
`,
  'index.html': PAGE,
})

function write(root: string, files: Readonly<Record<string, string>>): void {
  if (existsSync(root) && readdirSync(root).some((name) => !name.startsWith('.')))
    throw new UsageError(`"${root}" is not empty. Name a new folder`)
  writeFiles(Object.entries(files).map(([name, contents]) => ({ path: join(root, name), contents, folderMode: 0o777 })))
}

/** Returns the names of the files. */
export function scaffold(root: string): readonly string[] {
  const files = filesFor(basename(resolve(root)))
  try {
    write(root, files)
  } catch (error) {
    throw error instanceof UsageError ? error : new UsageError(`cannot write to "${root}": ${(error as Error).message}`)
  }
  return Object.keys(files)
}
