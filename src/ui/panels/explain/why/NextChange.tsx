/** Shows the next event for a waiting app or framework if nobody acts, with a button that jumps to its time. */
import { FIXES_TEXTS } from '#content/locales/features/fixes.ts'
import { nextText } from '#derive/text/nextText.ts'
import type { Next } from '#model/next.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { waitUntil } from '#store/session/waitUntil.ts'
import type { ReactNode } from 'react'
import { branchNameFromFeatureText } from '../../../acting/branchName.ts'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import { Unbroken } from '../../../widgets/Unbroken.tsx'

/** `atMs`: the moment of the question. */
export function NextChange({ next, atMs }: { readonly next: Next | null; readonly atMs: number }): ReactNode {
  const app = useApp()
  const words = useWords(FIXES_TEXTS)
  const seconds = (ms: number): string => words.number(ms / 1000, 1)
  const go = (toMs: number): void => {
    closeDialog(app.panels)
    waitUntil(app, atMs, toMs, branchNameFromFeatureText(words, FIXES_TEXTS, 'next.branch', { at: seconds(atMs) }))
  }
  return (
    <div className="stack" data-next={next?.event ?? 'nothing'}>
      <p>
        <Unbroken text={nextText(words, next)} />
      </p>
      {next ? <Button onClick={() => go(next.atMs)}>{words.t('next.go', { at: seconds(next.atMs) })}</Button> : null}
    </div>
  )
}
