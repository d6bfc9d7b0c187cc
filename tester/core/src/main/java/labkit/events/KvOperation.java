package labkit.events;

/** A Get or a Put. A Get has an empty value and version 0. */
public record KvOperation(boolean isPut, String key, String value, long version)
    implements Request {

  public static KvOperation get(String key) {
    return new KvOperation(false, key, "", 0);
  }

  public static KvOperation put(String key, String value, long version) {
    return new KvOperation(true, key, value, version);
  }

  // Faster than the generated hashCode, which matters because every operation is hashed.
  @Override
  public int hashCode() {
    return (31 * key.hashCode() + value.hashCode()) * 31 + (int) version;
  }

  /** "Get" or "Put". */
  public String name() {
    return isPut ? "Put" : "Get";
  }

  @Override
  public String toString() {
    return isPut ? OperationText.put(key, value, version) : OperationText.get(key);
  }
}
