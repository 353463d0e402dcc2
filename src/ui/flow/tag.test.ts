import { range } from 'd3'
import { expect, it } from 'vitest'
import { onTwoLines } from './tag.ts'

it.each(['0.5 CPUs short', '✕ 0.25 CPUs short', '缺 0.5 个 CPU'])('breaks "%s" only between its words', (text) => {
  for (const width of range(36, 120, 2))
    for (const line of onTwoLines(text, width)) expect(` ${text} `, `${width} px`).toContain(` ${line} `)
})

it('keeps a comparison of shares on one line', () => {
  for (const width of range(70, 160, 2))
    expect(onTwoLines('lower share, 44% < 67%', width), `${width} px`).toContainEqual(
      expect.stringContaining('44% < 67%'),
    )
})
