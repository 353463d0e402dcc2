/** Saves a picture of the whole run by zooming the diagram out for a moment. */
import type { App } from '#store/app.ts'
import { titleOf } from '#store/links/builtIn.ts'
import { currentBranch } from '#store/session/session.ts'
import { pictureOfDiagram, pngOf } from '../../../pictures/picture.ts'
import { fileName, saveBlob } from '../../share/dialog/files.ts'

/** Number of frames after which an unfinished drawing is used as it is. */
const PATIENCE = 240
const frame = (): Promise<number> => new Promise((resolve) => void requestAnimationFrame(resolve))

async function rest(): Promise<void> {
  await frame()
  for (let frames = 0; frames < PATIENCE; frames += 1) {
    await frame()
    if (document.querySelector('[role=application][aria-busy=true]') === null) return
  }
}

export async function saveRunPicture({ store, playback }: App): Promise<void> {
  const name = titleOf(currentBranch(store.getState()).document, 'en')
  playback.lens?.fit()
  await rest()
  const picture = pictureOfDiagram()
  playback.lens?.fit()
  if (picture) saveBlob(`${fileName(name)}.png`, await pngOf(picture))
}
