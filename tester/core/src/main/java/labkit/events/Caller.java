package labkit.events;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.util.Optional;
import org.apiguardian.api.API;

/** The sender of a request. For a server, {@code number} is its {@link ServerId}. */
@API(status = MAINTAINED)
public record Caller(Kind kind, int number) {

  /** Stands for the test itself in place of a client or server number. */
  public static final int TESTER = -1;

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

  /** The server's ID; empty for a client. */
  public Optional<Integer> server() {
    return kind == Kind.SERVER ? Optional.of(number) : Optional.empty();
  }

  /** The {@link EventLog} buffer that keeps this caller's messages. All clients share one. */
  int bufferId() {
    return kind == Kind.SERVER ? number : EventLog.CLIENT_MESSAGE_BUFFER_ID;
  }

  /** The name used in reports: S2, C0 or test. */
  @Override
  public String toString() {
    return number == TESTER ? "test" : (kind == Kind.SERVER ? "S" : "C") + number;
  }
}
