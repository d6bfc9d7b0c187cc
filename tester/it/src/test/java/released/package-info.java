/**
 * Tests the kit's promises: data that any release stored still opens, and whatever follows the last
 * release's docs still works, or has a step in the changelog.
 *
 * <p>Start with {@link released.Release}.
 */
@NullMarked
package released;

import org.jspecify.annotations.NullMarked;
