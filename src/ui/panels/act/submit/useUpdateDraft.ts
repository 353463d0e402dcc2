/**
 * The draft of an edit of an app or pod. It is stored with the definition that it started from (its base), so that it
 * takes over whatever has changed since: after an edit of `mem` was cancelled and the app scaled, it has both values.
 */
import { asObject, isPlainObject, sameJson } from '#base/json.ts'
import { historyOf } from '#derive/history/history.ts'
import { appDefinitionAt } from '#derive/trace/seriesIndex.ts'
import { frameworksOf } from '#store/session/scenarioFacts.ts'
import { currentBranch } from '#store/session/session.ts'
import { sessionForAction } from '#store/playback/selectedRow.ts'
import { type SetStateAction, useMemo, useState } from 'react'
import { useApp, useSession } from '../../../widgets/context.ts'
import type { Draft } from '../../../widgets/useDraft.ts'
import { appUpdateText } from './documents.ts'
import { toIndentedJson } from './indentedJson.ts'
import { emptyMarathonView, parseAppJson } from './predictResponse.ts'

/** A three-way merge of JSON values. Where both sides have changed a value, `current` takes precedence. */
function merge(base: unknown, draft: unknown, current: unknown): unknown {
  if (sameJson(base, current)) return draft
  const original = base ?? {}
  if (!isPlainObject(original) || !isPlainObject(draft) || !isPlainObject(current)) return current
  const keys = Object.keys({ ...draft, ...current })
  return Object.fromEntries(keys.map((key) => [key, merge(original[key], draft[key], current[key])]))
}

/** Null while the draft is not valid JSON, and so cannot take over any change. */
function rebase(base: string, draft: string, current: string): string | null {
  if (base === current) return draft
  const { doc } = parseAppJson(draft)
  return doc && toIndentedJson(merge(parseAppJson(base).doc, doc, parseAppJson(current).doc))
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

/** With null as `id`, the draft is not used. */
export function useUpdateDraft(framework: string, id: string | null): Draft {
  const { store, intents } = useApp()
  const isFirstMarathon = useSession(
    (session) => frameworksOf(currentBranch(session).scenario, 'marathon')[0] === framework,
  )
  const form = isFirstMarathon ? `update ${id}` : `update ${id} of ${framework}`
  const baseForm = `base of ${form}`
  const { current, first } = useDefinitionTexts(framework, id)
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
  return { text, setText, wasRestored: wasRestored && text !== current, clear }
}
