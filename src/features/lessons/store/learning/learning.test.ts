import { describe, expect, it } from 'vitest'
import { withProgress } from './learningMerge.ts'
import { createLearningStore, NOTHING_LEARNT, parseLearning, printLearning } from './learning.ts'
import { clearLearning, saveProgress } from './saveProgress.ts'

/** In a lesson without questions. */
function saveReachedPart(store, id: string, part: number, length: number): void {
  saveProgress(store, { id, parts: Array.from({ length }, () => ({})) }, part)
}

const PREDICTED = { predicted: { offered: { right: 1, wrong: 0 } } }

function memory() {
  const kept = new Map<string, string>()
  return {
    kept,
    getItem: (key: string) => kept.get(key) ?? null,
    setItem: (key: string, value: string) => void kept.set(key, value),
    removeItem: (key: string) => void kept.delete(key),
  }
}

const makeLearning = (storage: ReturnType<typeof memory>) => createLearningStore(storage, () => undefined).store

describe('a learner’s progress', () => {
  it('survives a reload', () => {
    const storage = memory()
    const store = makeLearning(storage)
    saveReachedPart(store, 'twelve-steps', 3, 14)
    expect(makeLearning(storage).getState()).toEqual(store.getState())
    expect(store.getState().lessons['twelve-steps']).toEqual({ reached: 4, done: false })
  })

  it('never decreases, and is complete at the last step', () => {
    const store = makeLearning(memory())
    saveReachedPart(store, 'a', 4, 5)
    saveReachedPart(store, 'a', 1, 5)
    expect(store.getState().lessons['a']).toEqual({ reached: 5, done: true })
  })

  it('is cleared on request', () => {
    const store = makeLearning(memory())
    saveReachedPart(store, 'a', 4, 5)
    clearLearning(store)
    expect(store.getState()).toEqual({ ...NOTHING_LEARNT, cleared: 1 })
  })

  it('is restored from its exported text', () => {
    const store = makeLearning(memory())
    saveReachedPart(store, 'a', 4, 5)
    store.setState({ ...PREDICTED, missed: { k1: ['answer:3:O1'] } })
    expect(parseLearning(printLearning(store.getState()))).toEqual(store.getState())
  })

  it.each(['', '[]', 'null', '{"version":2}', '{"lessons":{}}', '<b>'])('cannot be parsed from %s', (text) => {
    expect(parseLearning(text)).toBeNull()
  })

  it('is validated and limited when it comes from a file', () => {
    const text = JSON.stringify({
      version: 1,
      current: 7,
      lessons: { a: { reached: -4, done: 'yes' }, ['x'.repeat(1000)]: { reached: 1, done: true }, b: 3 },
      predicted: [],
      missed: { a: ['x', 7, 'y'.repeat(1000)], ['k'.repeat(1000)]: ['x'], b: 'z' },
    })
    expect(parseLearning(text)).toEqual({
      ...NOTHING_LEARNT,
      lessons: { a: { reached: 0, done: false } },
      missed: { a: ['x'] },
    })
  })
})

describe('progress in two tabs', () => {
  it('is merged: neither tab removes progress of the other', () => {
    const storage = memory()
    const [one, other] = [makeLearning(storage), makeLearning(storage)]
    saveReachedPart(one, 'a', 4, 9)
    one.setState(PREDICTED)
    saveReachedPart(other, 'b', 2, 9)
    const { lessons, predicted } = makeLearning(storage).getState()
    expect(lessons).toEqual({ a: { reached: 5, done: false }, b: { reached: 3, done: false } })
    expect(predicted).toEqual({ offered: { right: 1, wrong: 0 } })
  })

  it('keeps the predictions of an earlier release until a tab clears them', () => {
    const storage = memory()
    storage.setItem('mesoscope.learning', printLearning({ ...NOTHING_LEARNT, ...PREDICTED, missed: { k: ['q'] } }))
    const [one, other] = [makeLearning(storage), makeLearning(storage)]
    saveReachedPart(one, 'a', 4, 9)
    saveReachedPart(other, 'b', 2, 9)
    expect(makeLearning(storage).getState()).toMatchObject({ ...PREDICTED, missed: { k: ['q'] } })
    clearLearning(one)
    saveReachedPart(other, 'b', 3, 9)
    const { predicted, missed } = makeLearning(storage).getState()
    expect([predicted, missed]).toEqual([{}, {}])
  })

  it('is not restored by a tab that was open before it was cleared', () => {
    const storage = memory()
    const [one, other] = [makeLearning(storage), makeLearning(storage)]
    saveReachedPart(one, 'a', 4, 9)
    clearLearning(one)
    saveReachedPart(other, 'b', 2, 9)
    expect(makeLearning(storage).getState().lessons).toEqual({ b: { reached: 3, done: false } })
  })
})

describe('imported progress', () => {
  it('is merged with the existing progress, keeping the higher of each', () => {
    const own = { ...NOTHING_LEARNT, lessons: { a: { reached: 9, done: true }, b: { reached: 1, done: false } } }
    const file = { ...NOTHING_LEARNT, lessons: { b: { reached: 3, done: false } }, missed: { k: ['q'] } }
    const merged = withProgress(own, file)
    expect(merged.lessons).toEqual({ a: { reached: 9, done: true }, b: { reached: 3, done: false } })
    expect(merged.missed).toEqual({ k: ['q'] })
  })
})

describe('unreadable progress', () => {
  it('from a newer version is left unchanged', () => {
    const storage = memory()
    const newer = '{"version":2,"lessons":{"a":{"reached":3}}}'
    storage.setItem('mesoscope.learning', newer)
    saveReachedPart(makeLearning(storage), 'b', 0, 9)
    expect(storage.getItem('mesoscope.learning')).toBe(newer)
    expect(makeLearning(storage).getState().lessons['b']?.reached).toBe(1)
  })

  it('is backed up before the first write, and reported', () => {
    const storage = memory()
    storage.setItem('mesoscope.learning', '{"version":1,"less')
    const result: string[] = []
    saveReachedPart(createLearningStore(storage, (trouble) => void result.push(trouble)).store, 'b', 0, 9)
    expect([...storage.kept.values()]).toContain('{"version":1,"less')
    expect(result).toEqual(['aside'])
  })
})
