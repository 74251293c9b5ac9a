/** The stored record, the schedule, the skills and the next step, on a course of eight small chapters. */
import { afterAll, beforeEach, describe, expect, test, vi } from 'vitest'
import { memoryStorage } from '../../../../tests/helpers/memory-storage.ts'
import { store, storedNames } from '../../platform/storage.ts'
import { keepIfBest } from '../../session/best-session.ts'
import { addResults } from '../drills/progress.ts'
import { progressIn, saveProgress } from '../progress/progress.ts'
import { eraseAllProgress, exportAllProgress, importAllProgress } from '../progress-menu/progress-file.ts'
import { saveWork } from '../promises/work.ts'
import { secondsFor } from './catalogue.ts'
import { loadLearner } from './learner.ts'
import { nextStepFor, stepAfter } from './next-step.ts'
import { planReview } from './plan.ts'
import { answerQuiz } from './quizzes.ts'
import { addPractice, loadPractice } from './record.ts'
import { rotatedOptions, variantAfter } from './repetition.ts'
import { answersTo, dueTasks, nextDueDay, retention } from './schedule.ts'
import { resultsOf, skillOfCompetency, skillOfLesson } from './skills.ts'

const chapterOf = (title, ids) => ({ title, pages: ids.map((id) => ({ id, title: id, exercise: id, isLesson: true })) })
const tested = [...'abcdefgh'].map((name) => chapterOf(name, [`${name}/one`, `${name}/two`]))
const chapters = [...tested, chapterOf('last', ['security/rbac'])]
const catalogue = {
  chapters,
  paths: { core: { pages: chapters.flatMap(({ pages }) => pages.map(({ id }) => id)) } },
  tasks: tested
    .flatMap(({ pages }) => pages)
    .flatMap(({ id }) =>
      ['fix', 'predict'].map((kind) => ({
        id: `${id}/${kind}`,
        lesson: id,
        kind,
        placement: true,
        variants: 3,
        caseCount: 1,
      })),
    ),
  examTasks: [{ id: 'cka/new', lesson: 'a/one', former: { ids: ['cka/old'] } }],
  exams: { cka: [] },
}

const learner = () => loadLearner(catalogue)
const goTo = (day, hour = 12) => vi.spyOn(Date, 'now').mockReturnValue(new Date(2027, 0, day, hour).getTime())
const answer = (task, outcome, source = 'review') =>
  addPractice({ answers: [{ task, at: Date.now(), outcome, source }] })
const solve = (...ids) => ids.map((id) => saveProgress(id, { done: true }))
const due = () => dueTasks(learner()).map(({ task }) => task.id)
const marksOf = (id) => skillOfLesson(id, resultsOf(learner())).results.map(({ source, mark }) => `${source} ${mark}`)
const planned = () => planReview(learner()).tasks.map(({ id }) => id)
const place = (start, outcomes) => {
  for (const [lesson, outcome] of Object.entries(outcomes)) answer(`${lesson}/predict`, outcome, 'placement')
  addPractice({ placement: { startedAt: 1, start } })
}
const levelOf = (id) => skillOfLesson(id, resultsOf(learner())).level
const step = (from) => {
  const found = from ? stepAfter(learner(), from) : nextStepFor(learner())
  return `${found.type} ${found.page?.id ?? ''}`.trim()
}

beforeEach(() => {
  for (const area of ['localStorage', 'sessionStorage']) vi.stubGlobal(area, memoryStorage())
  goTo(1)
})

afterAll(() => {
  vi.unstubAllGlobals()
  vi.restoreAllMocks()
})

