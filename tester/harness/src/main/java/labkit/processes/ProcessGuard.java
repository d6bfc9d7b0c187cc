package labkit.processes;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Ensures that no {@link Node} (a server's or clerk's process) outlives this one. A node exits when
 * its input closes, but it cannot while SIGSTOP has suspended it. A helper shell therefore collects
 * the nodes' PIDs, and sends each one SIGCONT when this process exits. Windows has no SIGSTOP and
 * needs no guard.
 */
final class ProcessGuard {

  /** SIGCONT is harmless even if another process has reused a node's ID. */
  private static final String SCRIPT =
      """
      trap '' HUP INT QUIT TERM
      while read -r pid; do all="$all $pid"; done
      [ -z "$all" ] || kill -CONT $all
      """;

  private static final PrintStream SHELL_INPUT = startShell("/bin/sh");

  private ProcessGuard() {}

  /** Returns the shell's standard input, or a null stream if the shell cannot start. */
  static PrintStream startShell(String shellPath) {
    try {
      Process shell =
          new ProcessBuilder(List.of(shellPath, "-c", SCRIPT))
              .redirectOutput(Redirect.DISCARD)
              .redirectError(Redirect.DISCARD)
              .start();
      return new PrintStream(shell.getOutputStream(), true, StandardCharsets.US_ASCII);
    } catch (IOException _) {
      return new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.US_ASCII);
    }
  }

  static synchronized void watch(long pid) {
    SHELL_INPUT.println(pid);
  }
}
