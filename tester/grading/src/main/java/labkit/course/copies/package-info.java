/**
 * Finds verbatim copies for the class report; no grade depends on them. {@link
 * labkit.course.copies.Copies} compares the {@link labkit.course.copies.Fingerprints} of the
 * submissions with each other and with those of the kit's solutions.
 */
@NullMarked
package labkit.course.copies;

import org.jspecify.annotations.NullMarked;