describe('the record', () => {
  test('survives export, erasing and import, and a second import adds nothing', () => {
    answer('a/one/fix', 'helped')
    answerQuiz('a/one', 0, 2, true)
    addPractice({ placement: { startedAt: 5, start: 'c/one' } })
    const before = loadPractice()
    const file = exportAllProgress()
    eraseAllProgress()
    expect(loadPractice()).toMatchObject({ answers: [], quizzes: [] })
    expect([importAllProgress(file), importAllProgress(file)]).toEqual([true, true])
    expect(loadPractice()).toEqual(before)
  })

  test('an import restores everything that erasing has removed, and keeps a better solution', () => {
    const keep = (score) => keepIfBest('a/one', { score, session: { preset: 'exercise:a/one', actions: [score] } })
    const stored = () =>
      storedNames()
        .toSorted()
        .map((name) => [name, JSON.parse(localStorage.getItem(`kubefold.${name}`))])
    saveProgress('a/one', { done: true, points: 0 })
    answer('a/one/fix', 'solved')
    addResults([{ code: 'x', at: 1, causes: [{ topic: 'rbac', hints: 0, isSolved: false }] }])
    store('localStorage', 'last-lesson', 'b/one')
    keep(0.5)
    const before = stored()
    const file = exportAllProgress()
    eraseAllProgress()
    expect([stored(), step()]).toEqual([[], 'begin a/one'])
    importAllProgress(file)
    expect(stored()).toEqual(expect.arrayContaining(before))
    keep(1)
    importAllProgress(file)
    expect(JSON.parse(exportAllProgress()).solutions['best.exercise:a/one'].score).toBe(1)
  })

  test('a file cannot store a solution under another key', () => {
    const solutions = { progress: { score: 1, session: { preset: 'x' } } }
    expect(importAllProgress(JSON.stringify({ format: 'kubefold progress 2', exercises: {}, solutions }))).toBe(false)
  })

  test('a placement stays until another test is finished', () => {
    addPractice({ placement: { startedAt: 5, start: 'c/one' } })
    addPractice({ testStartedAt: 9 })
    expect(step()).toBe('placed c/one')
  })

  test('an import keeps the answers of both browsers, and a file without a record changes none', () => {
    answer('a/one/fix', 'failed')
    const file = exportAllProgress()
    eraseAllProgress()
    goTo(2)
    answer('a/one/fix', 'solved')
    importAllProgress(file)
    expect(importAllProgress('{"format":"kubefold progress 1","exercises":{}}')).toBe(true)
    expect(loadPractice().answers.map(({ outcome }) => outcome)).toEqual(['failed', 'solved'])
  })

  test('a file with an unknown record is rejected as a whole', () => {
    const file = { format: 'kubefold progress 1', exercises: { a: { done: true } }, practice: { format: 'x' } }
    expect([importAllProgress(JSON.stringify(file)), progressIn('a').done]).toEqual([false, false])
  })

  test.each([{ hints: [null] }, { met: 'abc' }, { done: 'no' }, { answers: { a: {} } }, { points: 'x' }])(
    'a file with the progress %j is rejected, and the pages still open',
    (damaged) => {
      const file = { format: 'kubefold progress 1', exercises: { 'a/one': damaged } }
      expect([importAllProgress(JSON.stringify(file)), step()]).toEqual([false, 'begin a/one'])
    },
  )

  test('damaged answers are skipped, and a later format is not overwritten', () => {
    const good = { task: 'a/one/fix', at: 1, outcome: 'solved', source: 'review' }
    const answers = [null, { ...good, at: 9e15 }, { ...good, outcome: 'x' }, good]
    store('localStorage', 'practice', { format: 'kubefold practice 1', answers, quizzes: [7], placement: 'x' })
    expect(loadPractice()).toEqual({ format: 'kubefold practice 2', answers: [good], quizzes: [] })
    store('localStorage', 'practice', { format: 'kubefold practice 3' })
    expect(answer('a/one/fix', 'solved')).toBe(false)
  })

  test('the first try at a question counts for a day', () => {
    answerQuiz('a/one', 0, 1, false)
    answerQuiz('a/one', 0, 2, true)
    expect(loadPractice().quizzes).toMatchObject([{ choice: 2, isCorrect: false }])
    goTo(3)
    answerQuiz('a/one', 0, 2, true)
    expect(loadPractice().quizzes).toMatchObject([{ choice: 2, isCorrect: true }])
  })
})

