/** What an export says besides the run: the sender's note, and one line on the setup. */
import type { Words } from '#content/locales/words.ts'
import { redactForSharing } from '#content/scenarios/redaction.ts'
import type { Annotations } from '#views/figure/figureText.ts'
import { changedSettings } from '#features/whatIf/ui/changedSettings.ts'
import { sanitizeLinkText } from '#model/link/briefing.ts'
import { MAX_INTRO_LENGTH } from '#model/link/intro.ts'
import { branchInComparison } from '#store/compare/comparing.ts'
import { noteOf } from '#store/session/note.ts'
import { shownCursor } from '#store/playback/selectedRow.ts'
import { type Branch, currentBranch, type Session } from '#store/session/session.ts'
import { createContext } from 'react'

const MAX_SETTINGS = 2

/** Gives the annotations to the outermost `FigureFrame`. A handout prints the headline itself. */
export const AnnotationsContext = createContext<Annotations & { readonly hidesHeadline?: boolean }>({})

function setupOf({ document, scenario }: Branch, atMs: number, words: Words): string {
  const { t } = words.with('share')
  const added = scenario.actions.filter((action) => action.do === 'addAgent' && action.atMs <= atMs)
  const agents = t('shared.hosts', { count: scenario.agents.length + added.length })
  const changed = [...new Set(changedSettings(words.with('whatIf'), redactForSharing(document).document))]
  const what = changed.slice(0, MAX_SETTINGS).join(' · ') || t('defaultSettings')
  const count = changed.length - MAX_SETTINGS
  return t('setup', { agents, settings: count > 0 ? t('shared.andMore', { what, count }) : what })
}

/** `names` are those of two compared runs: first the current one's. They are used only if the setups differ. */
export function annotationsOf(session: Session, names: readonly string[] = []): Annotations {
  const { words } = session
  const branches = [currentBranch(session), branchInComparison(session)].filter((branch) => !!branch)
  const setups = branches.map((branch) => setupOf(branch, shownCursor(session).at, words))
  const named = setups.map((setup, index) => names[index] + words.colon + setup)
  return {
    note: sanitizeLinkText(noteOf(session), MAX_INTRO_LENGTH),
    setup: new Set(setups).size > 1 && names.length > 0 ? named : setups.slice(0, 1),
  }
}
