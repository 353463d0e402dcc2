/** Saves a picture of the diagram. */
import type { App } from '#store/app.ts'
import { titleOf } from '#store/links/builtIn.ts'
import { currentBranch } from '#store/session/session.ts'
import { pictureOfDiagram, pngOf } from '../../../pictures/picture.ts'
import { fileName, saveBlob } from '../../share/dialog/files.ts'

export async function saveRunPicture({ store }: App): Promise<void> {
  const name = titleOf(currentBranch(store.getState()).document, 'en')
  const picture = pictureOfDiagram()
  if (picture) saveBlob(`${fileName(name)}.png`, await pngOf(picture))
}
