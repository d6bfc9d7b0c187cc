/**
 * What several parts of the tester need: the list of labs ({@link labkit.Lab}), whose code a class
 * is ({@link labkit.CodeOrigin}), where the kit is ({@link labkit.KitJar}), and one helper each for
 * folders, hashes and the encodings of sources. It depends on no other part.
 */
@NullMarked
package labkit;

import org.jspecify.annotations.NullMarked;
