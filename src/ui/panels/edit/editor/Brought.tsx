/** Shown if the editor's text is not a scenario but of another known type: names the type and offers to convert it. */
import { IMPORT_TEXTS } from '#content/locales/features/import.ts'
import { EDITOR_TEXTS } from '#content/locales/features/editor.ts'
import { gathered } from '#model/import/gather.ts'
import { isMendable } from '#model/import/judge.ts'
import { repairJson } from '#model/import/near.ts'
import { type Recognised, recogniseText } from '#model/import/recognise.ts'
import { printScenario } from '#model/scenario/print.ts'
import { markImported } from '#store/session/edits.ts'
import type { ReactNode } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'

type Brought = Extract<Recognised, { kind: 'apps' | 'group' | 'cluster' | 'foreign' }>

/**
 * Recognized type of the text. Null for a scenario with mistakes and for unknown text, for which the list of mistakes
 * is more helpful.
 */
export function broughtIn(text: string): Brought | null {
  const found = recogniseText(text)
  const isBrought =
    found.kind === 'apps' || found.kind === 'group' || found.kind === 'cluster' || found.kind === 'foreign'
  return isBrought ? found : null
}

/** Names the type of the text instead of listing mistakes. */
export function BroughtText({ found }: { readonly found: Brought }): ReactNode {
  const say = useWords(EDITOR_TEXTS).t
  const bring = useWords(IMPORT_TEXTS).t
  if (found.kind === 'foreign' && !found.pods) return bring(`foreign.${found.what}`)
  return say(found.kind === 'cluster' ? 'isCluster' : 'isApps')
}

export function MakeScenario({ found, write }: { found: Brought; write: (text: string) => void }): ReactNode {
  const say = useWords(EDITOR_TEXTS).t
  const { opener } = useApp()
  const change = (): void => {
    markImported(opener.writer)
    const document = gathered([{ name: '', found }])?.document
    if (document) write(printScenario(document, 2))
  }
  return found.kind === 'foreign' && !found.pods ? null : <Button onClick={change}>{say('makeScenario')}</Button>
}

/** Button that removes comments and trailing commas. */
export function Clean({ text, write }: { text: string; write: (text: string) => void }): ReactNode {
  const bring = useWords(IMPORT_TEXTS).t
  return isMendable(text) ? <Button onClick={() => write(repairJson(text))}>{bring('mend.clean')}</Button> : null
}
