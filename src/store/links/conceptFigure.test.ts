import { describe, expect, it } from 'vitest'
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { viewOfPart } from '#model/lesson/lessonView.ts'
import { parseLesson } from '#model/lesson/parse.ts'
import { nearApp } from '../nearApp.fixture.ts'
import { openLink } from './openLink.ts'
import { parseWorkspaceQuery } from './workspaceQuery.ts'

describe('stored data that names the figure `concept`', () => {
  it.each(['view=concept', 'view=concept&depth=2'])('opens in the sequence diagram: a link with %s', async (query) => {
    const { app } = nearApp()
    app.intents.setView({ figure: 'overview' })
    await openLink(app.opener, `#/s/first-app?v=1&${query}`, { restore: false })
    expect(app.store.getState()).toMatchObject({ view: { figure: 'sequence' }, notices: [] })
  })

  it('opens in the sequence diagram: the address of a workspace', () => {
    expect(parseWorkspaceQuery('#/w/one?view=concept&depth=2').view).toMatchObject({ figure: 'sequence', depth: 2 })
  })

  it('opens in the sequence diagram: a lesson, and each of its parts', () => {
    const views = [undefined, { figure: 'overview' }, { figure: 'concept', depth: 2 }]
    const parts = views.map((view) => ({ text: 'Look', ...(view && { view }) }))
    const stored = {
      version: 1,
      kind: 'lesson',
      title: 'Layers',
      scenario: FIRST_APP,
      view: { figure: 'concept' },
      parts,
    }
    const { value: lesson } = parseLesson(stored)
    expect(parts.map((_, index) => viewOfPart(lesson, index))).toEqual([
      { figure: 'sequence' },
      { figure: 'overview' },
      { figure: 'sequence', depth: 2 },
    ])
  })
})
