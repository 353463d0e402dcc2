/** Makes control characters in users' text visible, so that it cannot colour a terminal or forge a line. */

function escaped(control: string): string {
  return `\\u${control.charCodeAt(0).toString(16).padStart(4, '0')}`
}

/** Text on one line: line ends and other control characters become escapes, as JSON reads them. */
export function escapeControls(text: string): string {
  return text.replace(/\p{Cc}/gu, escaped)
}

/** Like `escapeControls`, but keeps line ends and tabs: for output that has several lines. */
export function escapeControlsInLines(text: string): string {
  return text.replace(/[^\P{Cc}\n\t]/gu, escaped)
}
