import { expect, it } from 'vitest'
import { EntryReader } from './entries.ts'

it('normalizes quotes and spaces that first appear late in a log', () => {
  const entries: string[] = []
  const reader = new EntryReader((text) => entries.push(text))
  reader.write('I0101 10:00:00.000000 1 master.cpp:1] Sending offers\n'.repeat(1000))
  reader.write('I0101 10:00:01.000000 1 slave.cpp:1] Launching\u00A0task ‘t’\n')
  reader.end()
  expect(entries.at(-1)).toContain("Launching task 't'")
})
