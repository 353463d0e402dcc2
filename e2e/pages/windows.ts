/** Sizes of browser windows, not of screens: a laptop's screen of 1366×768 leaves about 1366×650. */
export const LAPTOP = { width: 1366, height: 650 }
export const PHONE = { width: 390, height: 664 }
