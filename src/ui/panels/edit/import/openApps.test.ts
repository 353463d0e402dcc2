// @module-tag long
import { readPasted } from '#model/import/files.ts'
import { Notes } from '#model/import/note.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { expect, it } from 'vitest'
import { userOf } from '../../../acting/user.fixture.ts'
import { openApps } from './openApps.ts'

it.each([false, true])('pauses at the result of an import (in a new cluster: %s)', async (inNewCluster) => {
  const { app, watch, read } = await userOf()
  const { files } = await readPasted('app.json', JSON.stringify({ id: '/mine', cmd: 'sleep 1000', cpus: 1, mem: 64 }))
  openApps(app, WORDS, files, new Notes(), inNewCluster)
  await watch()
  expect(app.playback.status.getState().pause?.reason).toBe('outcome')
  expect(app.store.getState().cursor.at).toBeLessThan(30_000)
  expect(read()[1]).toContain('/mine is running')
})
