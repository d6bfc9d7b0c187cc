/**
 * Finds verbatim copies for the class report; no grade depends on them. {@link
 * labkit.grader.copies.Copies} compares the {@link labkit.grader.copies.Fingerprints} of the
 * submissions with each other and with those of the kit's solutions.
 */
@NullMarked
package labkit.grader.copies;

import org.jspecify.annotations.NullMarked;
