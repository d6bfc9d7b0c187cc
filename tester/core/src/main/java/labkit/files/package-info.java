/**
 * The files that the kit writes, caches and deletes, without ever losing a person's work.
 *
 * <p>Start with {@link labkit.files.GeneratedFolder} and {@link labkit.files.AtomicFile}. {@link
 * labkit.files.FileTree} handles whole folders, and {@link labkit.files.SourceText} reads a Java
 * source.
 */
@NullMarked
package labkit.files;

import org.jspecify.annotations.NullMarked;
