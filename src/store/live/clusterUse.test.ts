import { afterEach, expect, it, vi } from 'vitest'
import { watchClusterUse } from './clusterUse.ts'

afterEach(() => void vi.unstubAllGlobals())

/** The opening page of `mesoscope serve`, in a tab that showed the live cluster before. */
function openingPage() {
  const server = new EventTarget()
  const stored = new Map([['mesoscope.wasLive', 'true']])
  vi.stubGlobal(
    'EventSource',
    class {
      addEventListener = server.addEventListener.bind(server)
    },
  )
  vi.stubGlobal('document', Object.assign(new EventTarget(), { querySelector: () => ({}) }))
  vi.stubGlobal('window', new EventTarget())
  vi.stubGlobal('sessionStorage', { removeItem: (key: string) => stored.delete(key) })
  const [offer, show] = [vi.fn(), vi.fn()]
  watchClusterUse(offer, show)
  return { stored, offer, show, edit: () => server.dispatchEvent(new Event('edit')) }
}

it('forgets that the tab showed the cluster, which would replace a link that is entered next', () => {
  expect(openingPage().stored.size).toBe(0)
})

it('offers the cluster after each request, and shows it only until the page is touched', () => {
  const { offer, show, edit } = openingPage()
  edit()
  window.dispatchEvent(new Event('keydown'))
  edit()
  expect([offer.mock.calls.length, show.mock.calls.length]).toEqual([2, 1])
})
