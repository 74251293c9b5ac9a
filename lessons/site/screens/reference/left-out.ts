/** Collects the `Left out:` paragraph from the header comment of each engine file. */
import { TOPICS, type Topic } from './left-out-topics.ts'

export interface LeftOutFile {
  readonly path: string
  readonly text: string
}

export interface TopicOmissions {
  readonly topic: Topic
  readonly files: readonly LeftOutFile[]
}

/** The text after `Left out:`, up to the next paragraph or the end of the comment. */
export function leftOutIn(text: string): string | undefined {
  const header = /^\/\*\*([\s\S]*?)\*\//.exec(text)?.[1] ?? ''
  const lines = header.split('\n').map((line) => line.replace(/^\s*\*? ?/, '').trim())
  const first = lines.findIndex((line) => line.startsWith('Left out:'))
  if (first < 0) return undefined
  const after = lines.findIndex((line, index) => index > first && (line === '' || line.startsWith('Upstream:')))
  return lines
    .slice(first, after < 0 ? undefined : after)
    .join(' ')
    .slice('Left out:'.length)
    .trim()
}

/** Groups the paragraphs by topic, sorted by path. */
export function leftOut(texts: Readonly<Record<string, string>>): readonly TopicOmissions[] {
  const files = Object.keys(texts)
    .sort()
    .flatMap((path) => {
      const text = leftOutIn(texts[path]!)
      return text === undefined ? [] : [{ path: path.replace(/^.*?engine\//, ''), text }]
    })
  const topicOf = ({ path }: LeftOutFile): Topic | undefined => TOPICS.find(({ paths }) => paths.test(path))
  return TOPICS.map((topic) => ({ topic, files: files.filter((file) => topicOf(file) === topic) }))
}