describe('the schedule', () => {
  test('a lesson is due once a task of its exercise is met or a question is answered', () => {
    expect(due()).toEqual([])
    saveProgress('b/one', { met: ['first'] })
    answerQuiz('a/two', 0, 0, false)
    expect(due()).toEqual(['a/two/fix', 'a/two/predict', 'b/one/fix', 'b/one/predict'])
  })

  test('a missed task is due from the next morning, before new ones, and a solved one later', () => {
    solve('b/one')
    goTo(1, 22)
    answer('b/one/fix', 'solved')
    answer('b/one/predict', 'failed')
    expect([due(), nextDueDay(learner())]).toEqual([[], new Date(2027, 0, 2).getTime()])
    solve('a/one')
    goTo(2, 7)
    expect(due()).toEqual(['b/one/predict', 'a/one/fix', 'a/one/predict'])
  })

  test('each success lengthens the interval, and brings another variant', () => {
    const days = []
    const variants = []
    solve('a/one')
    for (let day = 1; days.length < 4 && day < 365; day++) {
      goTo(day)
      if (!due().includes('a/one/fix')) continue
      days.push(day)
      variants.push(variantAfter(answersTo(learner(), 'a/one/fix'), catalogue.tasks[0], Date.now()))
      answer('a/one/fix', 'solved')
    }
    expect(days[1] - days[0]).toBeGreaterThan(1)
    expect(days[2] - days[1]).toBeGreaterThan(days[1] - days[0])
    expect(days[3] - days[2]).toBeGreaterThan(days[2] - days[1])
    expect(new Set(variants.slice(0, 3)).size).toBe(3)
  })

  // Only the answers are stored, so a change of these numbers moves the tasks of every learner.
  test.each([
    [{ 1: 'failed' }, 1, 0.5518],
    [{ 1: 'helped' }, 2, 0.7179],
    [{ 1: 'solved' }, 3, 0.7744],
    [{ 1: 'solved', 4: 'failed', 5: 'repaired' }, 2, 0.7461],
    [{ 1: 'solved', 4: 'solved', 18: 'solved' }, 57, 0.9758],
    [{ 1: 'solved', 4: 'solved', 18: 'solved', 75: 'solved', 271: 'solved' }, 365, 0.9974],
  ])('after the answers %j by day, a task is due in %i days', (outcomes, interval, retentionAfterTenDays) => {
    solve('a/one')
    let lastDay = 0
    for (const [day, outcome] of Object.entries(outcomes)) {
      lastDay = Number(day)
      goTo(lastDay)
      answer('a/one/fix', outcome)
    }
    expect(nextDueDay(learner())).toBe(new Date(2027, 0, lastDay + interval).getTime())
    goTo(lastDay + 10, 23)
    expect(retention(answersTo(learner(), 'a/one/fix'), Date.now())).toBeCloseTo(retentionAfterTenDays, 3)
  })

  test('a review takes up to five minutes, and mixes lessons', () => {
    solve('a/one', 'a/two', 'b/one', 'b/two')
    const { tasks } = planReview(learner())
    expect(tasks.slice(0, 3).map(({ lesson }) => lesson)).toEqual(['a/one', 'a/two', 'b/one'])
    expect(tasks.reduce((sum, task) => sum + secondsFor(task), 0)).toSatisfy((total) => total > 240 && total <= 300)
  })

  test('missed tasks come before those that are longer overdue', () => {
    for (const lesson of ['a/one', 'a/two', 'b/one', 'b/two']) answer(`${lesson}/fix`, 'solved')
    goTo(9)
    answer('b/two/predict', 'skipped')
    goTo(11)
    expect(planned()[0]).toBe('b/two/predict')
  })

  test('weak lessons come first, also after the miss is corrected, and lessons passed in the placement test last', () => {
    place('h/one', { 'a/one': 'solved' })
    solve('b/one')
    answer('g/one/predict', 'failed')
    goTo(2)
    answer('g/one/predict', 'solved')
    goTo(3)
    expect(planned().slice(0, 3)).toEqual(['g/one/fix', 'b/one/fix', 'b/one/predict'])
  })

  test('a review keeps its tasks whatever is answered, so a reload resumes it', () => {
    solve('a/one', 'a/two', 'b/one', 'b/two', 'c/one')
    for (const isExtra of [false, true]) {
      const { tasks } = planReview(learner())
      for (const [answered, { id }] of tasks.entries()) {
        expect(planReview(learner())).toEqual({ tasks, answered, isExtra })
        goTo(1, 12 + loadPractice().answers.length)
        answer(id, answered % 2 === 0 ? 'failed' : 'solved')
      }
    }
  })

  test('a lesson that is solved after the review does not reopen it', () => {
    solve('b/one', 'b/two', 'c/one')
    for (const id of planned()) answer(id, 'solved')
    solve('a/one')
    expect(planReview(learner())).toMatchObject({ answered: 0, isExtra: true })
  })

  test('a missed prediction returns as the same case with other names, and the placement test asks the first case', () => {
    const task = { ...catalogue.tasks[1], variants: 6, caseCount: 2 }
    for (let seed = 0; seed < 30; seed++) {
      const following = (variant, outcome) => variantAfter([{ variant, outcome }], task, seed, 'review')
      expect([following(1, 'failed'), following(5, 'failed'), following(2, 'skipped')]).toEqual([3, 1, 4])
      expect(variantAfter([], task, seed, 'placement') % 2).toBe(0)
    }
  })

  test('a repaired mistake brings a task back sooner', () => {
    answer('a/one/fix', 'solved')
    answer('a/one/predict', 'repaired')
    goTo(3)
    expect(due()).toEqual(['a/one/predict'])
  })

  test.each([2, 3, 6])(
    'after any of %i variants of a prediction, every variant and position is as likely',
    (variants) => {
      const task = { ...catalogue.tasks[1], variants }
      const card = { options: [...'xyz'].map((output) => ({ output })), answer: 'x' }
      const counts = new Map()
      const rounds = 30_000
      let previous = 0
      for (let day = 0; day < rounds; day++) {
        const seed = Date.UTC(2027, 0, day)
        const variant = variantAfter([{ variant: previous, outcome: 'solved' }], task, seed)
        const order = rotatedOptions(card, seed).map(({ output }) => output)
        const key = `${previous} ${variant} ${order.join('')}`
        counts.set(key, (counts.get(key) ?? 0) + 1)
        previous = variant
      }
      expect(counts.size).toBe(variants * variants * 3)
      for (const count of counts.values()) expect(Math.abs((count * counts.size) / rounds - 1)).toBeLessThan(0.25)
    },
  )

  test('the placement test makes only the lessons that were passed due', () => {
    answer('a/one/fix', 'solved', 'placement')
    answer('f/one/fix', 'failed', 'placement')
    addPractice({ placement: { startedAt: 1, start: 'c/one' } })
    goTo(9)
    expect(due()).toEqual(['a/one/fix', 'a/one/predict'])
  })
})

