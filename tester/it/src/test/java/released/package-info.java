/**
 * Backward compatibility: tests this kit against the solutions, compiled Rafts, commands and files
 * of every release. They are frozen in src/test/fixtures/released, one archive per release, and are
 * never edited. {@code make freeze} adds an archive; see src/test/fixtures/RELEASES.md.
 *
 * <p>Start with {@link released.Release}.
 */
@NullMarked
package released;

import org.jspecify.annotations.NullMarked;
