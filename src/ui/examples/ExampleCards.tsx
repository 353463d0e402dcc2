/** The cards in the lab's scenario menu. */
import { autoplayFlow } from '#store/app.ts'
import { resumeOrOpenBuiltIn } from '#store/links/opening.ts'
import { type MouseEvent, type ReactNode, useLayoutEffect, useMemo, useRef } from 'react'
import { useApp, useSession, useWords } from '../widgets/context.ts'
import './cards.css'
import { allCardsHtml } from './cardsHtml.ts'

export function ExampleCards({ close }: { readonly close: () => void }): ReactNode {
  const app = useApp()
  const words = useWords('examples')
  const openId = useSession(({ base }) => base)
  const root = useRef<HTMLElement>(null)
  const html = useMemo(() => ({ __html: allCardsHtml(words) }), [words])
  useLayoutEffect(() => {
    const current = [...(root.current?.querySelectorAll('a') ?? [])].find(
      ({ dataset }) => dataset['scenario'] === openId,
    )
    current?.setAttribute('aria-current', 'true')
    current?.closest('details')?.setAttribute('open', '')
  }, [openId])

  const open = (event: MouseEvent): void => {
    const id = (event.target as Element).closest('a')?.dataset['scenario']
    const wantsNewTab = event.ctrlKey || event.metaKey || event.shiftKey
    if (id === undefined || wantsNewTab) return
    event.preventDefault()
    close()
    void resumeOrOpenBuiltIn(app.opener, id).then(() => autoplayFlow(app))
  }
  // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-noninteractive-element-interactions -- the clicks are those of its links
  return <nav ref={root} aria-label={words.t('examples')} onClick={open} dangerouslySetInnerHTML={html} />
}
