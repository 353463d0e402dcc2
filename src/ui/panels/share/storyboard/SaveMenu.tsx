/** Menu that saves the storyboard as one picture, or clears it. */
import { STORYBOARD_TEXTS } from '#content/locales/features/storyboard.ts'
import { titleOf } from '#store/links/builtIn.ts'
import { currentBranch, type SavedFrame } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { IconButton } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import { MenuButton } from '../../../widgets/Menu.tsx'
import { fileName, saveBlob, saveText } from '../dialog/files.ts'
import { pngOf } from '../../../pictures/picture.ts'
import { storyboardPicture } from './frames.ts'
import { unpacked } from './keptPictures.ts'

interface SaveMenuProps {
  readonly frames: readonly SavedFrame[]
  readonly onClear: () => void
}

export function SaveMenu({ frames, onClear }: SaveMenuProps): ReactNode {
  const { store } = useApp()
  const say = useWords(STORYBOARD_TEXTS).t
  const name = (): string => `${fileName(titleOf(currentBranch(store.getState()).document, 'en'))}-storyboard`
  const picture = async () => storyboardPicture(await unpacked(frames))
  const svg = async (): Promise<void> => saveText(`${name()}.svg`, 'image/svg+xml', (await picture()).svg)
  const png = async (): Promise<void> => saveBlob(`${name()}.png`, await pngOf(await picture()))
  const groups = () => [
    {
      items: [
        { label: say('png'), run: () => void png() },
        { label: say('svg'), run: () => void svg() },
      ],
    },
    { items: [{ label: say('clear'), icon: 'trash' as const, run: onClear }] },
  ]
  return <MenuButton groups={groups} trigger={<IconButton icon="more" label={say('more')} />} />
}
