// Checks what the types cannot show.

/**
 * Returns a value that must exist, such as the result of a search that cannot fail.
 *
 * @template T
 * @param {T | null | undefined} value
 */
export function required(value) {
  if (value === null || value === undefined) throw new TypeError('a required value is missing');
  return value;
}
