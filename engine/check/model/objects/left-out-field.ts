/**
 * A field of a manifest that the user's cluster has and the simulation lacks, so that the simulation runs without it.
 *
 * Suppose that a readiness probe uses a kind of action from a newer Kubernetes. The simulated Pod then has no probe, and loses requests
 * while it starts. That harm says nothing about the real Pod, so risks and Checks ask `leftOutFieldBehind` before they blame a field.
 */
import { type FieldPath, hasPathPrefix, pathText } from './identity.ts'

export interface LeftOutField {
  /** The title of its object, such as `Deployment shop/web`. */
  readonly object: string
  /** The empty path stands for the whole object. */
  readonly path: FieldPath
  /** The names of other fields of its container or Pod that may get the blame for its absence, as the liveness probe does for a startup probe. */
  readonly relatedFields: readonly string[]
}

/** For example, `spec.scheduling of Deployment shop/web`. */
export const leftOutFieldText = ({ object, path }: Pick<LeftOutField, 'object' | 'path'>): string =>
  path.length > 0 ? `${pathText(path)} of ${object}` : object

/** For example, `initContainers.0`. Undefined for a field of the Pod or its workload. */
const containerOf = (path: readonly string[]): string | undefined =>
  /(?:^|\.)((?:containers|initContainers)\.\d+)(?:\.|$)/.exec(path.join('.'))?.[1]

/**
 * Returns the left-out field whose absence may be the real cause of a harm.
 * @param object The title of the object that gets the blame.
 * @param field The field that gets the blame. It is empty if the cause names none, and any left-out field of the object then counts.
 */
export function leftOutFieldBehind(
  leftOut: readonly LeftOutField[],
  object: string,
  field: FieldPath,
): LeftOutField | undefined {
  const blamed = field.map(String)
  return leftOut.find((candidate) => {
    if (candidate.object !== object) return false
    const path = candidate.path.map(String)
    const overlaps = hasPathPrefix(path, blamed) || hasPathPrefix(blamed, path)
    if (overlaps) return true
    const isInOtherContainer = containerOf(blamed) !== undefined && containerOf(blamed) !== containerOf(path)
    // A Pod is ready only when all its containers are, so one container can make up for the missing readiness probe of another.
    const reaches = (field: string): boolean => !isInOtherContainer || field === 'readinessProbe'
    return candidate.relatedFields.some((field) => reaches(field) && blamed.includes(field))
  })
}
