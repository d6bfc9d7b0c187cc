package labkit.events;

/**
 * A new value of one of the solution's fields.
 *
 * @param number the change's position in the run, from 1; zero for a default value
 * @param afterEvent the number of the last {@link RecordedEvent} before the change
 * @param owner the server that has the field; for a static or client-side one, whoever changed it
 * @param difference what follows the field's name in a list, such as {@code [2]: 4 -> 5}
 * @param value the field's whole value after the change, abbreviated if it is long
 * @param stack the solution's line and its callers
 * @param rpc a phrase that names the RPC being handled; empty if there is none
 */
public record FieldChange(
    Kind kind,
    int number,
    long afterEvent,
    long nanos,
    Caller owner,
    Variable variable,
    String difference,
    String value,
    String stack,
    String rpc) {

  public enum Kind {
    /** The zero or null that a new object's field starts with. */
    DEFAULT_VALUE,
    ASSIGNMENT,
    /** A change inside the array, collection or object that the field holds. */
    CONTENTS
  }

  /**
   * One object's field.
   *
   * @param type the class's name, without its package or enclosing class
   * @param instance counts the class's objects since the server started, from 1; zero if static
   */
  public record Variable(String type, int instance, String field) {

    public boolean isStatic() {
      return instance == 0;
    }
  }

  public boolean isDefaultValue() {
    return kind == Kind.DEFAULT_VALUE;
  }

  /** Where and why the change was made. */
  public String origin() {
    return "at " + stack + (rpc.isEmpty() ? "" : ", " + rpc);
  }
}
