package labkit.events;

import java.util.Optional;

/** The server or client that sends a request. */
public record Caller(Kind kind, int number) {

  /** The test itself, where a client's or server's number is expected. */
  public static final int TESTER = -1;

  /** Whether it is a server or a client. */
  public enum Kind {
    SERVER,
    CLIENT
  }

  public static Caller server(int number) {
    return new Caller(Kind.SERVER, number);
  }

  public static Caller client(int number) {
    return new Caller(Kind.CLIENT, number);
  }

  /** The server's number; empty for a client. */
  public Optional<Integer> server() {
    return kind == Kind.SERVER ? Optional.of(number) : Optional.empty();
  }

  int ring() {
    return kind == Kind.SERVER ? number : EventLog.CLIENTS_MESSAGES;
  }

  /** The name in the log: S2 or C0, or test. */
  @Override
  public String toString() {
    return number == TESTER ? "test" : (kind == Kind.SERVER ? "S" : "C") + number;
  }
}
