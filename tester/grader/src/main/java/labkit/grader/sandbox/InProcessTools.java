package labkit.grader.sandbox;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.spi.ToolProvider;
import labkit.solution.LabTestCheck;
import labkit.solution.VerifierCommand;

/**
 * Runs the programs that prepare a submission in this JVM, without limits. That is only for a
 * student's own code, where it saves starting a JVM for each, and keeps the compiler warm.
 */
final class InProcessTools {

  private InProcessTools() {}

  /** Takes a main class and its arguments, and returns the exit status. */
  static int run(List<String> command, OutputStream output) throws IOException {
    String mainClass = command.getFirst();
    String[] arguments = command.stream().skip(1).toArray(String[]::new);
    PrintStream out = new PrintStream(output, /* autoFlush= */ true, StandardCharsets.UTF_8);
    Locale.setDefault(Locale.US); // CompilerErrors parses only English
    if (mainClass.equals(VerifierCommand.class.getName())) {
      return VerifierCommand.run(arguments, out);
    }
    if (mainClass.equals(LabTestCheck.class.getName())) {
      LabTestCheck.run(arguments, out);
      return 0;
    }
    try (PrintWriter messages = new PrintWriter(out, true, StandardCharsets.UTF_8)) {
      return ToolProvider.findFirst("javac").orElseThrow().run(messages, messages, arguments);
    }
  }
}
