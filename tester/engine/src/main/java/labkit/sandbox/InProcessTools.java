package labkit.sandbox;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.spi.ToolProvider;
import labkit.sandbox.SandboxedProgram.Result;
import labkit.solution.LabTestCheck;
import labkit.solution.VerifierCommand;

/**
 * Runs the programs that prepare a submission in this JVM, without limits. That is only for a
 * student's own code, where it saves starting a JVM for each, and keeps the compiler warm.
 *
 * @param onCompileErrors gets the compiler's output whenever it rejects the submission
 */
record InProcessTools(Consumer<String> onCompileErrors) implements Tools {

  private static final int EXIT_COMPILE_ERROR = 1;

  @Override
  public Result run(List<String> command, Path strippedPath) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    int status = exitStatusOf(command, bytes);
    String output =
        SandboxedProgram.readOutput(new ByteArrayInputStream(bytes.toByteArray()), strippedPath);
    if (status == EXIT_COMPILE_ERROR && command.getFirst().contains(".javac.")) {
      onCompileErrors.accept(output);
    }
    return new Result(status, output);
  }

  private static int exitStatusOf(List<String> command, OutputStream output) throws IOException {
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
