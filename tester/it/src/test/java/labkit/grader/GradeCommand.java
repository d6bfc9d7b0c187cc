package labkit.grader;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import labkit.runner.ChildProcess;

/** Runs the grader, with the kit that make has built, and the scripts around it. */
public final class GradeCommand {

  /** The output, errors and exit status of a command. */
  public record Said(String out, String err, int status) {

    /** The errors, the output and the status in one text. */
    String all() {
      return err + out + "status " + status;
    }
  }

  private GradeCommand() {}

  /** Runs the grader as a process. Its output is stored in the folder. */
  public static Said run(Path folder, String... arguments)
      throws IOException, InterruptedException {
    return run(process("", arguments), folder);
  }

  /** The same with more variables in the environment. */
  static Said runWith(Map<String, String> variables, Path folder, String... arguments)
      throws IOException, InterruptedException {
    ProcessBuilder builder = process("", arguments);
    builder.environment().putAll(variables);
    return run(builder, folder);
  }

  public static Said run(ProcessBuilder grader, Path folder)
      throws IOException, InterruptedException {
    Path out = Files.createTempFile(folder, "out", "");
    Path err = Files.createTempFile(folder, "err", "");
    int status = grader.redirectOutput(out.toFile()).redirectError(err.toFile()).start().waitFor();
    return new Said(Files.readString(out), Files.readString(err), status);
  }

  /**
   * The process of the grader.
   *
   * @param instead classes in place of the kit's, with the separator of a class path; or nothing
   */
  public static ProcessBuilder process(String instead, String... arguments) throws IOException {
    String jars = Files.readString(Path.of("target", "kit.classpath"));
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(
        List.of("-cp", instead + jars + ":target/kit.jar", "labkit.grader.GraderCommand"));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = ChildProcess.of(command);
    List.of("GRADE_FROM", "GRADE_BY", "GRADE_TYPED").forEach(builder.environment()::remove);
    return builder;
  }

  /** Runs the grader in this JVM. The test must lock the standard output and error. */
  static Said runHere(String... arguments) throws Exception {
    return printedBy(() -> GraderCommand.run(arguments));
  }

  /** What some code prints, and the status that it returns. */
  static Said printedBy(Callable<Integer> code) throws Exception {
    PrintStream output = System.out;
    PrintStream errors = System.err;
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    System.setOut(new PrintStream(out, true, UTF_8));
    System.setErr(new PrintStream(err, true, UTF_8));
    try {
      int status = code.call();
      return new Said(out.toString(UTF_8), err.toString(UTF_8), status);
    } finally {
      System.setOut(output);
      System.setErr(errors);
    }
  }

  /** Runs another command. Returns its output with errors, and its status. */
  public static String shell(Map<String, String> environment, String... command)
      throws IOException, InterruptedException {
    ProcessBuilder builder = ChildProcess.of(List.of(command)).redirectErrorStream(true);
    builder.environment().putAll(environment);
    Process process = builder.start();
    process.getOutputStream().close();
    return new String(process.getInputStream().readAllBytes(), UTF_8)
        + "status "
        + process.waitFor();
  }

  /** Copies a file, or the files of a folder. The copies can be changed. */
  public static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = to.resolve(from.relativize(file).toString());
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }
}
