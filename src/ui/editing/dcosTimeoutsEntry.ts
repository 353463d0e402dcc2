import type { Words } from '#content/locales/words.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { hasDcosTimeouts, withDcosTimeouts, withoutDcosTimeouts } from '#model/settings/dcosTimeouts.ts'
import type { App } from '#store/app.ts'
import { builtIn } from '#store/links/builtIn.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import type { MenuAction } from '../widgets/Menu.tsx'
import { applyEdit } from './applyEdit.ts'

/** The latest version of the scenario that had its own timeouts. */
function versionBeforeDcos(session: Session): ScenarioDocument | undefined {
  return [builtIn(session.base), ...currentBranch(session).undo].findLast((one) => one && !hasDcosTimeouts(one))
}

/** The menu entry "Use DC/OS timeouts". */
export function dcosTimeoutsEntry(app: App, words: Words): MenuAction {
  const session = app.store.getState()
  const isOn = hasDcosTimeouts(currentBranch(session).document)
  const switchOff = (document: ScenarioDocument) => withoutDcosTimeouts(document, versionBeforeDcos(session))
  return {
    label: words.t('scenario.dcos'),
    checked: isOn,
    disabledReason: app.panels.getState().lesson === null ? null : words.t('scenario.dcos.inLesson'),
    run: () =>
      void applyEdit(app, words, {
        change: isOn ? switchOff : withDcosTimeouts,
        describe: ({ t }) => t(isOn ? 'did.dcosOff' : 'did.dcosOn'),
      }),
  }
}
