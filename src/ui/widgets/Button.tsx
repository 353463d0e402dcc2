/** The page's buttons. A command is a named user action in `commands.ts`; a chord is its keyboard shortcut. */
import { commandById, keysOf, runCommand } from '#store/commands/commands.ts'
import { chordText } from '#store/commands/keys.ts'
import type { ComponentProps, ReactNode } from 'react'
import styles from './button.module.css'
import { useApp, useSession, useWords } from './context.ts'
import { Icon, type IconName } from './Icon.tsx'

type Variant = 'primary' | 'outline' | 'bare' | 'link' | 'icon'

export interface ButtonProps extends ComponentProps<'button'> {
  readonly variant?: Variant
  readonly wide?: boolean
}

export function Button({ variant = 'outline', wide = false, className, ...rest }: ButtonProps): ReactNode {
  const names = className ? `${styles.button} ${className}` : styles.button
  return <button type="button" className={names} data-variant={variant} data-wide={wide || undefined} {...rest} />
}

interface IconButtonProps extends Omit<ButtonProps, 'variant' | 'children'> {
  readonly icon: IconName
  readonly label: string
  readonly chord?: string | undefined
}

/** A button with an icon; its name is shown as a tooltip. */
export function IconButton({ icon, label, chord, ...rest }: IconButtonProps): ReactNode {
  return (
    <Button variant="icon" aria-label={label} data-tip={label} data-chord={chord} {...rest}>
      <Icon name={icon} />
    </Button>
  )
}

/** First keyboard shortcut of a command under the user's settings, or undefined. */
export function useShortcut(id: string): string | undefined {
  const settings = useSession((session) => session.settings)
  return keysOf(commandById(id), settings)[0]
}

/** A shortcut as this system writes it. */
export const shortcutText = (chord: string): string => chordText(chord, /Mac|iPhone|iPad/.test(navigator.userAgent))

export function Kbd({ chord }: { readonly chord: string | undefined }): ReactNode {
  return chord === undefined ? null : (
    <kbd className={styles.kbd} aria-hidden="true">
      {shortcutText(chord)}
    </kbd>
  )
}

interface CommandProps extends Pick<ButtonProps, 'ref'> {
  readonly id: string
  readonly icon?: IconName
  readonly variant?: Variant
  /** Text shown instead of the command's name. */
  readonly children?: ReactNode
  /** Whether the command has no effect now. The button stays in place and focusable. */
  readonly isOff?: boolean
}

/** A button that runs a command, like the command's key. */
export function CommandButton({ id, icon, variant = 'icon', children, isOff = false, ref }: CommandProps): ReactNode {
  const app = useApp()
  const { t } = useWords()
  const chord = useShortcut(id)
  const name = t(commandById(id).name)
  const run = (): void => (isOff ? undefined : runCommand(app, id))
  const commandProps = { ref, onClick: run, 'data-command': id, 'aria-disabled': isOff || undefined }
  if (variant === 'icon' && icon) return <IconButton icon={icon} label={name} chord={chord} {...commandProps} />
  return (
    <Button variant={variant} {...commandProps}>
      {icon ? <Icon name={icon} /> : null}
      {children ?? name}
    </Button>
  )
}
