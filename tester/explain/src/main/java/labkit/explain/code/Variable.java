package labkit.explain.code;

import org.jspecify.annotations.Nullable;

/**
 * Something that code can change, as far as its text shows: a field of any object, or any object of
 * a type through which threads and servers communicate, such as a future or the Persister.
 *
 * @param number its index in {@link Program#variables}
 * @param owner the internal name of that type, or of the class that declares the field
 * @param name a field's name, or a type's simple name
 */
record Variable(int number, String owner, String name, Kind kind) {

  enum Kind {
    FIELD,
    /** What it refers to may still change. */
    FINAL_FIELD,
    /** One of the JDK's synchronizers. */
    SYNCHRONIZER,
    /** The kit's side of a contract, or precompiled code. */
    INTERFACE
  }

  boolean isField() {
    return kind == Kind.FIELD || kind == Kind.FINAL_FIELD;
  }

  @Override
  public int hashCode() {
    return number;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Variable variable && variable.number == number;
  }
}
