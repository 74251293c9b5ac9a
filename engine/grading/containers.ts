/**
 * Grades the image and the command of a container in a course exercise. Equivalent spellings are accepted, such as
 * `sh -c "sleep 5"` for `sleep 5`.
 */
import type { KubeObject } from '../api/object.ts'
import type { Container } from '../api/types.generated.ts'
import type { Check } from './exercise.ts'
import type { CheckFailure } from './grade.ts'
import { valueAt } from './selection.ts'
import { shortImage } from './values.ts'

const POD_SPECS = ['spec', 'spec.template.spec', 'spec.jobTemplate.spec.template.spec']

export const containersInObject = (object: KubeObject): readonly Container[] =>
  POD_SPECS.flatMap((path) =>
    ['containers', 'initContainers'].flatMap((list) => (valueAt(object, `${path}.${list}`) ?? []) as Container[]),
  )

const withoutDirectory = (program: string): string => program.replace(/^(\/usr)?\/s?bin\//, '')

/** Splits a script into words and operators without their quotes. A line break counts as `;`. */
const wordsOf = (script: string): readonly string[] =>
  (
    script
      .replace(/[;\s]+$/, '')
      .trim()
      .replace(/;?\s*\n\s*/g, ';')
      .replace(/\b(do|then|else);/g, '$1 ')
      .match(/[;&|<>]+|(?:"[^"]*"|'[^']*'|[^\s;&|<>])+/g) ?? []
  ).map((word) => word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'))

const SECONDS_PER_UNIT: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600, d: 86_400 }

/** An argument of `sleep`: `10d` is `864000`. Other words stay as they are. */
function inSeconds(word: string): string {
  const [, number, unit = 's'] = /^(\d+(?:\.\d+)?)([smhd])?$/.exec(word) ?? []
  if (number !== undefined) return String(Number(number) * SECONDS_PER_UNIT[unit]!)
  return word === 'inf' ? 'infinity' : word
}

/** The command without the shell, `exec` or directory that it is wrapped in. */
function normalizeCommand([first = '', ...args]: readonly string[]): string {
  // Without a shell, a program name with a space is not split and cannot be started.
  if (/\s/.test(first)) return JSON.stringify(first)
  const program = withoutDirectory(first)
  if (program === 'exec' || program === 'busybox') return normalizeCommand(args)
  if (program === 'sleep') return [program, ...args.map(inSeconds)].join(' ')
  const flags = args.findIndex((arg) => /^-[a-z]*c[a-z]*$/.test(arg))
  if (!/^(ba|a|da)?sh$/.test(program) || flags < 0) return [program, ...args].join(' ')
  const [script = '', ...rest] = args.slice(flags + 1).filter((arg) => arg !== '--')
  // The shell takes the words after the script as its own parameters, unless they are further commands of a script.
  const next = rest.findIndex((word) => /^[;&|]+$/.test(word))
  return normalizeCommand([...wordsOf(script), ...(next < 0 ? [] : rest.slice(next))])
}

export const isSameCommand = (argv: readonly string[], line: string): boolean =>
  normalizeCommand(argv) === normalizeCommand(wordsOf(line))

/** An expected image without a tag stands for any tag. */
export const isSameImage = (image: string, expected: string): boolean =>
  [shortImage(image), shortImage(image).replace(/(:[^/@]+)?(@.*)?$/, '')].includes(shortImage(expected))

const argvOf = ({ command = [], args = [] }: Container): readonly string[] => [...command, ...args]

export function checkContainer(
  object: KubeObject,
  { named, image, executes }: Extract<Check, { container: unknown }>,
): CheckFailure | undefined {
  const facts = { kind: object.kind, object: object.metadata.name }
  const candidates = containersInObject(object).filter(({ name }) => named === undefined || name === named)
  if (candidates.length === 0) return { says: 'no-container', facts: { ...facts, wanted: named ?? '' } }
  const withImage = candidates.filter((one) => image === undefined || isSameImage(one.image ?? '', image))
  if (withImage.length === 0)
    return { says: 'wrong-image', facts: { ...facts, found: candidates[0]!.image ?? '', wanted: image! } }
  const lines = [executes ?? []].flat()
  if (lines.length === 0 || withImage.some((one) => lines.some((line) => isSameCommand(argvOf(one), line))))
    return undefined
  const argv = argvOf(withImage[0]!)
  return {
    says: 'wrong-command',
    facts: { ...facts, found: argv.length > 0 ? JSON.stringify(argv) : '<none>', wanted: lines[0]! },
  }
}