describe('skills', () => {
  test('a lesson becomes solid through two reviews, and fades without them', () => {
    expect(levelOf('a/one')).toBe('untried')
    solve('a/one')
    answer('a/one/fix', 'solved')
    expect(levelOf('a/one')).toBe('learning')
    answer('a/one/predict', 'solved')
    expect(levelOf('a/one')).toBe('solid')
    goTo(60)
    expect([levelOf('a/one'), marksOf('a/one')]).toEqual([
      'learning',
      ['exercise right', 'review faded', 'review faded'],
    ])
    answer('a/one/fix', 'failed')
    expect(levelOf('a/one')).toBe('learning')
    answer('a/one/predict', 'failed')
    expect(levelOf('a/one')).toBe('weak')
  })

  test.each(['helped', 'repaired', 'failed'])('a lesson is not solid while a task is %s', (outcome) => {
    answerQuiz('a/one', 0, 0, true)
    answer('a/one/predict', 'solved')
    answer('a/one/fix', outcome)
    expect(levelOf('a/one')).toBe('learning')
  })

  test('predictions alone do not make a lesson solid', () => {
    const prediction = { source: 'review', lesson: 'x', mark: 'right', isInTerminal: false }
    expect(skillOfLesson('x', [prediction, prediction]).level).toBe('learning')
  })

  test('the exercise makes good the misses of the placement test', () => {
    answer('a/one/fix', 'skipped', 'placement')
    answer('a/one/predict', 'failed', 'placement')
    expect(levelOf('a/one')).toBe('weak')
    solve('a/one')
    expect([levelOf('a/one'), marksOf('a/one')]).toEqual(['learning', ['exercise right']])
  })

  test('a drill counts for the lesson of its topic', () => {
    addResults([{ code: 'x', at: 1, causes: [{ topic: 'rbac', hints: 0, isSolved: false }] }])
    expect(levelOf('security/rbac')).toBe('weak')
  })

  test('an exam question counts, also under a former id, for the competencies that list it', () => {
    saveProgress('cka', { met: ['cka/old'] })
    const levelWith = (tasks) => skillOfCompetency({ lessons: ['a/one'], tasks }, resultsOf(learner())).level
    expect([levelOf('a/one'), levelWith(['cka/new']), levelWith([])]).toEqual(['learning', 'learning', 'untried'])
  })

  test('only a lesson that was passed in the placement test is probably known, and reviews make it solid', () => {
    answer('b/one/fix', 'solved', 'placement')
    addPractice({ placement: { startedAt: 1, start: 'c/one' } })
    expect([levelOf('b/one'), levelOf('b/two')]).toEqual(['assumed', 'untried'])
    goTo(4)
    answer('b/one/fix', 'solved')
    answer('b/one/predict', 'solved')
    expect(levelOf('b/one')).toBe('solid')
    goTo(3000)
    expect(levelOf('b/one')).toBe('learning')
  })

  test('only the latest answer counts, and a review makes good an earlier quiz but not a later one', () => {
    answerQuiz('a/one', 0, 0, false)
    answer('a/one/fix', 'failed')
    goTo(2)
    answer('a/one/fix', 'solved')
    answer('a/one/predict', 'solved')
    expect([levelOf('a/one'), marksOf('a/one')]).toEqual(['solid', ['review right', 'review right']])
    goTo(3)
    answerQuiz('a/one', 0, 0, false)
    expect([levelOf('a/one'), marksOf('a/one')[0]]).toEqual(['learning', 'quiz missed'])
  })
})

