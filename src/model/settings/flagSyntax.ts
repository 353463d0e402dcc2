/** Writes a flag or field with its value as the real program takes it. All durations are given in ms. */
export type FlagSyntax = (key: string, value: number) => string

export const mesosNumber: FlagSyntax = (flag, value) => `${flag}=${value}`

export const mesosDuration: FlagSyntax = (flag, ms) =>
  ms % 1000 === 0 ? `${flag}=${ms / 1000}secs` : `${flag}=${ms}ms`

/** Marathon's flags are integers without a unit. Source: MarathonConf.scala, OfferProcessorConfig.scala. */
export const marathonMillis: FlagSyntax = (flag, ms) => `${flag} ${ms}`
export const marathonSeconds: FlagSyntax = (flag, ms) => `${flag} ${Math.ceil(ms / 1000)}`

export const numberField: FlagSyntax = (key, value) => `${key}: ${value}`
export const secondsField: FlagSyntax = (key, ms) => numberField(key, ms / 1000)
