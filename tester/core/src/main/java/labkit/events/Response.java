package labkit.events;

/** The result of a {@link Request}. Its {@code toString} is for display only. */
public sealed interface Response permits Response.Found, Response.Code, RecordValue {

  /** The result of a Get whose key exists. */
  record Found(String value, long version) implements Response {
    @Override
    public String toString() {
      return OperationText.value(value, version);
    }
  }

  /** A status code, or any other result that has no structure. */
  record Code(String name) implements Response {
    public static final Code OK = new Code("OK");
    public static final Code ERR_VERSION = new Code("ErrVersion");
    public static final Code ERR_NO_KEY = new Code("ErrNoKey");
    public static final Code ERR_MAYBE = new Code("ErrMaybe");
    public static final Code HAS_LOCK = new Code(OperationText.HAS_LOCK);
    public static final Code WRONG_LEADER = new Code(OperationText.WRONG_LEADER);

    @Override
    public String toString() {
      return name;
    }
  }
}
