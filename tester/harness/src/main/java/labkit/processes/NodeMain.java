package labkit.processes;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.util.Locale;

/**
 * The main class of a node. It reads from its standard input what to run, and ends when that input
 * ends, whatever the code under test does. So no node outlives the test's process.
 *
 * <p>The standard output carries frames to the test, so what the code under test prints goes to the
 * error output.
 */
public final class NodeMain {

  private NodeMain() {}

  public static void main(String[] arguments) {
    InputStream in = new FileInputStream(FileDescriptor.in);
    NodeProgram program = new NodeProgram(new FileOutputStream(FileDescriptor.out));
    System.setOut(System.err);
    Locale.setDefault(Locale.US); // as in the process of the test
    System.setIn(InputStream.nullInputStream());
    ClassPreloader.run();
    try {
      program.test.ready();
      program.readAll(in);
      ProcessEvents.endChildren();
    } catch (RuntimeException | Error e) {
      e.printStackTrace(System.err); // which the test's process reads, if it still runs
    }
    Runtime.getRuntime().halt(Connection.DISCONNECTED);
  }
}
