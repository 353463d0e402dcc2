/** Validates role names. Source: roles.cpp, validate. */

/** Returns the error in a role's name, or null. */
export function roleError(role: string): string | null {
  if (role === '*') return null
  if (role === '') return 'Role names cannot be the empty string'
  if (role.startsWith('/')) return `Role '${role}' cannot start with a slash`
  if (role.endsWith('/')) return `Role '${role}' cannot end with a slash`
  if (role.includes('//')) return `Role '${role}' cannot contain two adjacent slashes`
  for (const part of role.split('/')) {
    if (part === '.' || part === '..' || part === '*') return `Role '${role}' cannot include '${part}' as a component`
    if (part.startsWith('-')) return `Role component '${part}' is invalid because it starts with a dash`
    if (/\s|\u007f/.test(part)) return `Role component '${part}' is invalid because it contains backspace or whitespace`
  }
  return null
}
