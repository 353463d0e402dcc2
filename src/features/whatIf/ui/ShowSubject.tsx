import type { SettingId } from '#model/settings/ids.ts'
import { openWhatIf } from '#store/session/openWhatIf.ts'
import { Button } from '#ui/widgets/Button.tsx'
import { useApp, useWords } from '#ui/widgets/context.ts'
import type { ReactNode } from 'react'

/** "Show /web": opens the same setting for another subject. */
export function ShowSubject({ setting, name }: Readonly<{ setting: SettingId; name: string }>): ReactNode {
  const app = useApp()
  const { t } = useWords('whatIf')
  return (
    <Button variant="link" onClick={() => openWhatIf(app, setting, name)}>
      {t('showSubject', { name })}
    </Button>
  )
}
