export function testFiles(): Record<'unit' | 'long' | 'fuzz' | 'package', string[]>
