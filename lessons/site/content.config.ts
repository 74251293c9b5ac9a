/** The Astro content collection: lessons, exams and other pages, with one file per language. */

import { defineCollection } from 'astro:content'
import { docsSchema } from '@astrojs/starlight/schema'
import { glob } from 'astro/loaders'
import { z } from 'astro/zod'
import { pageIdOf } from '../../exercises/page-id.ts'
import { TOPICS } from './features/map/topics.ts'
import { PICTURE_NAMES } from './features/pictures/names.ts'

/**
 * `01-pods/probes/zh-cn.mdx` → `zh-cn/pods/probes`. English pages are at the root, and a locale's
 * index page is named after the locale.
 */
function pageId(entry: string): string {
  const [, path = '', locale = ''] = /^(.*)\/([^/]+)\.mdx$/.exec(entry) ?? []
  const name = pageIdOf(path)
  if (locale === 'en') return name
  return name === 'index' ? locale : `${locale}/${name}`
}

/** The cluster shown next to the text: a preset, or that of an exercise. */
/** The settings of the workspace. Their key in the front matter is `stage`. */
const workspace = z.object({
  /** session/page-kind.ts describes the kinds. */
  kind: z.enum(['lesson', 'scenario', 'project', 'playground']).default('lesson'),
  preset: z.string().optional(),
  exercise: z.string().optional(),
  /** The panes of features/panes.ts that the lesson teaches. The others are in the workspace's menu. */
  tabs: z.array(z.string()).max(2).optional(),
  /** The lesson has the Pictures tab, which opens with this picture. */
  picture: z.enum(PICTURE_NAMES).optional(),
  /** The workspace opens with the etcd members. */
  etcd: z.boolean().optional(),
  /** The view that the map opens with. The default is `applications`. */
  map: z.enum(['applications', 'nodes']).optional(),
  /** The fields that the map writes on its objects. */
  mapTopic: z.enum(TOPICS).optional(),
  /** Set it to false if the topic would give away an answer of the exercise. */
  mapTopicInExercise: z.boolean().optional(),
  /** The map gives away an answer even without a topic, so the exercise shows it only on request. */
  mapRevealsAnswers: z.boolean().optional(),
  /** The map opens with the control plane unfolded. */
  controlPlane: z.boolean().optional(),
  /** The map has little to show, so it is folded away and the terminal gets the room. */
  folded: z.boolean().optional(),
  /** The home directory has the Tea Shop's manifests, and the customer's window appears with the Service `web`. */
  shop: z.boolean().optional(),
})

const frontMatter = z.object({
  stage: workspace.optional(),
  /** The ids of the lessons that this one builds on. Only the English page has them, and build/course.ts reads them. */
  needs: z.array(z.string()).optional(),
  minutes: z.number().optional(),
  /** Search terms for which this lesson is the best result. */
  keywords: z.array(z.string()).default([]),
  /** Marks an exam page. `id` is the prefix of its questions, `size` their number in an attempt, and `pass` the passing score out of 100. */
  exam: z.object({ id: z.string(), size: z.number(), pass: z.number() }).optional(),
  /** What the Check of a case study expects, in words. It is the title of the player. */
  expectation: z.string().optional(),
  /** The page renders its own heading. */
  bare: z.boolean().default(false),
})

export const collections = {
  docs: defineCollection({
    loader: glob({
      base: './lessons',
      pattern: ['[0-9]*/*/*.mdx', 'exams/*/*.mdx', 'gallery/*/*.mdx', 'pages/*/*.mdx', 'project/*/*.mdx'],
      generateId: ({ entry }) => pageId(entry),
    }),
    schema: docsSchema({ extend: frontMatter }),
  }),
}
