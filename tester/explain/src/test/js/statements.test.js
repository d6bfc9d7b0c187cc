import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  statementEnd,
  statementStart,
  statementText,
} from '../../main/resources/labkit/viewer/page/data/statements.js';

const fileOf = (...lines) => ({ name: 'Raft.java', text: lines.join('\r\n') });

test('a chain of calls is one statement', () => {
  const file = fileOf('int a;', 'peers', '    .get(me)', '    .call(', '        args);', 'int b;');
  assert.deepEqual(
    [2, 3, 5, 6].map((it) => statementStart(file, it)),
    [2, 2, 2, 6],
  );
  assert.equal(statementText(file, 2), 'peers.get(me).call(args);');
});

test('the body of an if without braces is a statement of its own', () => {
  assert.equal(statementStart(fileOf('if (isLeader)', '  return;'), 2), 2);
});

test('comments and strings neither end nor continue a statement', () => {
  assert.equal(statementEnd(fileOf('f(a, // first;', '  b);'), 1), 2);
  assert.equal(statementEnd(fileOf('f("http://x");', 'g();'), 1), 1);
});

test('a statement that is cut off ends with the file', () => {
  assert.equal(statementText(fileOf('f(a,'), 1), 'f(a,');
});
