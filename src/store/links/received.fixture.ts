/** A sender at the result of the default power failure, and a recipient who opens a link in a new browser. */
import { submitApp } from '#content/appActions.ts'
import type { JsonDocument } from '#model/scenario/document.ts'
import { expect, vi } from 'vitest'
import { nearApp } from '../nearApp.fixture.ts'
import { memoryStorage } from '../persistence/memoryStorage.ts'
import { currentBranch, isAwaitingLink } from '../session/session.ts'
import { openLink } from './openLink.ts'

const NO_STORAGE = { getItem: () => null, setItem: () => undefined, removeItem: () => undefined }

export async function recipientOf(link: string | null) {
  const { app, work } = nearApp({ storage: NO_STORAGE, entryStorage: memoryStorage() })
  const session = () => app.store.getState()
  const open = async (fragment: string | null): Promise<void> => {
    await openLink(app.opener, fragment ?? '', { restore: true })
    await vi.waitFor(() => {
      work()
      expect(isAwaitingLink(session()) || (session().arrival && session().arrival?.place === undefined)).toBeFalsy()
    }, 60_000)
  }
  await open(link)
  return { app, work, session, open }
}

export async function powerFailure(extra: JsonDocument = {}) {
  const sender = await recipientOf('#/s/playground?v=1')
  const { app, work, session } = sender
  const web = submitApp(10_000, { id: '/web', cmd: 'sleep 100000', cpus: 1, mem: 128, instances: 3, ...extra })
  const actions = [web, { atMs: 20_000, do: 'powerOff', agent: 'agent-1' } as const]
  app.intents.edit({ ...currentBranch(session()).document, actions }, 'edit')
  work()
  app.playback.seekTime(110_000)
  work()
  return sender
}
