/** The course modules and their lessons, for the menus and the home page, read from the lessons' front matter. */
import { getCollection } from 'astro:content'
import { PROJECT_STAGES, stageNumber, stagePageId } from '#exercises/project/stages.ts'
import type { Language } from '../platform/language.ts'
import { languageOf, plainId } from '../platform/paths.ts'

export interface LessonEntry {
  readonly id: string
  /** Absent for exams and for the stages of the project. */
  readonly number: number | undefined
  readonly exercise: string | undefined
  readonly title: string
  readonly description: string
  readonly minutes: number
  /** Set if it is not the folder in the page's URL. */
  readonly chapter?: string | undefined
}

export interface Module {
  readonly title: string
  readonly lessons: readonly LessonEntry[]
}

/** By folder name. */
const TITLES: Readonly<Record<string, Readonly<Record<Language, string>>>> = {
  'before-the-cluster': { en: 'Getting started', 'zh-cn': '入门' },
  pods: { en: 'Pods', 'zh-cn': 'Pod' },
  api: { en: 'The Kubernetes API', 'zh-cn': 'Kubernetes API' },
  workloads: { en: 'Workloads', 'zh-cn': '工作负载' },
  configuration: { en: 'Configuration', 'zh-cn': '配置' },
  scheduling: { en: 'Scheduling', 'zh-cn': '调度' },
  networking: { en: 'Networking', 'zh-cn': '网络' },
  storage: { en: 'Storage', 'zh-cn': '存储' },
  extending: { en: 'Extending Kubernetes', 'zh-cn': '扩展 Kubernetes' },
  'control-plane': { en: 'Control plane', 'zh-cn': '控制平面' },
  security: { en: 'Security', 'zh-cn': '安全' },
  troubleshooting: { en: 'Troubleshooting', 'zh-cn': '故障排查' },
  exams: { en: 'Practice exams', 'zh-cn': '模拟考试' },
  beyond: { en: 'Testing and going live', 'zh-cn': '测试与上线' },
}

const languageOfId = (id: string): Language => languageOf(id.split('/')[0])

function titleOf(folder: string, language: Language): string {
  const title = TITLES[folder]
  if (!title) throw new Error(`The module ${folder} has no title: add it to TITLES in lessons/site/build/curriculum.ts`)
  return title[language]
}

/** A lesson's front matter, validated by `content.config.ts`. */
interface Page {
  readonly id: string
  readonly data: {
    readonly title: string
    readonly description?: string
    readonly lesson?: number
    readonly chapter?: string
    readonly minutes?: number
    readonly stage?: { readonly exercise?: string }
    readonly exam?: { readonly id: string }
  }
}

/** Exams, refreshers and lessons between two numbers have a place in the order, but show no number. */
export const shownNumber = (id: string, lesson: number | undefined): number | undefined =>
  Number.isInteger(lesson) && !plainId(id).startsWith('exams/') ? lesson : undefined

/** Sorted by lesson number, which is unique across modules. */
export async function lessonsIn(language: Language): Promise<readonly LessonEntry[]> {
  const pages = (await getCollection('docs')) as readonly Page[]
  return pages
    .filter(({ id, data }) => data.lesson !== undefined && languageOfId(id) === language)
    .toSorted((a, b) => a.data.lesson! - b.data.lesson!)
    .map(({ id, data: { title, description = '', minutes = 0, stage, exam, lesson, chapter } }) => ({
      id: plainId(id),
      number: shownNumber(id, lesson),
      chapter,
      exercise: stage?.exercise ?? exam?.id,
      title,
      description,
      minutes,
    }))
}

const folderOf = ({ id, chapter }: LessonEntry): string => chapter ?? id.split('/')[0]!

const STAGE_TITLES: Readonly<Record<Language, (number: number, title: string) => string>> = {
  en: (number, title) => `Project ${number}: ${title}`,
  'zh-cn': (number, title) => `项目 ${number}：${title}`,
}

/** The stages of the project with which a module ends. */
function stagesAfter(folder: string, pages: readonly Page[], language: Language): readonly LessonEntry[] {
  return PROJECT_STAGES.filter(({ chapter }) => chapter === folder).map((stage) => {
    const id = stagePageId(stage.id)
    const page = pages.find((candidate) => plainId(candidate.id) === id && languageOfId(candidate.id) === language)
    if (!page) throw new Error(`The stage ${stage.id} has no ${language}.mdx: add it under lessons/project/`)
    const { description = '', minutes = 0 } = page.data
    const title = STAGE_TITLES[language](stageNumber(stage.id), page.data.title)
    return { id, number: undefined, exercise: id, title, description, minutes }
  })
}

export async function modulesIn(language: Language): Promise<readonly Module[]> {
  const pages = (await getCollection('docs')) as readonly Page[]
  const lessons = await lessonsIn(language)
  return [...new Set(lessons.map(folderOf))].map((folder) => ({
    title: titleOf(folder, language),
    lessons: [...lessons.filter((lesson) => folderOf(lesson) === folder), ...stagesAfter(folder, pages, language)],
  }))
}

/** The lessons and the stages of the project. */
export const readingOrder = async (language: Language): Promise<readonly LessonEntry[]> =>
  (await modulesIn(language)).flatMap(({ lessons }) => lessons)

/** The number of the last lesson before a page that has none itself. */
export async function lessonBefore(page: string): Promise<number | undefined> {
  const pages = await readingOrder('en')
  const position = pages.findIndex(({ id }) => id === page)
  return pages.findLast(({ number }, index) => index < position && number !== undefined)?.number
}

/** The anchor of a lesson's summary. */
export const RECAP_ANCHORS: Readonly<Record<Language, string>> = { en: 'recap', 'zh-cn': '小结' }
