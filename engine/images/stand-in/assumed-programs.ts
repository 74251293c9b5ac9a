/**
 * Completes the image rule of a stand-in with the facts that a Check is trying out. For example, if the user's rule says only
 * `listens: [8080]`, and the Check assumes a start of 5s, the container runs with both. Whatever the rule states always wins.
 */
import type { Container, Pod } from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import { workloadOf } from '../../kinds/core/pod/workload-title.ts'
import { memoizeWithDependency } from '../../std/cache.ts'
import type { AssumedProgram, ImageRule, ImageSettings, StandIn } from '../registry/image-settings.ts'
import { configurationOf } from './configuration.ts'

/** A CronJob names each of its Jobs after itself and the scheduled minute: `backup-29811240`. */
const JOB_OF_CRONJOB = /^Job (.+)-\d+$/

/** @param owner The title of a workload, or of a Job that a CronJob has created. */
export function assumedProgramOf(
  { assumed = [] }: Pick<ImageSettings, 'assumed'>,
  owner: string,
  { name }: Container,
  configuration?: number,
): AssumedProgram | undefined {
  const cronJob = owner.replace(JOB_OF_CRONJOB, 'CronJob $1')
  const own = assumed.filter(
    ({ workload, container }) => container === name && (workload === owner || workload === cronJob),
  )
  return own.find((one) => one.configuration === configuration) ?? own.find((one) => one.configuration === undefined)
}

const describesEveryPath = ({ paths = {} }: ImageRule): boolean =>
  Object.keys(paths).some((key) => key === '*' || key === '/*')

export const completedRule = memoizeWithDependency(
  (assumed: AssumedProgram, rule: ImageRule | undefined): ImageRule => {
    const stated: ImageRule = rule ?? { match: '' }
    const { startup, onSigterm, request, paths, needs } = assumed
    return {
      ...(startup !== undefined && { startup }),
      ...(onSigterm && { onSigterm }),
      ...(needs && { needs }),
      ...stated,
      ...(request && { request: { ...request, ...stated.request } }),
      ...(paths && !describesEveryPath(stated) && { paths: { ...paths, ...stated.paths } }),
    }
  },
)

/** @param view Has the ConfigMaps with which the container starts. Without it, the container counts as one that ran before the steps. */
export function withAssumedProgram(
  standIn: StandIn,
  settings: ImageSettings,
  pod: Pod,
  container: Container,
  view?: View,
): StandIn {
  if (!settings.assumed) return standIn
  const hasVersions = settings.assumed.some(({ configuration }) => configuration !== undefined)
  const configuration = view && hasVersions ? configurationOf(view, pod, container) : undefined
  const assumed = assumedProgramOf(settings, workloadOf(pod), container, configuration)
  // The user's own code simulates a defined image, so nothing about it is unknown.
  if (!assumed || standIn.rule?.defined) return standIn
  return { ...standIn, rule: completedRule(assumed, standIn.rule), assumed }
}
