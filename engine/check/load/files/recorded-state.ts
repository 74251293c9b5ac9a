/**
 * Finds Flux and Argo CD objects in a saved output of `kubectl get` that nothing deploys. Such a file may only record a past state, so it
 * is a guess that its objects still apply, and an error in it is lowered to a warning.
 */
import type { Application } from '../../model/applications/application.ts'
import { withGuesses } from '../../model/applications/guess.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { isDumped } from './dumps.ts'
import { readManifests } from './read-manifests.ts'
import { fileText } from './text.ts'

/** Whether every object in the file was read from a cluster, and one still has its status. */
export function isRecordedState(files: FileTree, file: string): boolean {
  const text = fileText(files, file)
  if (!text.includes('resourceVersion')) return false
  const objects = readManifests(text, file).manifests.map(({ object }) => object)
  return objects.every(isDumped) && objects.some(({ status }) => status !== undefined)
}

/** What a deployer generates, such as its Namespace, has a place in the deployer's file without deploying that file. */
const filesDeployedBy = ({ manifests, deployedBy }: Application): readonly string[] =>
  manifests
    .filter(({ place, object }) => place.file !== deployedBy?.place.file || object.kind === deployedBy?.object.kind)
    .map(({ place }) => place.file)

export function withRecordedStateGuesses(
  files: FileTree,
  applications: readonly Application[],
): readonly Application[] {
  const deployerFiles = new Set(applications.flatMap(({ deployedBy }) => deployedBy?.place.file ?? []))
  const recorded = [...deployerFiles].filter((file) => isRecordedState(files, file))
  // The rest needs the place of every manifest, which is otherwise computed only for a finding.
  if (recorded.length === 0) return applications
  const deployed = applications.filter(({ deployedBy, type }) => deployedBy || type !== 'manifests')
  const deployedFiles = new Set(deployed.flatMap(filesDeployedBy))
  const dumps = new Set(recorded.filter((file) => !deployedFiles.has(file)))
  const message =
    'this dump of live objects was taken for current configuration; if it is only a record, leave it out with --exclude'
  return applications.map((application) => {
    const place = application.deployedBy?.place
    if (!place || !dumps.has(place.file)) return application
    const assumption = { topic: 'input', subject: place.file, message, place } as const
    return withGuesses(application, [{ assumption, mayCause: (finding) => finding.place.file === place.file }])
  })
}
