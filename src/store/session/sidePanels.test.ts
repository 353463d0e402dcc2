import { TWO_FRAMEWORKS } from '#content/scenarios/two-frameworks.ts'
import { describe, expect, it } from 'vitest'
import { nearApp } from '../nearApp.fixture.ts'
import { columnTabOf, isPanelOpen, showColumnTab, type SidePanel, togglePanel } from './sidePanels.ts'

function lab() {
  const { app } = nearApp()
  app.intents.setView({ depth: 1 })
  const isOpen = (name: SidePanel): boolean => isPanelOpen(name, app.store.getState())
  return { app, isOpen }
}

describe('the cluster', () => {
  it('is open at every depth until the user closes it, and opens with one of its tabs', () => {
    const { app, isOpen } = lab()
    expect([isOpen('capacity'), columnTabOf(null, app.store.getState())]).toEqual([true, 'machines'])
    togglePanel(app, 'capacity')
    app.intents.setView({ figure: 'overview' })
    expect(isOpen('capacity')).toBe(false)
    app.intents.select({ kind: 'component', id: 'master' })
    showColumnTab(app, 'shares')
    expect([isOpen('capacity'), isOpen('inspector'), app.panels.getState().columnTab]).toEqual([true, false, 'shares'])
  })

  it('opens a run with competing frameworks on the shares, whichever tab the last run had', () => {
    const { app } = lab()
    showColumnTab(app, 'timing')
    app.intents.openDocument(TWO_FRAMEWORKS, { name: '', base: null })
    expect(columnTabOf(app.panels.getState().columnTab, app.store.getState())).toBe('shares')
  })
})

describe('the inspector', () => {
  it('opens and closes with the selection', () => {
    const { app, isOpen } = lab()
    expect(isOpen('inspector')).toBe(false)
    app.store.setState({ selection: { kind: 'component', id: 'master' } })
    expect(isOpen('inspector')).toBe(true)
    app.store.setState({ selection: null })
    expect(isOpen('inspector')).toBe(false)
  })

  it('still opens for a selection after it was opened and closed without one', () => {
    const { app, isOpen } = lab()
    togglePanel(app, 'inspector')
    expect(isOpen('inspector')).toBe(true)
    togglePanel(app, 'inspector')
    expect(isOpen('inspector')).toBe(false)
    app.store.setState({ selection: { kind: 'component', id: 'master' } })
    expect(isOpen('inspector')).toBe(true)
  })

  it('stays closed for new selections after the user closed it while a record was selected', () => {
    const { app, isOpen } = lab()
    app.store.setState({ selection: { kind: 'component', id: 'master' } })
    togglePanel(app, 'inspector')
    app.store.setState({ selection: { kind: 'component', id: 'client' } })
    expect(isOpen('inspector')).toBe(false)
    togglePanel(app, 'inspector')
    expect(isOpen('inspector')).toBe(true)
  })
})
