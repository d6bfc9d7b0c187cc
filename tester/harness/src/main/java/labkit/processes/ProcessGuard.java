package labkit.processes;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Ensures that no node outlives this process, however it ends. A node ends when its input ends, but
 * not while it is stopped (SIGSTOP). So a shell outlives this process by a moment, and lets all
 * nodes go on (SIGCONT). Windows has neither the shell nor SIGSTOP, so it needs no guard.
 */
final class ProcessGuard {

  /** If another process has got the number of a node meanwhile, SIGCONT does it no harm. */
  private static final String SCRIPT =
      """
      trap '' HUP INT QUIT TERM
      while read -r pid; do all="$all $pid"; done
      [ -z "$all" ] || kill -CONT $all
      """;

  private static final PrintStream PIDS = startShell("/bin/sh");

  private ProcessGuard() {}

  /** Returns the input of the shell. If there is no such shell, the input is discarded. */
  static PrintStream startShell(String program) {
    try {
      Process shell =
          new ProcessBuilder(List.of(program, "-c", SCRIPT))
              .redirectOutput(Redirect.DISCARD)
              .redirectError(Redirect.DISCARD)
              .start();
      return new PrintStream(shell.getOutputStream(), true, StandardCharsets.US_ASCII);
    } catch (IOException _) {
      return new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.US_ASCII);
    }
  }

  static synchronized void watch(long pid) {
    PIDS.println(pid);
  }
}
