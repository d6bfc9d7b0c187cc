package labkit.handout;

import labkit.grader.grades.ShortHash;
import org.jspecify.annotations.Nullable;

/**
 * One published version of a plan or of the kit.
 *
 * @param hash of its contents
 * @param id depends on the earlier versions too, so that undoing an edit makes a new revision
 */
record Revision(String hash, String id) {

  /** The revision that these contents get when they replace the previous ones, if any. */
  static Revision after(@Nullable Revision previous, String hash) {
    if (previous != null && previous.hash.equals(hash)) {
      return previous;
    }
    return new Revision(hash, ShortHash.of((previous == null ? "" : previous.id) + hash));
  }
}
