import { describe, expect, it } from 'vitest'
import { entryKey, MESSAGE_ENTRIES, messageEntry } from './index.ts'

describe('the message catalogue', () => {
  it('has one entry for each name and pair of roles', () => {
    const keys = MESSAGE_ENTRIES.map(({ name, from, to }) => entryKey(name, from, to))
    expect(keys.filter((key, at) => keys.indexOf(key) !== at)).toEqual([])
  })

  it('finds an entry only by its name and both roles', () => {
    expect(messageEntry('ACCEPT', 'driver', 'master')).toMatchObject({ depth: 1, step: 6 })
    expect(messageEntry('ACCEPT', 'master', 'driver')).toBeUndefined()
  })

  it('has a source for every message', () => {
    expect(MESSAGE_ENTRIES.filter(({ receipt }) => receipt.source.trim() === '')).toEqual([])
  })

  it('has steps of the figure only for messages of the first depth', () => {
    const numbered = MESSAGE_ENTRIES.filter(({ step }) => step !== undefined)
    expect(numbered.every(({ depth }) => depth === 1)).toBe(true)
    expect(MESSAGE_ENTRIES.filter(({ depth }) => depth === 1).every(({ step }) => step !== undefined)).toBe(true)
  })
})

it.each([
  ['ACKNOWLEDGE', 'master', 'sched.cpp: SchedulerProcess::acknowledgeStatusUpdate'],
  ['resume', 'updates', 'slave.cpp: registered'],
  ['201', 'client', 'AppsResource.scala: create'],
])('%s first cites the function that a plain launch uses', (name, to, source) => {
  const { receipt } = MESSAGE_ENTRIES.find((entry) => entry.name === name && entry.to === to)
  expect(receipt.source.split(', ')[0]).toBe(source)
})
