package labkit.sandbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import labkit.sandbox.SandboxedProgram.Result;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A program's limits and output do not depend on the operating system. */
class SandboxedProgramTest {

  /** Ends long before the real-time limit, so only the CPU limit can stop it. */
  public static final class Spins {
    public static void main(String[] arguments) {
      long start = System.nanoTime();
      while (System.nanoTime() - start < Duration.ofSeconds(9).toNanos()) {
        Thread.onSpinWait();
      }
    }
  }

  public static final class PrintsAsOnWindows {
    public static void main(String[] arguments) {
      System.out.print("Zähler.java:2: error\r\n\033[2J");
    }
  }

  public static final class EndsAsAfterSigterm {
    public static void main(String[] arguments) {
      Runtime.getRuntime().halt(143);
    }
  }

  @Test
  void aCancelledProgramHasNoResult() {
    assertThatThrownBy(() -> run(EndsAsAfterSigterm.class, SandboxedProgram.DEFAULT_CPU_LIMIT))
        .hasMessageContaining("a signal stopped");
  }

  private static Result run(Class<?> main, Duration cpuLimit) throws IOException {
    try (Sandbox sandbox = Sandboxes.openOrSkip(Isolation.NONE);
        var program = new SandboxedProgram(sandbox, sandbox.newFolder(), cpuLimit)) {
      return program.run(List.of(main.getName()), List.of(), Path.of("none"));
    }
  }

  @Test
  void programEnforcesItsOwnCpuLimit() throws IOException {
    assertThat(run(Spins.class, Duration.ofMillis(500)).status()).isEqualTo(Result.LIMIT_EXCEEDED);
  }

  @Test
  void replacesControlCharactersButNotWindowsLineEnds() throws IOException {
    assertThat(run(PrintsAsOnWindows.class, SandboxedProgram.DEFAULT_CPU_LIMIT))
        .isEqualTo(new Result(0, "Zähler.java:2: error\n?[2J"));
  }

  public static final class EndsAsAfterSigkill {
    public static void main(String[] arguments) {
      Runtime.getRuntime().halt(137);
    }
  }

  public static final class RejectsAfterAWarning {
    public static void main(String[] arguments) {
      // The JVM writes to the descriptor itself.
      new PrintStream(new FileOutputStream(FileDescriptor.out), true, UTF_8)
          .println("OpenJDK 64-Bit Server VM warning: harmless");
      System.err.print("A.java:1: error");
      System.exit(1);
    }
  }

  @Test
  void whatTheJvmPrintsIsNoPartOfTheResult() throws IOException {
    assertThat(run(RejectsAfterAWarning.class, SandboxedProgram.DEFAULT_CPU_LIMIT))
        .isEqualTo(new Result(1, "A.java:1: error"));
  }

  @Test
  void aProgramThatTheMachineKeepsKillingHasNoResult() {
    assertThatThrownBy(() -> run(EndsAsAfterSigkill.class, SandboxedProgram.DEFAULT_CPU_LIMIT))
        .isInstanceOf(InconclusiveException.class);
  }

  public static final class EndsAsWithoutMemory {
    public static void main(String[] arguments) {
      new PrintStream(new FileOutputStream(FileDescriptor.out), true, UTF_8)
          .println("#\n# There is insufficient memory");
      Runtime.getRuntime().halt(1);
    }
  }

  @Test
  void quotesAJvmThatKeepsDying() {
    assertThatThrownBy(() -> run(EndsAsWithoutMemory.class, SandboxedProgram.DEFAULT_CPU_LIMIT))
        .isInstanceOf(InconclusiveException.class)
        .hasMessageEndingWith("exit status 1: There is insufficient memory");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void blamesAFullDiskRatherThanJava() throws IOException {
    try (Sandbox sandbox = Sandboxes.openOrSkip(Isolation.NONE);
        var program = new SandboxedProgram(sandbox, sandbox.newFolder(), Duration.ofMinutes(1))) {
      for (String name : List.of("output.tmp", "probe")) {
        Files.createSymbolicLink(program.folder().resolve(name), Path.of("/dev/full"));
      }
      List<String> command = List.of(PrintsAsOnWindows.class.getName());

      assertThatThrownBy(() -> program.run(command, List.of(), Path.of("none")))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("disk");
    }
  }
}