describe('the next step', () => {
  test('is the next open exercise, and a review once a day after three lessons', () => {
    expect(step()).toBe('begin a/one')
    solve('a/one', 'a/two')
    expect([step('a/two'), step()]).toEqual(['continue b/one', 'continue b/one'])
    solve('b/one')
    expect([step('b/one'), step()]).toEqual(['continue b/two', 'review'])
    answer('a/one/fix', 'solved')
    expect(step()).toBe('continue b/two')
  })

  test('after an exercise is the next lesson, despite a missed question or a placement further on', () => {
    answerQuiz('a/one', 0, 0, false)
    solve('a/two')
    expect([step('a/two'), step()]).toEqual(['continue b/one', 'weak a/one'])
    place('f/one', { 'b/one': 'solved', 'f/one': 'skipped' })
    expect([step('a/two'), step()]).toEqual(['continue b/two', 'gap f/one'])
  })

  test('skips only what was passed, also if an earlier release stored a later start', () => {
    place('c/one', { 'a/two': 'solved', 'c/one': 'skipped', 'f/one': 'skipped' })
    expect(step()).toBe('begin a/one')
    solve('a/one')
    expect([step('a/one'), step()]).toEqual(['continue b/one', 'continue b/one'])
  })

  test('returns to the untested lessons once those after the start are solved', () => {
    place('h/two', { 'a/one': 'solved', 'h/two': 'skipped' })
    solve('h/two', 'security/rbac')
    expect(step('security/rbac')).toBe('continue a/two')
  })

  test('is each gap of the placement test, then a lesson with a miss, wherever it is', () => {
    place('c/one', { 'a/one': 'solved', 'c/one': 'skipped', 'c/two': 'solved', 'f/one': 'failed' })
    answer('h/two/fix', 'failed')
    expect(step()).toBe('gap c/one')
    solve('c/one')
    expect(step('c/one')).toBe('gap f/one')
    solve('f/one')
    expect([step('f/one'), step()]).toEqual(['continue f/two', 'weak h/two'])
    solve('h/two')
    expect(step('c/one')).toBe('continue d/one')
  })

  test('follows the course for a beginner, who has missed most of the placement test', () => {
    place('a/one', { 'a/two': 'skipped', 'c/one': 'skipped', 'f/one': 'skipped' })
    expect(step()).toBe('begin a/one')
    solve('a/one', 'a/two')
    expect(step('a/two')).toBe('continue b/one')
  })

  test('is never a solid lesson, or a page that was only opened', () => {
    solve('a/one')
    for (const kind of ['fix', 'predict']) answer(`a/two/${kind}`, 'solved')
    store('localStorage', 'last-lesson', 'g/one')
    expect(step()).toBe('continue b/one')
    saveProgress('g/one', { met: ['first'] })
    expect(step()).toBe('continue g/one')
  })

  test('is a drill once everything is solved and reviewed', () => {
    solve(...catalogue.chapters.flatMap(({ pages }) => pages.map(({ id }) => id)))
    answer('a/one/fix', 'solved')
    expect(step()).toBe('drills')
  })
})

