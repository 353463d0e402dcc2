import { describe, expect, it } from 'vitest'
import { shareSeries } from '#model/trace/series.ts'
import { findFirstRecordWhere } from '#views/search/until.ts'
import { Story } from './trace.fixture.ts'
import { seriesIndex } from './seriesIndex.ts'
import { shareOwner } from './shareOwner.ts'

describe('the share of a framework in a nested role', () => {
  const owner = { role: 'dev/web', framework: 'marathon' }
  const story = new Story()
  story.state('master', 'before')
  story.recorder.point(story.now, story.recorder.intern(shareSeries(owner.role)), 0.5, { resource: 'cpus', weight: 1 })
  story.share(owner.role, owner.framework, 0.5)
  story.state('master', 'after')
  const trace = story.into()

  it('is distinguished from the share of the role', () => {
    const shares = seriesIndex(trace).withTopic('share')
    expect(shares.map((series) => shareOwner(trace, series))).toMatchObject([
      { role: owner.role, framework: null },
      owner,
    ])
  })

  it('stops "run until"', () => {
    const found = (framework: string) =>
      findFirstRecordWhere({ trace }, { kind: 'share', framework, above: 0.3 }, [0, Infinity])
    expect(found('marathon')).toBeGreaterThanOrEqual(0)
    expect(found('web')).toBe(-1)
  })
})
