import { describe, expect, it } from 'vitest'
import { nearApp } from '../nearApp.fixture.ts'
import { isPanelOpen, openItself, type SidePanel, togglePanel } from './sidePanels.ts'

function lab() {
  const { app } = nearApp()
  app.intents.setView({ depth: 1 })
  const isOpen = (name: SidePanel): boolean => isPanelOpen(name, app.store.getState(), app.panels.getState())
  return { app, isOpen }
}

describe('a panel of the lab', () => {
  it('opens when it has new content', () => {
    const { app, isOpen } = lab()
    expect(isOpen('capacity')).toBe(false)
    openItself(app, 'capacity')
    expect(isOpen('capacity')).toBe(true)
    expect(isOpen('shares')).toBe(false)
  })

  it('stays closed after the user closed it', () => {
    const { app, isOpen } = lab()
    openItself(app, 'capacity')
    togglePanel(app, 'capacity')
    app.panels.setState({ opened: [] })
    openItself(app, 'capacity')
    expect(isOpen('capacity')).toBe(false)
    togglePanel(app, 'capacity')
    expect(isOpen('capacity')).toBe(true)
  })
})

describe('the cluster', () => {
  it('is open beside the Overview, and when the shares are opened', () => {
    const { app, isOpen } = lab()
    togglePanel(app, 'shares')
    expect(isOpen('capacity')).toBe(true)
    togglePanel(app, 'shares')
    expect(isOpen('capacity')).toBe(false)
    app.intents.setSettings({ panels: { capacity: false } })
    app.intents.setView({ figure: 'overview' })
    expect(isOpen('capacity')).toBe(true)
    togglePanel(app, 'capacity')
    expect(isOpen('capacity')).toBe(false)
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
