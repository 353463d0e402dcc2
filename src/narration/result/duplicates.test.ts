// @module-tag long
import { expect, it } from 'vitest'
import { judge } from './blame.fixture.ts'
import { resultOfCase } from './result.fixture.ts'

it.each(['gone-with-old-duplicates', 'old-duplicate-cut-off-again', 'gone-after-healed-cut'])(
  'does not blame a second fault for a process that BCS had already replaced: %s',
  (name) => {
    const pause = resultOfCase(name)
    expect(pause.lines.join('\n')).toContain('serving instead of')
    expect(judge(pause), pause.lines.join('\n')).toMatchObject({ blamed: [], misnamed: [], unexplained: [] })
  },
)

it('does not describe a duplicated message as a duplicate process', () => {
  const { lines } = resultOfCase('duplicated-health-check')
  expect(lines).toContain('A message is duplicated')
  expect(lines.join('\n')).not.toMatch(/processes|\{/)
})
