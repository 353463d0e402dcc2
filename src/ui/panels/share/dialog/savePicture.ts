/** Saves pictures as SVG or PNG files. */
import type { App } from '#store/app.ts'
import { titleOf } from '#store/links/builtIn.ts'
import { currentBranch } from '#store/session/session.ts'
import { type Picture, pngOf } from '../../../pictures/picture.ts'
import { slideOfPage } from '../../../pictures/slide.ts'
import { fileName, saveBlob, saveText } from './files.ts'

export function runFileName({ store }: App, extension: string): string {
  return `${fileName(titleOf(currentBranch(store.getState()).document, 'en'))}.${extension}`
}

export async function savePicture(name: string, picture: Picture): Promise<void> {
  if (name.endsWith('.svg')) saveText(name, 'image/svg+xml', picture.svg)
  else saveBlob(name, await pngOf(picture))
}

export async function saveDiagram(app: App): Promise<void> {
  const picture = slideOfPage()
  if (picture) await savePicture(runFileName(app, 'png'), picture)
}
