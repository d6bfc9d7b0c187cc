package labkit.processes;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.util.Locale;

/**
 * The main class of a {@link Node}, a server's or clerk's process. It takes calls on standard input
 * and exits when that closes, regardless of what the code under test is doing, so no node outlives
 * the test's process.
 *
 * <p>Standard output carries the connection to the test, so anything that the code prints goes to
 * standard error.
 */
public final class NodeMain {

  private NodeMain() {}

  public static void main(String[] arguments) {
    InputStream in = new FileInputStream(FileDescriptor.in);
    NodeSideConnection connection =
        new NodeSideConnection(new FileOutputStream(FileDescriptor.out));
    System.setOut(System.err);
    Locale.setDefault(Locale.US); // as in the test's process
    System.setIn(InputStream.nullInputStream());
    try {
      connection.reports.ready();
      connection.readAll(in);
      ProcessEvents.killChildren();
    } catch (RuntimeException | Error e) {
      e.printStackTrace(System.err); // the test's process reads this, if it is still running
    }
    Runtime.getRuntime().halt(Connection.EXIT_DISCONNECTED);
  }
}
