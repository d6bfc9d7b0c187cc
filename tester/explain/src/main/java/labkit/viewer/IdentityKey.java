package labkit.viewer;

import org.jspecify.annotations.Nullable;

/**
 * A hash key that compares by identity. Use it instead of an IdentityHashMap, whose lookups are
 * linear in a simulating JVM, where all identity hashes are 1.
 */
record IdentityKey(Object value) {
  @Override
  @SuppressWarnings("ReferenceEquality")
  public boolean equals(@Nullable Object other) {
    return other instanceof IdentityKey key && key.value == value;
  }

  @Override
  public int hashCode() {
    return value.hashCode();
  }
}
