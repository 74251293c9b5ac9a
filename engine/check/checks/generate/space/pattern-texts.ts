/** Writes a few texts that match a regular expression. */
import { compileRe2 } from '../../../../lang/regexp/lazy-re2.ts'
import { parsePerl } from '../../../../lang/regexp/parse-perl.ts'
import type { Node } from '../../../../lang/regexp/syntax.ts'
import { memoizeByString } from '../../../../std/cache.ts'
import { unique } from '../../../../std/lists.ts'

/** Those that names and labels allow come first. */
const CHARACTERS = [
  ...'abcdefghijklmnopqrstuvwxyz1234567890ABCDEFGHIJKLMNOPQRSTUVWXYZ-._/:@ !"#$%&\'()*+,;<=>?[\\]^`{|}~',
]

const MAX_TEXTS = 16
const MAX_LENGTH = 300

/** The first character of each class, such as digits, that the set has. */
const charactersIn = memoizeByString((source): readonly string[] => {
  const set = compileRe2(source)
  const members = 'problem' in set ? [] : CHARACTERS.filter((character) => set.test(character))
  return [/[a-z]/, /\d/, /[A-Z]/, /[^a-zA-Z\d]/].flatMap((kind) => members.find((one) => kind.test(one)) ?? [])
})

function variantsOf(node: Node): readonly string[] {
  switch (node.kind) {
    case 'set':
      return charactersIn(node.source)
    case 'choice': {
      const choices = node.items.map(textsOf)
      return [...choices.flatMap((texts) => texts.slice(0, 1)), ...choices.flat()]
    }
    case 'sequence': {
      if (node.items.length > MAX_LENGTH) return []
      const parts = node.items.map(textsOf)
      const first = parts.map(([text = '']) => text)
      return [first.join(''), ...parts.flatMap((texts, at) => texts.map((text) => first.with(at, text).join('')))]
    }
    case 'repeat': {
      const [text = '', ...others] = textsOf(node.body)
      const usual = Math.min(Math.max(node.min, 1), node.max, MAX_LENGTH)
      const counts = [usual, node.min, node.max].filter((count) => count <= MAX_LENGTH)
      return [...counts.map((count) => text.repeat(count)), ...others.map((other) => other.repeat(usual))]
    }
    case 'group':
      return textsOf(node.body)
    default:
      return ['']
  }
}

const textsOf = (node: Node): readonly string[] =>
  unique(variantsOf(node).filter(({ length }) => length <= MAX_LENGTH)).slice(0, MAX_TEXTS)

/** None for an invalid pattern. */
export function textsMatching(pattern: string): readonly string[] {
  try {
    return textsOf(parsePerl(pattern, false, {}).root)
  } catch (thrown) {
    if (thrown instanceof Error) throw thrown
    return []
  }
}
