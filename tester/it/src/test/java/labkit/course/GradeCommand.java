package labkit.course;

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
import labkit.grader.GradingMachine;
import labkit.runner.BuiltKit;
import labkit.runner.ChildProcess;
import labkit.sandbox.Isolation;
import labkit.sandbox.Sandbox;
import labkit.workers.Jvm;
import labkit.workers.Jvm.Cache;
import org.apache.commons.lang3.function.FailableSupplier;

/** Runs the built grader and its scripts. */
public final class GradeCommand {
  private static final String CLASS_PATH_PROPERTY = "java.class.path";

  /** The output, errors and exit status of a command. */
  public record Output(String out, String err, int status) {

    /** Everything in one string, for assertions. */
    String combined() {
      return err + out + "status " + status;
    }
  }

  private GradeCommand() {}

  /** Has real workers, but saves several JVMs per submission by compiling in this one. */
  public static GradingMachine compilingInProcess(FailableSupplier<Sandbox, IOException> tools) {
    return new GradingMachine() {
      @Override
      public Sandbox openToolSandbox(Isolation isolation) throws IOException {
        return tools.get();
      }
    };
  }

  /** Runs the grader as a process, capturing its output in files in the folder. */
  public static Output run(Path folder, String... arguments)
      throws IOException, InterruptedException {
    return run(process("", arguments), folder);
  }

  /** Runs the grader with extra environment variables. */
  static Output runWith(Map<String, String> variables, Path folder, String... arguments)
      throws IOException, InterruptedException {
    ProcessBuilder builder = process("", arguments);
    builder.environment().putAll(variables);
    return run(builder, folder);
  }

  public static Output run(ProcessBuilder grader, Path folder)
      throws IOException, InterruptedException {
    Path out = Files.createTempFile(folder, "out", "");
    Path err = Files.createTempFile(folder, "err", "");
    int status = grader.redirectOutput(out.toFile()).redirectError(err.toFile()).start().waitFor();
    return new Output(Files.readString(out), Files.readString(err), status);
  }

  /**
   * The grader's process, not yet started.
   *
   * @param classPathPrefix classes that override the kit's, ending in a path separator; or empty
   */
  public static ProcessBuilder process(String classPathPrefix, String... arguments)
      throws IOException {
    return process(classPathPrefix + BuiltKit.CLASS_PATH, GraderCommand.class, arguments);
  }

  /** The same for a main class among the tests, which runs the grader in its own way. */
  public static ProcessBuilder process(Class<?> main, String... arguments) {
    return process(BuiltKit.WITH_TESTS, main, arguments);
  }

  private static ProcessBuilder process(String classPath, Class<?> main, String[] arguments) {
    List<String> options = new ArrayList<>(Cache.LAB.options()); // its class path starts alike
    options.addAll(List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    List<String> command = Jvm.command(options, classPath, main);
    command.addAll(List.of(arguments));
    ProcessBuilder builder = ChildProcess.of(command);
    // Set by make and build/grade: the user's folder, the launcher and the typed variables.
    List.of("GRADE_FROM", "GRADE_BY", "GRADE_TYPED").forEach(builder.environment()::remove);
    return builder;
  }

  /** The calling test must hold the resource locks for stdout and stderr. */
  public static Output runInProcess(String... arguments) throws Exception {
    return runInProcess(GradingMachine.LOCAL, arguments);
  }

  public static Output runInProcess(GradingMachine machine, String... arguments) throws Exception {
    return onBuiltKit(() -> captureOutput(() -> GraderCommand.run(machine, arguments)));
  }

  /** The grader hashes its class path and passes it on to workers, so it must be the real one. */
  public static <T> T onBuiltKit(Callable<T> code) throws Exception {
    String original = System.setProperty(CLASS_PATH_PROPERTY, BuiltKit.CLASS_PATH);
    try {
      return code.call();
    } finally {
      System.setProperty(CLASS_PATH_PROPERTY, original);
    }
  }

  static Output captureOutput(Callable<Integer> code) throws Exception {
    PrintStream output = System.out;
    PrintStream errors = System.err;
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    System.setOut(new PrintStream(out, true, UTF_8));
    System.setErr(new PrintStream(err, true, UTF_8));
    try {
      int status = code.call();
      return new Output(out.toString(UTF_8), err.toString(UTF_8), status);
    } finally {
      System.setOut(output);
      System.setErr(errors);
    }
  }

  /** Runs any command, and returns its combined output followed by its exit status. */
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

  /** Copies a file, or a folder's files. */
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
