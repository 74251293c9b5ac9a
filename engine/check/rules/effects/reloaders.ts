/**
 * Decides whether a controller or a sidecar makes a workload pick up a changed ConfigMap or Secret.
 *
 * Upstream: stakater/Reloader (ShouldReload), wave-k8s/wave.
 * Left out: annotation names that Reloader's flags change, and its namespace and label selectors.
 */

import { containersOf, POD_TEMPLATE_PATH } from '../../../api/pod-template.ts'
import { compileRe2 } from '../../../lang/regexp/re2.ts'
import { isGoTrue } from '../../../std/go-bool.ts'
import { jsonAtPath } from '../../../std/json-value.ts'
import { RELOADERS } from '../../knowledge/reloaders.ts'
import { annotationText } from '../../model/objects/metadata.ts'
import { type DecodedManifest, hasRollouts, type Workload } from '../../model/objects/workload.ts'
import { type ChangeContext, workloadsAfterChange } from './change.ts'

const commaSeparated = (value = ''): readonly string[] => value.split(',').map((item) => item.trim())

function matchesName(pattern: string, name: string): boolean {
  const compiled = compileRe2(`^${pattern}$`)
  return 'test' in compiled && compiled.test(name)
}

/** Whether Reloader itself is in the input, with the flag that makes it restart workloads that have no annotation. */
const reloadsAll = (change: ChangeContext): boolean =>
  workloadsAfterChange(change)
    .flatMap(containersOf)
    .some(({ container }) => container.args?.some((argument) => /^--auto-reload-all(=true)?$/.test(argument)))

function isRestartedByReloader(
  change: ChangeContext,
  { object }: Workload,
  data: DecodedManifest,
  domain: string,
): boolean {
  const type = data.kind.toLowerCase()
  if (annotationText(data.object, `${domain}/ignore`) === 'true') return false
  if (commaSeparated(annotationText(object, `${type}s.exclude.${domain}/reload`)).includes(data.name)) return false
  const keys = [`${type}.${domain}/reload`, `${domain}/search`, `${domain}/auto`, `${type}.${domain}/auto`]
  // The annotations of the Pod template count only if the workload has none of its own.
  const holder = keys.some((key) => annotationText(object, key) !== undefined)
    ? object
    : jsonAtPath(object, ...POD_TEMPLATE_PATH)
  const [names, search, auto, typedAuto] = keys.map((key) => annotationText(holder, key))
  if (commaSeparated(names).some((pattern) => matchesName(pattern, data.name))) return true
  if (search === 'true' && annotationText(data.object, `${domain}/match`) === 'true') return true
  return isGoTrue(auto) || isGoTrue(typedAuto) || (!auto && !typedAuto && reloadsAll(change))
}

/** Whether a controller restarts the workload when the ConfigMap or Secret `data`, which it uses, changes. */
export const isRestartedOnChange = (change: ChangeContext, workload: Workload, data: DecodedManifest): boolean =>
  hasRollouts(workload) &&
  RELOADERS.some(({ annotation, annotationDomain }) => {
    if (annotationDomain && isRestartedByReloader(change, workload, data, annotationDomain)) return true
    return annotation !== undefined && annotationText(workload.object, annotation) === 'true'
  })

/** Whether a sidecar signals the program when a mounted file changes. */
export const hasReloadingSidecar = (workload: Workload): boolean =>
  containersOf(workload).some(({ container: { name, image } }) =>
    RELOADERS.some(({ sidecarName }) => sidecarName && `${name} ${image}`.includes(sidecarName)),
  )
