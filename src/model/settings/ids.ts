/** Links, lessons and examples name a setting by its id, without loading the table in `settings.ts`. */
export const SETTING_IDS = [
  'missedPings',
  'perHost',
  'failoverTimeout',
  'launchTimeout',
  'offerTimeout',
  'declineFor',
  'minimumHealthCapacity',
  'maximumOverCapacity',
  'gracePeriod',
  'backoffFactor',
  'cpus',
  'mem',
  'weight',
] as const

export type SettingId = (typeof SETTING_IDS)[number]

export const isSettingId = (text: string): text is SettingId => SETTING_IDS.some((id) => id === text)
