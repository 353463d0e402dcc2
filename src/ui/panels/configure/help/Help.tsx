/** Dialog with the first steps, and the keyboard shortcuts, which can be switched off, changed and reset here. */
import { documentLang } from '#content/locales/languages.ts'
import type { Command } from '#store/commands/command.ts'
import { COMMAND_GROUPS } from '#store/commands/command.ts'
import { COMMANDS, keysOf } from '#store/commands/commands.ts'
import { chordsOf } from '#store/commands/keys.ts'
import { IS_STANDALONE, licensesUrl } from '#store/standalone.ts'
import { Fragment, type KeyboardEvent, type ReactNode, useState } from 'react'
import { DiagramKey } from '../../../diagram/DiagramKey.tsx'
import { Button, Kbd, shortcutText } from '../../../widgets/Button.tsx'
import { useApp, useSession, useWords } from '../../../widgets/context.ts'
import { DialogFrame } from '../../../widgets/DialogFrame.tsx'
import { CheckField } from '../../../widgets/CheckField.tsx'
import { Tabs } from '../../../widgets/Tabs.tsx'
import styles from './help.module.css'

const IGNORED_KEYS = new Set(['Shift', 'Control', 'Alt', 'Meta', 'Tab'])

/** Shows a command's keys. After a click, the next key combination (chord) becomes its shortcut. */
function ShortcutButton({ command }: { readonly command: Command }): ReactNode {
  const { intents, store } = useApp()
  const { t } = useWords('dialogs')
  const settings = useSession((session) => session.settings)
  const [isRecording, setRecording] = useState(false)
  const keys = keysOf(command, settings)
  const note = isRecording ? t('help.press') : keys.length === 0 ? t('help.none') : null
  const onKeyDown = (event: KeyboardEvent): void => {
    if (!isRecording || IGNORED_KEYS.has(event.key)) return
    event.preventDefault()
    event.stopPropagation()
    setRecording(false)
    const chord = chordsOf(event).at(-1) // Of `code:KeyA` and `a`, take the character.
    if (event.key === 'Escape' || chord === undefined) return
    intents.setSettings({ keys: { ...store.getState().settings.keys, [command.id]: [chord] } })
  }
  return (
    <Button
      variant="bare"
      className={styles.key}
      aria-label={`${t('help.change', { name: t(command.name) })}, ${note ?? keys.map(shortcutText).join(' ')}`}
      onClick={() => setRecording(true)}
      onKeyDown={onKeyDown}
      onBlur={() => setRecording(false)}
    >
      {note ??
        keys.map((chord) => (
          <Fragment key={chord}>
            <Kbd chord={chord} />{' '}
          </Fragment>
        ))}
    </Button>
  )
}

function ShortcutGroups(): ReactNode {
  const { t } = useWords('dialogs')
  const reboundKeys = useSession((session) => session.settings.keys)
  // Some commands exist for each of the diagram's lanes (columns) 1 to 9. List lane 1, and others only if rebound.
  const isListed = ({ id, lane = 1 }: Command): boolean => lane === 1 || reboundKeys[id] !== undefined
  const nameOf = ({ lane, name }: Command): string =>
    lane === undefined ? t(name) : t(lane === 1 ? 'help.lanes' : 'help.lane', { name: t(name), n: lane })
  return COMMAND_GROUPS.map((group) => (
    <section key={group} className={styles.group} aria-label={t(`group.${group}`)}>
      <h3 className="subheading">{t(`group.${group}`)}</h3>
      <ul>
        {COMMANDS.filter((command) => command.group === group && isListed(command)).map((command) => (
          <li key={command.id}>
            <span>{nameOf(command)}</span>
            <ShortcutButton command={command} />
          </li>
        ))}
      </ul>
    </section>
  ))
}

function Shortcuts(): ReactNode {
  const { intents } = useApp()
  const { t } = useWords('dialogs')
  const { shortcuts: areShortcutsOn, keys: reboundKeys } = useSession((session) => session.settings)
  return (
    <>
      <CheckField
        label={t('help.shortcuts')}
        checked={areShortcutsOn}
        onChange={(isOn) => intents.setSettings({ shortcuts: isOn })}
      />
      <p className="muted">
        {t('help.shortcutsNote')} {t('help.remap')}
        {Object.keys(reboundKeys).length > 0 ? (
          <Button variant="bare" onClick={() => intents.setSettings({ keys: {} })}>
            {t('help.reset')}
          </Button>
        ) : null}
      </p>
      <div className={styles.groups}>
        <ShortcutGroups />
      </div>
    </>
  )
}

const TUTORIALS = { en: './docs/guide.html', zh: './docs/guide.zh-CN.html' }

function ManualLinks(): ReactNode {
  const { t, lang } = useWords('dialogs')
  return (
    <p className={styles.links}>
      <a href={TUTORIALS[documentLang(lang)]} target="_blank" rel="noreferrer">
        {t('help.tutorial')}
      </a>
      <a href="./docs/index.html" target="_blank" rel="help noreferrer">
        {t('help.manual')}
      </a>
    </p>
  )
}

function GettingStarted(): ReactNode {
  const { t } = useWords('dialogs')
  return (
    <>
      <ol className={styles.steps}>
        {(['submit', 'step', 'change', 'learn'] as const).map((step) => (
          <li key={step}>{t(`help.start.${step}`)}</li>
        ))}
      </ol>
      {IS_STANDALONE ? null : <ManualLinks />}
      <div className={styles.group}>
        <DiagramKey headingClass="subheading" />
      </div>
      <section className={styles.group} aria-label={t('help.mouse')}>
        <h3 className="subheading">{t('help.mouse')}</h3>
        <ul>
          {(['click', 'menu', 'state', 'lane', 'scrub'] as const).map((gesture) => (
            <li key={gesture}>{t(`help.mouse.${gesture}`)}</li>
          ))}
        </ul>
        <h3 className="subheading">{t('help.about')}</h3>
        <p>{t('help.version', { version: String(import.meta.env['VERSION']) })}</p>
        <p className="secondary">{t('help.aboutText')}</p>
        <a href={licensesUrl()} target="_blank" rel="license noreferrer">
          {t('help.licenses')}
        </a>
      </section>
    </>
  )
}

export function Help(): ReactNode {
  const { t } = useWords('dialogs')
  const [tab, setTab] = useState<'start' | 'keys'>('start')
  return (
    <DialogFrame title={t('command.help')} size="wide">
      <Tabs
        label={t('command.help')}
        value={tab}
        options={['start', 'keys']}
        nameOf={(name) => t(`help.${name}`)}
        onChange={setTab}
      >
        <div className={styles.tab}>{tab === 'start' ? <GettingStarted /> : <Shortcuts />}</div>
      </Tabs>
    </DialogFrame>
  )
}
