/** A component's icon on a square of its colour. Set `--size-badge` on a parent for another size than 18 px. */
import type { CSSProperties, ReactNode } from 'react'
import { Icon } from './Icon.tsx'
import styles from './roleBadge.module.css'
import type { ROLE_ICONS } from './roleIcons.ts'

interface RoleBadgeProps {
  readonly icon: keyof typeof ROLE_ICONS
  /** A scheduler has its framework's colour (`useOwnerColor`). The default is that of the first Marathon or BCS. */
  readonly color?: string | undefined
}

export function RoleBadge({ icon, color }: RoleBadgeProps): ReactNode {
  const tone = color ?? (icon === 'scheduler' ? 'var(--owner-7)' : `var(--lane-${icon})`)
  return (
    <span data-badge className={styles.badge} style={{ '--badge': tone } as CSSProperties}>
      <Icon name={icon} />
    </span>
  )
}
