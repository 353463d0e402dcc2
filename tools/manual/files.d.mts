export function manualFiles(): Map<string, () => string | Buffer>
