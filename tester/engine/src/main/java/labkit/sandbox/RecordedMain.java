package labkit.sandbox;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import labkit.workers.OwnCpuTime;

/**
 * Runs a program with its output in a file, apart from anything that the JVM prints. The file
 * appears only if the program itself ends the process. That tells a compile error from a JVM that
 * has failed, although both have exit status 1.
 */
public final class RecordedMain {

  private RecordedMain() {}

  /** Takes the file, followed by the arguments of {@link OwnCpuTime#main}. */
  public static void main(String[] arguments) throws Throwable {
    Path file = Path.of(arguments[0]);
    Path unfinished = Path.of(file + ".tmp");
    PrintStream out =
        new PrintStream(new FileOutputStream(unfinished.toFile()), true, StandardCharsets.UTF_8);
    System.setOut(out);
    System.setErr(out);
    Runtime.getRuntime()
        .addShutdownHook(Thread.ofPlatform().unstarted(() -> publish(out, unfinished, file)));
    OwnCpuTime.main(Arrays.copyOfRange(arguments, 1, arguments.length));
  }

  private static void publish(PrintStream out, Path unfinished, Path file) {
    try {
      if (!out.checkError()) {
        Files.move(unfinished, file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
