/**
 * What was released keeps working: solutions, compiled Rafts, commands and files that people have
 * are tried with this kit. Their frozen copies are in src/test/fixtures/released, an archive for
 * each release, which nobody ever edits. {@code make freeze} adds one: see docs/architecture.md.
 *
 * <p>Reading order: {@link released.Release}, then the tests.
 */
@NullMarked
package released;

import org.jspecify.annotations.NullMarked;
