/**
 * The draft of an edit of an app or pod. It is stored with the definition that it started from (its base), so that it
 * takes over whatever has changed since: after an edit of `mem` was cancelled and the app scaled, it has both values.
 */
import { asObject } from '#base/json.ts'
import { mergeJson } from '#base/mergeJson.ts'
import { historyOf } from '#facts/history/history.ts'
import { appDefinitionAt, appWithoutDefinitionAt } from '#facts/trace/seriesIndex.ts'
import { frameworksOf } from '#store/session/scenarioFacts.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { actionMoment, sessionForAction } from '#store/playback/selectedRow.ts'
import { type SetStateAction, useMemo, useState } from 'react'
import { useApp, useSession } from '../../../widgets/context.ts'
import type { Draft } from '../../../widgets/useDraft.ts'
import { appUpdateText } from './documents.ts'
import { toIndentedJson } from './indentedJson.ts'
import { emptyMarathonView, parseAppJson } from './predictResponse.ts'

/** Where both sides have changed a value, `current` takes precedence. Null while the draft is not valid JSON. */
function rebase(base: string, draft: string, current: string): string | null {
  if (base === current) return draft
  const { doc } = parseAppJson(draft)
  if (!doc) return null
  return toIndentedJson(mergeJson(parseAppJson(base).doc, doc, parseAppJson(current).doc, (_base, _draft, now) => now))
}

/** The texts of the app's first and current definitions. A live cluster may change the app while the dialog is open. */
function useDefinitionTexts(framework: string, id: string | null) {
  const page = useApp()
  const printed = useSession(() => {
    const session = sessionForAction(page)
    const { trace } = currentBranch(session)
    return id === null ? '' : JSON.stringify(appDefinitionAt(trace, framework, id, session.cursor.ordinal) ?? { id })
  })
  return useMemo(() => {
    if (id === null) return { current: '', first: () => '' }
    const session = sessionForAction(page)
    const branch = currentBranch(session)
    const textOf = (definition: unknown) =>
      appUpdateText(asObject(definition) ?? {}, emptyMarathonView(session, framework))
    const first = (): string => {
      const creation = historyOf(branch).workload(id, framework)?.counts[0]
      return textOf(appDefinitionAt(branch.trace, framework, id, branch.trace.ordinalAt(creation?.atMs ?? 0)))
    }
    return { current: textOf(JSON.parse(printed)), first }
  }, [page, framework, id, printed])
}

/** How many apps have had this id, up to the cursor. */
function creationCount(session: Session, framework: string, id: string): number {
  const versions = historyOf(currentBranch(session)).workload(id, framework)?.versions ?? []
  return versions.filter(({ cause, ordinal }) => cause === 'created' && ordinal <= session.cursor.ordinal).length
}

/** With null as `id`, the draft is not used. */
export function useUpdateDraft(framework: string, id: string | null): Draft & { readonly isDeleted: boolean } {
  const page = useApp()
  const { store, intents } = page
  const isFirstMarathon = useSession(
    (session) => frameworksOf(currentBranch(session).scenario, 'marathon')[0] === framework,
  )
  const creations = useSession(() => (id === null ? 0 : creationCount(sessionForAction(page), framework, id)))
  // An app that reuses the id of a destroyed one has its own draft.
  const name = creations > 1 ? `${id} #${creations}` : id
  const form = isFirstMarathon ? `update ${name}` : `update ${name} of ${framework}`
  const baseForm = `base of ${form}`
  const { current, first } = useDefinitionTexts(framework, id)
  // A client of a live cluster can delete the app while the dialog is open.
  const isDeleted = useSession(() => {
    const { trace, ordinal } = actionMoment(page)
    return id !== null && appWithoutDefinitionAt(trace, framework, id, ordinal)?.gone === true
  })
  const stored = useSession(({ drafts }) => drafts[form])
  const [wasRestored, setRestored] = useState(stored !== undefined)
  const read = () => {
    const { [form]: text, [baseForm]: storedBase } = store.getState().drafts
    if (text === undefined) return { text: current, base: current }
    const base = storedBase ?? first() // Earlier releases stored no base.
    const rebased = rebase(base, text, current)
    return rebased === null ? { text, base } : { text: rebased, base: current }
  }
  const save = (text: string | null, base: string): void => {
    intents.setDraft(baseForm, text === null ? null : base)
    intents.setDraft(form, text)
  }
  const setText = (next: SetStateAction<string>): void => {
    const { text: before, base } = read()
    const text = typeof next === 'function' ? next(before) : next
    save(text === current ? null : text, base)
  }
  const clear = (): void => {
    setRestored(false)
    save(null, current)
  }
  const { text } = read()
  return { text, setText, wasRestored: wasRestored && text !== current, clear, isDeleted }
}