test('a kept promise counts for the lesson that shows it, and its hints count as help', () => {
  const page = { id: 'a/one', exercise: 'a/one', isLesson: true, promises: ['promise/open'] }
  const marks = () =>
    resultsOf(loadLearner({ ...catalogue, tasks: [], chapters: [{ pages: [page] }] })).map(
      ({ lesson, source, mark }) => `${lesson} ${source} ${mark}`,
    )
  saveWork('open', { files: { 'web.yaml': '' } })
  expect(marks()).toEqual([])
  saveWork('open', { kept: { 'web.yaml': '' } })
  expect(marks()).toEqual(['a/one promise right'])
  saveWork('open', { hints: 1 })
  expect(marks()).toEqual(['a/one promise helped'])
})

test('a promise that two lessons show counts once, and for the second only if that has another result', () => {
  const ids = ['a/one', 'a/two']
  const pages = ids.map((id) => ({ id, exercise: id, isLesson: true, promises: ['promise/open'] }))
  const results = () => resultsOf(loadLearner({ ...catalogue, tasks: [], chapters: [{ pages }] }))
  const promisesIn = (some) => some.filter(({ source }) => source === 'promise').map(({ lesson }) => lesson)
  saveWork('open', { kept: { 'web.yaml': '' } })
  expect(promisesIn(results())).toEqual(['a/one'])
  for (const id of ids) saveProgress(id, { done: true })
  expect(promisesIn(results())).toEqual(ids)
  expect(promisesIn(skillOfCompetency({ lessons: ids, tasks: [] }, results()).results)).toHaveLength(1)
})
