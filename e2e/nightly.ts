/**
 * The end of a test's title. A repeat of a check in another language, size, theme or seed runs only with `SOAK=1`
 * (playwright.config.ts). Leave the hardest variant unmarked.
 */
export const nightlyIf = (isRepeat: boolean): string => (isRepeat ? ' @nightly' : '')
