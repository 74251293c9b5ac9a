/**
 * Removes a field from the copy of an object that the simulation runs, in such a way that the removal itself causes no finding.
 *
 * Suppose that a variable takes its value from a source that only a newer Kubernetes has. Without that source, the API server would reject
 * the empty `valueFrom`, which is not the user's mistake. So `valueFrom` is removed too.
 */
import { isList, isMap, type JsonObject, type JsonValue, jsonAtPath, withoutKey } from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import type { FieldPath } from '../../model/objects/identity.ts'

function replaceIn(value: JsonValue, [step, ...rest]: FieldPath, to: JsonValue | undefined): JsonValue | undefined {
  if (step === undefined) return to
  if (isList(value))
    return value
      .map((item, index) => (String(index) === String(step) ? replaceIn(item, rest, to) : item))
      .filter((item) => item !== undefined)
  const old = isMap(value) ? getOwn(value, String(step)) : undefined
  if (old === undefined || !isMap(value)) return value
  const next = replaceIn(old, rest, to)
  return next === undefined ? withoutKey(value, String(step)) : { ...value, [step]: next }
}

/** Removes the value if `to` is undefined. A path that no longer exists changes nothing. */
export const replaceAtPath = (object: JsonObject, path: FieldPath, to: JsonValue | undefined): JsonObject =>
  replaceIn(object, path, to) as JsonObject

/** A field of which the API server requires one of several alternatives. */
interface Union {
  /** Matches the end of its path, joined by dots. */
  readonly path: RegExp
  /** Its fields that are no alternatives. */
  readonly settings?: RegExp
  /** What takes its place when no alternative is left. By default, it is removed. */
  readonly replacement?: JsonValue
  /** It gives a container variables or files. */
  readonly isInput?: true
  /** See `LeftOutField`. */
  readonly relatedFields?: readonly string[]
}

/** Together, these decide when a container gets requests, and when it is restarted. */
const START_FIELDS: readonly string[] = ['startupProbe', 'readinessProbe', 'livenessProbe', 'minReadySeconds']

const PROBE_SETTINGS = /(Seconds|Threshold)$/

const UNIONS: readonly Union[] = [
  { path: /\.projected\.sources\.\d+$/, replacement: { downwardAPI: {} }, isInput: true },
  { path: /\.volumes\.\d+$/, settings: /^name$/, isInput: true },
  { path: /\.env\.\d+\.valueFrom$/, isInput: true },
  { path: /\.envFrom\.\d+$/, settings: /^prefix$/, isInput: true },
  { path: /\.lifecycle\.preStop$/, relatedFields: ['lifecycle', 'terminationGracePeriodSeconds'] },
  // A container is not probed, and so not ready, until this hook has ended.
  { path: /\.lifecycle\.postStart$/, relatedFields: START_FIELDS },
  { path: /\.(readiness|startup)Probe$/, settings: PROBE_SETTINGS, relatedFields: START_FIELDS },
  { path: /\.livenessProbe$/, settings: PROBE_SETTINGS },
]

const unionAround = (path: FieldPath): Union | undefined =>
  UNIONS.find((union) => union.path.test(path.slice(0, -1).join('.')))

/** Whether the field is a source of variables or files, without which the real program may not start. */
export const isContainerInput = (path: FieldPath): boolean => unionAround(path)?.isInput === true

/** The names of the other fields that may get the blame if the probe or hook around this one is left out with it. */
export const fieldsRelatedTo = (path: FieldPath): readonly string[] => unionAround(path)?.relatedFields ?? []

function withValidUnion(object: JsonObject, removed: FieldPath): JsonObject {
  const union = unionAround(removed)
  const path = removed.slice(0, -1)
  const rest = jsonAtPath(object, ...path)
  if (!union || !isMap(rest) || Object.keys(rest).some((key) => !union.settings?.test(key))) return object
  // A volume must stay for its mounts. Without a source, it is an emptyDir.
  return rest.name === undefined ? replaceAtPath(object, path, union.replacement) : object
}

/** Lets every user read and execute what the owner of a file may. */
function withOpenModes(value: JsonValue): JsonValue {
  if (isList(value)) return value.map(withOpenModes)
  if (!isMap(value)) return value
  const opened = (mode: number): number => mode | (((mode >> 6) & 0o5) * 0o11)
  return Object.fromEntries(
    Object.entries(value).map(([key, inner]) => [
      key,
      (key === 'mode' || key === 'defaultMode') && typeof inner === 'number' ? opened(inner) : withOpenModes(inner),
    ]),
  )
}

/** Without their owner, the files of a volume belong to root, and a mode such as 0400 would lock the container out. */
function withReadableFiles(object: JsonObject, removed: FieldPath): JsonObject {
  const volumes = removed.indexOf('volumes')
  if (volumes < 0 || !['user', 'defaultUser'].includes(String(removed.at(-1)))) return object
  const path = removed.slice(0, volumes + 2)
  return replaceAtPath(object, path, withOpenModes(jsonAtPath(object, ...path) ?? null))
}

export const leaveOut = (object: JsonObject, path: FieldPath): JsonObject =>
  withReadableFiles(withValidUnion(replaceAtPath(object, path, undefined), path), path)
