// A source file's lines and statements. Within a statement, the compiler's line numbers are only
// approximate, so the Code view treats all of its lines as one.

/** @type {WeakMap<CodeTrace.SourceFile, string[]>} */
const linesByFile = new WeakMap();

/** @param {CodeTrace.SourceFile} file */
export function linesOfFile(file) {
  const lines = linesByFile.get(file) ?? file.text.split(/\r\n|\r|\n/);
  linesByFile.set(file, lines);
  return lines;
}

/**
 * @param {CodeTrace.SourceFile} file
 * @param {number} line
 */
function isContinued(file, line) {
  const text = (linesOfFile(file)[line - 1] ?? '')
    .replace(/"(\\.|[^"\\])*"/g, '""')
    .replace(/\/\/.*/, '')
    .trim();
  if (/^$|^[@*]|^\/\*|([;{}:]|->|\*\/|\belse|\bdo)$/.test(text)) return false;
  // A closing parenthesis may end the condition of an `if` that has no braces.
  return !text.endsWith(')') || /^\s*([.?:&|)]|[-+] )/.test(linesOfFile(file)[line] ?? '');
}

/**
 * @param {CodeTrace.SourceFile} file
 * @param {number} line
 */
export function statementStart(file, line) {
  let first = line;
  while (isContinued(file, first - 1)) first--;
  return first;
}

/**
 * @param {CodeTrace.SourceFile} file
 * @param {number} line
 */
export function statementEnd(file, line) {
  let last = line;
  while (isContinued(file, last)) last++;
  return last;
}

/**
 * @param {CodeTrace.SourceFile} file
 * @param {number} line
 */
export const statementText = (file, line) =>
  linesOfFile(file)
    .slice(line - 1, statementEnd(file, line))
    .map((it) => it.trim())
    .join(' ')
    .replace(/(?<=\() | (?=\.)/g, '');
