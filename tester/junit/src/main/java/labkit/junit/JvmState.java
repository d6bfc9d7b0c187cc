package labkit.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.Locale;
import java.util.TimeZone;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;

/** Resets global JDK state that tests and libraries often change, which could affect later runs. */
final class JvmState {

  private static final Locale INITIAL_LOCALE = Locale.getDefault();
  private static final TimeZone INITIAL_TIME_ZONE = TimeZone.getDefault();
  private static final String JDK_MBEAN_DOMAINS = "JMImplementation|(java|jdk|com\\.sun)\\..*";
  private static final OutputStream STDOUT = new FileOutputStream(FileDescriptor.out);

  private static volatile OutputStream destination = STDOUT;

  /** Shared by all runs, because the JDK's loggers hold on to the first stream they see. */
  private static final OutputStream TEST_OUTPUT =
      new OutputStream() {
        @Override
        public void write(int value) throws IOException {
          destination.write(value);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
          destination.write(bytes, offset, length);
        }
      };

  private JvmState() {}

  /** Prints a line that is shown even while the test's own output is discarded. */
  static void printUnmuted(String line) {
    new PrintStream(STDOUT, true, UTF_8).println(line);
  }

  /** Prepares for a run, and either shows or discards its output. */
  static void resetGlobals(boolean isOutputShown) {
    destination = isOutputShown ? STDOUT : OutputStream.nullOutputStream();
    // A new stream, since a thread abandoned by the previous run may still hold the old one's lock.
    System.setOut(new PrintStream(TEST_OUTPUT, true, UTF_8));
    System.setErr(System.out);
    Locale.setDefault(INITIAL_LOCALE);
    TimeZone.setDefault(INITIAL_TIME_ZONE);
    MBeanServerFactory.findMBeanServer(null).forEach(JvmState::unregisterBeans);
  }

  private static void unregisterBeans(MBeanServer server) {
    for (ObjectName name : server.queryNames(null, null)) {
      try {
        if (!name.getDomain().matches(JDK_MBEAN_DOMAINS)) {
          server.unregisterMBean(name);
        }
      } catch (JMException _) {
        // Another bean has unregistered this one, or it vetoes being unregistered.
      }
    }
  }
}
