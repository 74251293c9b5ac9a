/** Recognises names and labels that nearly match, which show that a reference was meant for another object. */

import type { Labels } from '../../api/selector.ts'
import { isMisspelling } from '../../std/similar-name.ts'
import { isSlip } from './slips.ts'
import { isTierName } from './tier.ts'

/** The suffix that kustomize adds to the name of a generated object: `-5f7g9h2k4m`. */
const KUSTOMIZE_HASH_SUFFIX = /-[2456789bcdfghkmt]{10}$/

/** A reference to an object that kustomize generates may or may not have its hash. */
export const withoutHashSuffix = (name: string): string => name.replace(KUSTOMIZE_HASH_SUFFIX, '')

const extendsName = (long: string, short: string): boolean => long.startsWith(`${short}-`) || long.endsWith(`-${short}`)

/** Whether one name is the other with a prefix or a suffix, as charts and kustomize add them: `shop` and `prod-shop`. */
export const differsByAffix = (one: string, other: string): boolean =>
  extendsName(one, other) || extendsName(other, one)

/** A last part of a name that only says what sort of object it is. */
const KIND_SUFFIX =
  /-(?:app|deploy|deployment|sts|statefulset|svc|service|cm|conf|config|configmap|settings|secrets?|credentials|sa|serviceaccount|pvc|claim)$/

/** `web-1-2` and `web-2-1` are members of a set, and `a-to-b` is not `b-to-a`. */
const hasSameWords = (one: string, other: string): boolean =>
  !/(?:^|-)(?:\d+|to)(?:-|$)/.test(one) && one.split('-').sort().join() === other.split('-').sort().join()

/** Whether the names differ only by a prefix, a suffix, the order of their words, or the word for their kind: `shop-svc` and `shop-deployment`. */
export const isVariantOfName = (one: string, other: string): boolean =>
  differsByAffix(one, other) ||
  hasSameWords(one, other) ||
  one.replace(KIND_SUFFIX, '') === other.replace(KIND_SUFFIX, '')

/** Whether the names are spelt almost alike. In a short word, two other letters make another word: `aws-config` and `app-config`. */
export function isSimilarName(one: string, other: string): boolean {
  const otherWords = other.split(/[-.]/)
  const differing = one.split(/[-.]/).filter((word) => !otherWords.includes(word))
  return isMisspelling(one, other) && (differing.join('').length > 4 || isSlip(one, other, { isUsed: false }))
}

/** The tier that `name` has in place of another one in `other`, if they differ in nothing else: `uat` for `db-uat` and `db-prod`. */
export function differingTier(name: string, other: string): string | undefined {
  const words = name.split(/[-.]/)
  const otherWords = other.split(/[-.]/)
  const [index, ...more] = [...words.keys()].filter((at) => words[at] !== otherWords[at])
  if (index === undefined || more.length > 0 || words.length !== otherWords.length) return undefined
  return isTierName(words[index]!) && isTierName(otherWords[index]!) ? words[index] : undefined
}

/** Whether the labels match, apart from misspellings. */
export const matchesExceptForTypos = (
  selector: Labels,
  labels: Labels,
  isTypo: (written: string, meant: string) => boolean = isSimilarName,
): boolean =>
  Object.entries(selector).every(([key, value]) =>
    Object.entries(labels).some(([labelKey, labelValue]) =>
      labelKey === key
        ? labelValue === value || isTypo(value, labelValue)
        : labelValue === value && isTypo(key, labelKey),
    ),
  )

/** @param use Whether another selector of the same purpose matches the labels. */
export const matchesExceptForSlip = (selector: Labels, labels: Labels, use: { readonly isUsed: boolean }): boolean =>
  matchesExceptForTypos(selector, labels, (written, meant) => isSlip(written, meant, use))

/** The labels that name a program, such as `app`, `k8s-app`, `app.kubernetes.io/name` and `io.kompose.service`. */
const NAME_LABEL = /(?:^|[./-])(?:app|name|run|service)$/

/**
 * Whether the selector and the labels name the same program, although they do not match: another label differs, the name has a prefix or
 * a suffix, or it stands under another key.
 */
export function namesSameProgram(selector: Labels, labels: Labels): boolean {
  const namesIn = (all: Labels): readonly string[] =>
    Object.entries(all).flatMap(([key, value]) => (NAME_LABEL.test(key) ? value : []))
  return namesIn(selector).some((wanted) =>
    namesIn(labels).some((name) => isVariantOfName(name, wanted) || isSimilarName(name, wanted)),
  )
}

/** Whether the selector has every one of the labels, and more. */
export function addsToLabels(selector: Labels, labels: Labels): boolean {
  const entries = Object.entries(labels)
  return entries.length > 0 && entries.every(([key, value]) => selector[key] === value)
}
