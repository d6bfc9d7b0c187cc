/** What handouts and exported autograders share: reproducible zips, and third-party notices. */
@NullMarked
package labkit.packaging;

import org.jspecify.annotations.NullMarked;
