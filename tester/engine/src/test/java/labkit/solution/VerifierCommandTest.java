package labkit.solution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.GoldenFile;
import labkit.ProjectLayout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ResourceLock(Resources.SYSTEM_OUT)
class VerifierCommandTest {

  private static final String READS_A_SETTING = "Object o = System.getProperty(\"debug\");";

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "static long nextId;",
        "static boolean DEBUG = false;",
        "static final int[] TABLE = new int[2];",
        "static final java.util.concurrent.atomic.AtomicLong IDS ="
            + " new java.util.concurrent.atomic.AtomicLong();",
        "void f(int me) { new java.util.Random().setSeed(me); }",
        "int threads = Runtime.getRuntime().availableProcessors();",
        "Object cache = new java.util.WeakHashMap<>(); void f() { System.gc(); }",
        "@Override protected void finalize() {}",
        "static synchronized void f() {}",
        "void f(Thread t) { t.setUncaughtExceptionHandler((x, e) -> e.printStackTrace()); }",
        "void f() { java.util.Locale.setDefault(java.util.Locale.US); }",
        "void f() { java.util.logging.Logger.getLogger(\"a\").setLevel(java.util.logging.Level.ALL); }",
      })
  void onlyNotesHarmlessCode(String members) throws IOException {
    assertThat(runVerifier(members, List.of()))
        .startsWith("note: raft/Raft.java:")
        .contains("\ncheck-submission: ")
        .endsWith("true");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "void f() { Runtime.getRuntime().halt(0); }",
        "void f() { Runtime.getRuntime().addShutdownHook(new Thread()); }",
        "Object f() throws Exception { return new java.util.logging.FileHandler(\"x\"); }",
        "Object f() throws Exception { return new java.io.PrintWriter(\"x\"); }",
        "void f() { Thread.setDefaultUncaughtExceptionHandler(null); }",
        READS_A_SETTING,
      })
  void rejectsHarmfulCode(String members) throws IOException {
    assertThat(runVerifier(members, List.of()))
        .containsPattern("(?m)^raft/Raft.java:1: java\\.")
        .endsWith("false");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "java.security.MessageDigest d = java.security.MessageDigest.getInstance(\"MD5\");",
        "java.io.PrintWriter w = new java.io.PrintWriter(new java.io.StringWriter());",
        "Object z = new java.util.zip.GZIPOutputStream(new java.io.ByteArrayOutputStream());",
        "String s = new java.text.SimpleDateFormat(\"HH:mm\").format(new java.util.Date());",
      })
  void acceptsAllowedCodeWithoutANote(String statement) throws IOException {
    assertThat(runVerifier("void f() throws Exception { " + statement + " }", List.of()))
        .startsWith("check-submission: ")
        .endsWith("true");
  }

  @Test
  void rejectsAFeatureOnce() throws IOException {
    String serialization =
        """
        Object copy(Object state) throws java.io.IOException {
          var bytes = new java.io.ByteArrayOutputStream();
          try (var out = new java.io.ObjectOutputStream(bytes)) {
            out.writeObject(state);
          }
          try (var in = new java.io.ObjectInputStream(null)) {
            return in.readObject();
          } catch (ClassNotFoundException | java.io.NotSerializableException e) {
            return null;
          }
        }
        """;
    assertThat(runVerifier(serialization, List.of()).lines().filter(it -> it.contains("Raft")))
        .singleElement()
        .asString()
        .startsWith("raft/Raft.java:3: java.io.ObjectOutputStream ")
        .containsOnlyOnce("ObjectOutputStream")
        .contains("Codec.encode", "raft/Raft.java:7", "java.io.ObjectInputStream");
  }

  @Test
  void namesEveryForbiddenMemberOfAnAllowedClass() throws IOException {
    assertThat(runVerifier(READS_A_SETTING + "Object p = System.getenv();", List.of()))
        .containsOnlyOnce("is not allowed")
        .contains("java.lang.System.getProperty", "java.lang.System.getenv");
  }

  @Test
  void aPlanCanAllowAMemberOrAClass() throws IOException {
    for (String allowed : List.of("java.lang.System.getProperty", "java.lang.System")) {
      assertThat(runVerifier(READS_A_SETTING, List.of(allowed)))
          .startsWith("note: raft/Raft.java:1: ")
          .contains(" java.lang.System.getProperty\n")
          .endsWith("true");
    }
    assertThat(runVerifier(READS_A_SETTING, List.of("java.lang.System.get"))).endsWith("false");
  }

  @Tag("golden")
  @Test
  void outputMatchesGoldenFile() throws IOException {
    String members =
        """
        static int allowed; static int shared;
        static synchronized void f() {}
        void g() { synchronized (Raft.class) { System.exit(0); } }
        """;
    String rejected = runVerifier(members + READS_A_SETTING, List.of("raft.Raft.allowed"));
    String summary =
        VerifierCommand.rejectionWarning(ProjectLayout.CURRENT, folder.resolve("classes"))
            .orElseThrow();

    GoldenFile.assertMatches(
        "check-submission", String.join("\n", summary, rejected, runVerifier("", List.of())));
  }

  @Tag("golden")
  @Test
  void rulesMatchGoldenFile() {
    GoldenFile.assertMatches(
        "submission-rules",
        Stream.of(Rule.values())
            .map(rule -> new Finding("raft/Raft.java", 1, rule, rule.name()).message())
            .collect(Collectors.joining("\n")));
  }

  private String runVerifier(String members, List<String> allowed) throws IOException {
    Path classes = TestCompiler.compile(folder, "package raft; class Raft { " + members + " }");
    List<String> lines = new ArrayList<>();
    boolean isAccepted =
        VerifierCommand.verify(ProjectLayout.CURRENT, classes, allowed, lines::add);
    lines.add(VerifierCommand.verdict(classes, isAccepted));
    return String.join("\n", lines) + "\n" + isAccepted;
  }
}
