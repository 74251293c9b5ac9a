/** Reports the manifests, files and image rules that a Check names and cannot use. They are found before anything is deployed. */
import { HOME_FILES } from '../../cluster/presets/presets.ts'
import { closestName } from '../../std/did-you-mean.ts'
import { invalidCheckRule } from '../findings/checks/invalid-check.ts'
import { createFinding } from '../findings/rule.ts'
import type { Environment } from '../model/applications/environment.ts'
import type { Finding } from '../model/findings/finding.ts'
import type { CheckFile } from './file/check-file.ts'
import type { LocateInCheck } from './file/locate.ts'
import { type LoadedInputs, sourcePathOf } from './inputs/inputs.ts'
import { pathsInSteps } from './inputs/step-paths.ts'

/** Reports each step whose `image` is not the `match` of an entry of `images` in the Check or the Config. */
function unknownImages({ steps }: CheckFile, { config }: Environment, locate: LocateInCheck): readonly Finding[] {
  const matches = config.images.map(({ match }) => match)
  return steps.flatMap((step) => {
    if (!('image' in step) || matches.includes(step.image)) return []
    const { image } = step
    const suggestion = closestName(image, matches)
    return createFinding(invalidCheckRule, locate([...step.path!, 'image']), {
      type: 'unknown-image-rule',
      image,
      suggestion,
    })
  })
}

/** Reports that `spec.manifests` yields no objects, unless an error in loading them already explains it. */
function emptyManifests({ manifests }: CheckFile, inputs: LoadedInputs, locate: LocateInCheck): readonly Finding[] {
  const hasLoadError = inputs.findings.some(({ severity }) => severity === 'error')
  if (manifests.length === 0 || inputs.manifests.length > 0 || hasLoadError) return []
  const paths = manifests.map(sourcePathOf)
  return [createFinding(invalidCheckRule, locate(['spec', 'manifests']), { type: 'empty-manifests', paths })]
}

/** The home directory of the terminal has sample files, which a step would use in place of a missing one. */
function sampleFileWarnings(check: CheckFile, { files }: LoadedInputs, locate: LocateInCheck): readonly Finding[] {
  const isWritten = (path: string) => check.steps.some((step) => 'run' in step && step.run.includes(`> ${path}`))
  return [...new Set(pathsInSteps(check).map(({ path }) => path))]
    .filter((path) => Object.hasOwn(HOME_FILES, path) && !Object.hasOwn(files, path) && !isWritten(path))
    .map((path) => createFinding(invalidCheckRule, locate(['spec', 'steps']), { type: 'sample-file-used', path }))
}

export const unusableInputFindings = (
  check: CheckFile,
  inputs: LoadedInputs,
  environment: Environment,
  locate: LocateInCheck,
): readonly Finding[] => [
  ...(inputs.problems ?? []).map(({ path, cause }) => createFinding(invalidCheckRule, locate(path), cause)),
  ...emptyManifests(check, inputs, locate),
  ...unknownImages(check, environment, locate),
  ...sampleFileWarnings(check, inputs, locate),
]
