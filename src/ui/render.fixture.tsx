/** Renders a part of the page for a component test, with the real store and the simulator in the same thread. */
import { loadDictionary } from '#content/locales/index.ts'
import { type Lang, makeWords } from '#content/locales/words.ts'
import { openLink } from '#store/links/openLink.ts'
import { nearApp } from '#store/nearApp.fixture.ts'
import { currentBranch } from '#store/session/session.ts'
import { act, cleanup, configure, fireEvent, render } from '@testing-library/react'
import { userEvent } from '@testing-library/user-event'
import type { ReactNode } from 'react'
import { onTestFinished, vi } from 'vitest'
import { AppContext, WordsContext } from './widgets/context.ts'

// A bound for what hangs, not a measure of speed.
configure({ asyncUtilTimeout: 60_000 })

/** `link`: the fragment of the scenario and moment to open. */
export async function renderInApp(ui: ReactNode, { link = '#/s/first-app?v=1', lang = 'en' as Lang } = {}) {
  const { app, work } = nearApp()
  await openLink(app.opener, link, { restore: false })
  work()
  const words = makeWords(lang, await loadDictionary(lang))
  onTestFinished(cleanup)
  // An action loads further modules, which must not outlive the test's environment.
  onTestFinished(() => vi.dynamicImportSettled())
  const page = (
    <AppContext value={app}>
      <WordsContext value={words}>{ui}</WordsContext>
    </AppContext>
  )
  await act(async () => render(page))
  return { app, work, user: userEvent.setup(), branch: () => currentBranch(app.store.getState()) }
}

/** Replaces the text of a field. */
export function fill(field: HTMLElement, value: string): void {
  fireEvent.change(field, { target: { value } })
}

/** The text of the elements that describe a field. */
export function descriptionOf(field: HTMLElement): string {
  const ids = field.getAttribute('aria-describedby')?.split(' ') ?? []
  return ids.map((id) => document.getElementById(id)?.textContent).join(' ')
}
