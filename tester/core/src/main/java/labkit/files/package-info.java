/**
 * The files that the kit writes, caches and deletes, without ever losing a person's work.
 *
 * <p>Start with {@link labkit.files.TargetFolder}, {@link labkit.files.GeneratedFolder} and {@link
 * labkit.files.AtomicFile}.
 */
@NullMarked
package labkit.files;

import org.jspecify.annotations.NullMarked;
