/** Link that opens a lesson at its start. It is short, so that its QR code is coarse enough for print. */
export function lessonLink(id: string, { origin, pathname }: Pick<Location, 'origin' | 'pathname'>): string {
  return `${origin}${pathname}?lesson=${encodeURIComponent(id)}`
}
