/** The diagram's footer: the menu that chooses the instance or app to follow, if there is a choice. */
import type { DiagramBody } from '#views/diagram/types.ts'
import type { ViewOptions } from '#facts/settings/view.ts'
import type { ReactNode } from 'react'
import { Button } from '../widgets/Button.tsx'
import { useWords } from '../widgets/context.ts'
import { Icon } from '../widgets/Icon.tsx'
import { MenuButton, type MenuGroup } from '../widgets/Menu.tsx'
import styles from './diagram.module.css'

interface FooterProps {
  readonly body: DiagramBody | null
  readonly view: ViewOptions
  readonly onView: ((patch: Partial<ViewOptions>) => void) | undefined
}

export function Footer({ body, view, onView }: FooterProps): ReactNode {
  const { t } = useWords('overview')
  if (!body?.follow) return null
  const { current, choices } = body.follow
  const groups = (): readonly MenuGroup[] => {
    const items = choices().map(({ value, label }) => ({
      label,
      chosen: label === current.label,
      run: () => onView?.({ follow: value }),
    }))
    const showLanes = { label: t('command.showLanes'), run: () => onView?.({ hidden: [] }) }
    return view.hidden.length > 0 ? [{ items }, { items: [showLanes] }] : [{ items }]
  }
  const text = t('follow', { what: current.label })
  const trigger = (
    <Button>
      {text}
      <Icon name="down" small />
    </Button>
  )
  return (
    <div className={styles.footer}>
      {onView ? <MenuButton trigger={trigger} groups={groups} /> : <small>{text}</small>}
      {body.hidden > 0 ? <small>{t('follow.hidden', { count: body.hidden })}</small> : null}
    </div>
  )
}
