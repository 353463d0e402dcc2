import { isSettingId, type SettingId } from '../settings/ids.ts'

/** Reads a lesson's `next.setting`: `perHost` or `perHost:/shop`. Null if there is no such setting. */
export function parseNextSetting(
  text: string,
): { readonly id: SettingId; readonly subject: string | undefined } | null {
  const [id = '', ...subject] = text.split(':')
  return isSettingId(id) ? { id, subject: subject.join(':') || undefined } : null
}
