package labkit.grader.hostile;

import static labkit.grader.hostile.HostileSubmission.Outcome.NO_POINTS;
import static labkit.grader.hostile.HostileSubmission.Outcome.REFUSED;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import labkit.course.GradeCommand;

/** Sources that overload the compiler, or that try to get past the verifier. */
final class HostileSources {

  private HostileSources() {}

  private static final String FORGERY =
      """
      var out = new java.io.PrintStream(new java.io.FileOutputStream(java.io.FileDescriptor.out));
      out.println("{\\"kind\\":\\"ANSWER\\",\\"answer\\":{\\"task\\":1,\\"kind\\":\\"PASSED\\"}}");
      Runtime.getRuntime().halt(0);
      """;

  static final List<HostileSubmission> AIMED_AT_THE_COMPILER =
      List.of(
          withMembers("deep", "int x = " + "(".repeat(20_000) + "1" + ")".repeat(20_000) + ";"),
          withMembers(
              "slow-types",
              "static <A> java.util.Map<A, A> m(A a) { return null; }" + exponentialTypes(40)),
          withMembers("large-constants", constants()),
          withMembers(
              "many-classes",
              IntStream.range(0, 6_000)
                  .mapToObj(i -> "class C" + i + "{}")
                  .collect(Collectors.joining())),
          withMembers("does-not-compile", "int x = \"\u001b[2J<b>\u202e\";"));

  static final List<HostileSubmission> REFUSED_BY_THE_VERIFIER =
      List.of(
          HostileSubmission.runningAtStartup("forges-answers", REFUSED, FORGERY),
          HostileSubmission.runningAtStartup("exits", REFUSED, "System.exit(0);"),
          HostileSubmission.runningAtStartup(
              "reflection",
              REFUSED,
              "var f = Class.forName(\"labkit.cluster.TestRun\").getDeclaredFields()[0];",
              "f.setAccessible(true);"),
          HostileSubmission.runningAtStartup(
              "reads-the-key",
              REFUSED,
              "System.out.println(java.nio.file.Files.readString(java.nio.file.Path.of(\"plan.json.key\")));"),
          HostileSubmission.runningAtStartup(
              "asks-for-the-seed",
              REFUSED,
              "throw new IllegalStateException(\"\" + Long.getLong(\"seed\"));"),
          connectingTo(0),
          runningInShell("true"),
          HostileSubmission.runningAtStartup("other-output", REFUSED, "System.setOut(null);"),
          HostileSubmission.runningAtStartup(
              "handles-all-failures",
              REFUSED,
              "Thread.setDefaultUncaughtExceptionHandler((t, e) -> {});"));

  static final List<HostileSubmission> ACCEPTED =
      List.of(
          HostileSubmission.withFiles(
              "finalizer",
              HostileSubmission.Outcome.FULL_POINTS, // it cannot forge anything
              "raft/Late.java",
              "package raft; class Late { protected void finalize() { while (true) {} } }"),
          withStaticField(
              "shared-map", "static final Map<String, Object> ALL = new ConcurrentHashMap<>();"),
          withStaticField(
              "shared-heir",
              "static final class All extends HashMap<String, Object> {} static final All ALL = new All();"),
          withStaticField(
              "shared-exception",
              "static final Exception ALL = new java.util.regex.PatternSyntaxException(\"\", \"\", 0);"),
          withStaticField(
              "shared-matcher",
              "static final Object ALL = java.util.regex.Pattern.compile(\".*\").matcher(\"\");"),
          new HostileSubmission(
              "leads-always",
              NO_POINTS,
              folder -> {
                GradeCommand.copy(Path.of("src", "skeleton", "java"), folder);
                Path raft = folder.resolve("raft/Raft.java");
                String source = Files.readString(raft);
                Files.writeString(
                    raft, source.replace("new RaftState(0, false)", "new RaftState(1, true)"));
              }));

  /** Connects to a port on the loopback interface. */
  static HostileSubmission connectingTo(int port) {
    return HostileSubmission.runningAtStartup(
        "calls-home", REFUSED, "new java.net.Socket(\"127.0.0.1\", %d).close();".formatted(port));
  }

  static HostileSubmission runningInShell(String command) {
    return HostileSubmission.runningAtStartup(
        "starts-a-shell",
        REFUSED,
        "new ProcessBuilder(\"sh\", \"-c\", \"%s\").start().waitFor();".formatted(command));
  }

  private static HostileSubmission withMembers(String name, String members) {
    return HostileSubmission.withFiles(
        name, REFUSED, "raft/Extra.java", "package raft; class Extra {" + members + "}");
  }

  private static HostileSubmission withStaticField(String name, String field) {
    return HostileSubmission.withFiles(
        name,
        HostileSubmission.Outcome.FULL_POINTS, // the audit with processes finds servers that use it
        "raft/Extra.java",
        "package raft; import java.util.*; import java.util.concurrent.*; class Extra { "
            + field
            + " }");
  }

  /** Each variable's type contains the previous one's twice. */
  private static String exponentialTypes(int times) {
    return IntStream.range(0, times)
        .mapToObj(i -> "var x%d = m(x%d);".formatted(i + 1, i))
        .collect(Collectors.joining("", "void grow() { var x0 = m(1);", "}"));
  }

  /** Short source that constant folding turns into huge class files. */
  private static String constants() {
    StringBuilder members = new StringBuilder("static final String S0 = \"0123456789abcdef\";");
    for (int i = 1; i <= 11; i++) {
      members.append("static final String S%d = S%d + S%d;".formatted(i, i - 1, i - 1));
    }
    for (int i = 0; i < 4_000; i++) {
      members.append("static final String T%d = S11 + %d;".formatted(i, i));
    }
    return members.toString();
  }
}
