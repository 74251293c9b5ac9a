/**
 * Finds the Pod templates to which the steps of a Check have given a new configuration, so that their calls can be inferred as those of the
 * manifests are. After `kubectl set env deployment/web DB_HOST=db-2`, for example, the new Pods of `web` call `db-2`.
 *
 * It reads one state of the cluster. `released-versions.ts` keeps the states in which a version can be seen.
 */
import type { KubeObject } from '../../../../api/object.ts'
import { allContainers } from '../../../../api/pod-template.ts'
import type { Pod } from '../../../../api/types.generated.ts'
import { currentView } from '../../../../cluster/traffic/graph/entries.ts'
import type { World } from '../../../../cluster/world.ts'
import { nextPodOf } from '../../../../diagnosis/requests/policies/in-cluster.ts'
import { configurationOf } from '../../../../images/stand-in/configuration.ts'
import { groupBy } from '../../../../std/group-by.ts'
import type { JsonObject } from '../../../../std/json-value.ts'
import { distinctBy } from '../../../../std/lists.ts'
import type { Place } from '../../../model/findings/finding.ts'
import { titleOf } from '../../../model/objects/identity.ts'
import { indexManifests, type ManifestIndex } from '../../../model/objects/inventory.ts'
import type { Manifest } from '../../../model/objects/manifest.ts'
import type { Workload } from '../../../model/objects/workload.ts'
import { workloadOfObject } from '../../run/pod-workload.ts'

interface Template {
  /** `Deployment shop/web` */
  readonly workload: string
  readonly pod: Pod
  /** The hash of each container's configuration (`configurationOf`), by the name of the container. */
  readonly configurations: ReadonlyMap<string, number>
}

export interface LaterVersion extends Template {
  /** No file has this version, so its Pod takes the place of a manifest, under the kind of its workload. */
  readonly owner: Workload
  /** The workload existed before the steps. */
  readonly replacesEarlier: boolean
}

const TEMPLATE_RESOURCES = ['replicasets.apps', 'statefulsets.apps', 'daemonsets.apps', 'jobs.batch', 'cronjobs.batch']

function templatesIn(world: World, workloads: ReadonlySet<string>): readonly Template[] {
  const view = currentView(world)
  return ['pods', ...TEMPLATE_RESOURCES]
    .flatMap((resource) => view.list<KubeObject>(resource))
    .flatMap((object) => {
      const workload = workloadOfObject(world, object)
      if (!workloads.has(workload)) return []
      const pod = object.kind === 'Pod' ? (object as Pod) : nextPodOf(object)
      const configurations = new Map(allContainers(pod).map((one) => [one.name, configurationOf(view, pod, one)]))
      return { workload, pod, configurations }
    })
}

const keyOfTemplate = ({ workload, configurations }: Template): string => `${workload} ${[...configurations].join(' ')}`

const manifestOf = (object: object, place: Place): Manifest => ({
  object: object as JsonObject,
  place,
  placeOf: () => place,
})

/**
 * Returns the templates that `afterSteps` has and `initial` does not. Calls are inferred for a whole application at once, so they come in
 * groups, in each of which a workload has at most one version.
 * @param workloads Those whose calls matter, such as `Deployment shop/web`.
 * @param place Stands for the place of the versions, which no file has.
 */
export function laterVersionsOf(
  initial: World,
  afterSteps: World,
  workloads: ReadonlySet<string>,
  place: Place,
): readonly (readonly LaterVersion[])[] {
  const earlier = templatesIn(initial, workloads)
  const known = new Set(earlier.map(keyOfTemplate))
  const versions = distinctBy(templatesIn(afterSteps, workloads), keyOfTemplate)
    .filter((template) => !known.has(keyOfTemplate(template)))
    .map((template): LaterVersion => {
      const { workload, pod } = template
      const manifest = manifestOf({ apiVersion: 'v1', kind: 'Pod', metadata: pod.metadata, spec: pod.spec }, place)
      const owner = { ...indexManifests([manifest]).workloads[0]!, kind: workload.split(' ', 1)[0]! }
      return { ...template, owner, replacesEarlier: earlier.some((one) => one.workload === workload) }
    })
  const byWorkload = [...groupBy(versions, ({ workload }) => workload).values()]
  const length = Math.max(0, ...byWorkload.map((own) => own.length))
  return Array.from({ length }, (_, position) => byWorkload.flatMap((own) => own[position] ?? []))
}

/** The manifests, with the ConfigMaps, the Secrets and the Services as the steps have left them. */
export function indexAfterSteps(index: ManifestIndex, afterSteps: World, place: Place): ManifestIndex {
  const view = currentView(afterSteps)
  const live = ['configmaps', 'secrets', 'services']
    .flatMap((resource) => view.list(resource))
    .map((object) => manifestOf(object, place))
  const titles = new Set(live.map((manifest) => titleOf(manifest)))
  return indexManifests([...live, ...index.manifests.filter((manifest) => !titles.has(titleOf(manifest)))])
}
