/** Takes a picture of the whole run by zooming the diagram out for a moment. */
import type { App } from '#store/app.ts'
import { type Picture, pictureOfDiagram } from '../../../pictures/picture.ts'

/** Number of frames after which an unfinished drawing is used as it is. */
const PATIENCE = 240
/** Height kept below the cursor; the rest of the picture would be empty. */
const BELOW_NOW_PX = 52

function frame(): Promise<void> {
  return new Promise((resolve) => {
    requestAnimationFrame(() => resolve())
  })
}

async function rest(): Promise<void> {
  await frame()
  for (let frames = 0; frames < PATIENCE; frames += 1) {
    await frame()
    if (document.querySelector('[role=application][aria-busy=true]') === null) return
  }
}

export async function pictureOfRun({ playback }: App): Promise<Picture | null> {
  playback.lens?.fit()
  await rest()
  const picture = pictureOfDiagram({ belowNow: BELOW_NOW_PX })
  playback.lens?.fit()
  return picture
}
