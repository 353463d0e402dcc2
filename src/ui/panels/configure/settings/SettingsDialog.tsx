/** Dialog for the page's settings, which are stored in this browser. */
import { LANGS, LANGUAGES } from '#content/locales/languages.ts'
import { DIALECTS } from '#facts/settings/view.ts'
import { chooseDialect, THEMES } from '#store/commands/viewCommands.ts'
import type { ComponentProps, ReactNode } from 'react'
import { useApp, useSession, useWords } from '../../../widgets/context.ts'
import { DialogFrame } from '../../../widgets/DialogFrame.tsx'
import { Segmented } from '../../../widgets/Segmented.tsx'
import styles from './settings.module.css'

function Line<T extends string>(props: ComponentProps<typeof Segmented<T>>): ReactNode {
  return (
    <div className={styles.line}>
      <span aria-hidden="true">{props.label}</span>
      <Segmented {...props} />
    </div>
  )
}

const MOTIONS = ['system', 'on', 'off'] as const

export function SettingsDialog(): ReactNode {
  const app = useApp()
  const { intents } = app
  const { t } = useWords('dialogs')
  const { theme, reducedMotion } = useSession((session) => session.settings)
  const lang = useSession((session) => session.lang)
  const chosenMotion = reducedMotion ? 'off' : 'on'
  return (
    <DialogFrame title={t('settings.title')}>
      <Line
        label={t('settings.language')}
        value={lang}
        options={LANGS}
        nameOf={(value) => LANGUAGES[value].name}
        onChange={intents.setLang}
      />
      <Line
        label={t('settings.theme')}
        value={theme}
        options={THEMES}
        nameOf={(value) => t(`settings.theme.${value}`)}
        onChange={(value) => intents.setSettings({ theme: value })}
      />
      <Line
        label={t('settings.motion')}
        value={reducedMotion === null ? 'system' : chosenMotion}
        options={MOTIONS}
        nameOf={(value) => t(`settings.motion.${value}`)}
        onChange={(value) => intents.setSettings({ reducedMotion: value === 'system' ? null : value === 'off' })}
      />
      <Line
        label={t('settings.dialect')}
        value={useSession((session) => session.view.dialect)}
        options={DIALECTS}
        nameOf={(value) => t(`settings.dialect.${value}`)}
        onChange={(value) => chooseDialect(app, value)}
      />
    </DialogFrame>
  )
}
