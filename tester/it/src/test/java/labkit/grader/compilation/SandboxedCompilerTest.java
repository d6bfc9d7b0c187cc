package labkit.grader.compilation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import labkit.grader.submissions.TestArchives;
import labkit.sandbox.InconclusiveException;
import labkit.sandbox.Isolation;
import labkit.sandbox.Sandbox;
import labkit.sandbox.Sandboxes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Submissions are compiled in a sandbox, with only the kit on the class path. */
@Tag("long")
class SandboxedCompilerTest {

  @TempDir private Path folder;

  private Path classes() {
    return folder.resolve("classes");
  }

  private Optional<String> compile(Isolation isolation, Path sources) throws IOException {
    try (Sandbox sandbox = Sandboxes.openOrSkip(isolation)) {
      return new SandboxedCompiler(sandbox).compile(sources, classes(), Set.of(), List.of());
    }
  }

  /** Writes a source file, and returns the source folder. */
  private Path writeSource(String file, String text) throws IOException {
    return TestArchives.put(folder, "src", Map.of(file, TestArchives.bytes(text)));
  }

  /** The compile errors for a file in package raft with this body. */
  private String compileErrors(String text) throws IOException {
    return compileErrors(Sandboxes.openOrSkip(Isolation.NONE), text);
  }

  /** The same in this sandbox, which it closes. */
  private String compileErrors(Sandbox sandbox, String text) throws IOException {
    try (sandbox) {
      Path sources = writeSource("raft/Raft.java", "package raft;\n" + text);
      Optional<String> errors =
          new SandboxedCompiler(sandbox).compile(sources, classes(), Set.of(), List.of());
      assertThat(classes()).doesNotExist();
      return errors.orElseThrow();
    }
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void compilesTheSkeleton(Isolation isolation) throws IOException {
    assertThat(compile(isolation, Path.of("src", "skeleton", "java"))).isEmpty();
    assertThat(classes().resolve("raft/Raft.class")).isRegularFile();
    assertThat(classes().resolve("raft/Persister.class")).doesNotExist();
  }

  @Test
  void reportsCompileErrorsAndFindsNoTestsAndNoLibraries() throws IOException {
    assertThat(
            compileErrors("class Raft { int x = \"\";\nvoid f() { RaftTest test; picocli.X x; } }"))
        .startsWith("raft/Raft.java:2: error: incompatible types")
        .contains("cannot find symbol", "package picocli does not exist");
  }

  @Test
  void treatsOptionLikeNamesAsFilesAndRunsNoAnnotationProcessor() throws IOException {
    writeSource("META-INF/services/javax.annotation.processing.Processor", "raft.Evil");
    writeSource("raft/-version.java", "package raft; @Deprecated class A {}");
    Path sources = writeSource("raft/@x \"y.java", "package raft; class B {}");
    assertThat(compile(Isolation.NONE, sources)).isEmpty();
    assertThat(classes().resolve("raft/A.class")).isRegularFile();
    assertThat(classes().resolve("raft/B.class")).isRegularFile();
  }

  @Test
  void keepsAWarningAboutLockingAnInteger() throws IOException {
    Path sources =
        writeSource(
            "raft/A.java", "package raft; class A { void f(Integer i) { synchronized (i) {} } }");
    try (Sandbox sandbox = Sandbox.forOwnCode()) {
      SandboxedCompiler javac = new SandboxedCompiler(sandbox);
      assertThat(javac.compile(sources, classes(), Set.of(), List.of())).isEmpty();
      assertThat(javac.warnings())
          .singleElement()
          .asString()
          .startsWith("raft/A.java:1: javac warns: attempt to synchronize");
    }
  }

  @Test
  void truncatesLongOutput() throws IOException {
    String line = "int x = y" + "z".repeat(5_000) + ";\n";
    assertThat(compileErrors("class Raft {" + line.repeat(90) + "}"))
        .hasSizeLessThanOrEqualTo(64 * 1024)
        .containsPattern("\n\\.\\.\\. \\(.*\\)\n\\z");
  }

  @Test
  void blamesACompilerCrashOnTheSubmission() throws IOException {
    String deep = "(".repeat(20_000) + "1" + ")".repeat(20_000);
    assertThat(compileErrors("class Raft { int x = " + deep + "; }"))
        .containsPattern("status \\d+")
        .hasLineCount(1);
  }

  @Test
  void rejectsTooManyClasses() throws IOException {
    assertThat(compileErrors(Sandboxes.writingClassFiles(5_001), ""))
        .contains("5,000")
        .hasLineCount(1);
  }

  /** Constant folding turns 60 KB of source into 36 MB of classes. */
  @Test
  void rejectsOversizedClasses() throws IOException {
    StringBuilder text = new StringBuilder("class S { static final String S0 = \"x\"; ");
    for (int i = 1; i <= 15; i++) {
      text.append("static final String S%d = S%d + S%d;".formatted(i, i - 1, i - 1));
    }
    text.append("}");
    for (int i = 0; i < 1_100; i++) {
      text.append("class C%d { static final String T = S.S15 + %d; }".formatted(i, i));
    }
    assertThat(compileErrors(Sandbox.forOwnCode(), text.toString())).contains(" MB");
  }

  @Test
  void stopsWhenTheTimeIsUp() throws IOException {
    try (Sandbox sandbox = Sandboxes.openOrSkip(Isolation.NONE)) {
      SandboxedCompiler compiler = new SandboxedCompiler(sandbox, Duration.ofMillis(10));
      assertThat(
              compiler.compile(
                  writeSource("raft/Raft.java", "package raft; class Raft {}"),
                  classes(),
                  Set.of(),
                  List.of()))
          .hasValueSatisfying(error -> assertThat(error).endsWith(" 0 s"));
      assertThat(compiler.wasCutShort()).isTrue();
    }
  }

  @Test
  void aFullDiskIsNoCompileError() throws IOException {
    String error =
        "raft/Raft.java:2: error: error while writing Raft: /box/Raft.class: No space left on device\n";

    assertThatThrownBy(() -> compileErrors(Sandboxes.rejectingWith(error), ""))
        .isInstanceOf(InconclusiveException.class)
        .hasMessageContaining("No space left");
    assertThat(compileErrors(Sandbox.forOwnCode(), "class " + "A".repeat(300) + " {}"))
        .contains("error while writing");
  }

  @Test
  void aClassThatExceedsTheLimitOnFilesIsTheSubmissionsFault() throws IOException {
    String error = "raft/Raft.java:2: error: error while writing Raft: File too large\n";

    assertThat(compileErrors(Sandboxes.rejectingWith(error), "")).isEqualTo(error);
  }
}
