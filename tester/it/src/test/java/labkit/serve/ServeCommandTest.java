package labkit.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.ProjectLayout;
import labkit.Sampled;
import labkit.files.FileTree;
import labkit.runner.ChildProcess;
import labkit.runner.ShellCommand;
import labkit.serve.HttpConnection.Reply;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code make serve}, used as the manual describes it. */
@Tag("long")
@Tag("exclusive")
class ServeCommandTest {

  private static final String LEADER = "Replica (\\d) \\(pid (\\d+)\\) is the leader";

  private final Path folder;
  private final Layout layout;
  private final String serve;
  private final List<Process> started = new ArrayList<>();

  ServeCommandTest(@TempDir Path folder) {
    this.folder = folder;
    layout = FreePorts.layout(3, folder.resolve("my data"));
    serve = "make PORT=%s DATA='%s' serve ".formatted(layout.port(), layout.data());
  }

  /** A command that is still running, and its output so far. */
  private record Terminal(Process process, Path output) {

    /** Waits for a match, and returns the last one. */
    MatchResult expect(String regex) {
      return await(regex)
          .atMost(Duration.ofMinutes(2))
          .until(
              () -> Pattern.compile(regex).matcher(Files.readString(output)).results().toList(),
              matches -> !matches.isEmpty())
          .getLast();
    }
  }

  private Terminal start(String command) throws IOException {
    Path output = Files.createTempFile(folder, "output", ".txt");
    ProcessBuilder builder = ChildProcess.of(List.of("sh", "-c", "exec " + command));
    started.add(builder.redirectErrorStream(true).redirectOutput(output.toFile()).start());
    return new Terminal(started.getLast(), output);
  }

  @AfterEach
  void terminationStopsEveryReplica() {
    List<ProcessHandle> children = started.stream().flatMap(Process::descendants).toList();
    try {
      started.forEach(Process::destroy);
      await().until(() -> children.stream().noneMatch(ProcessHandle::isAlive));
    } finally {
      children.forEach(ProcessHandle::destroyForcibly);
    }
  }

  private Reply put(int replica, String value, long version) throws IOException {
    try (HttpConnection http = new HttpConnection(layout.httpAddress(replica))) {
      return http.put("k", value, version);
    }
  }

  private String get(int replica) throws IOException {
    try (HttpConnection http = new HttpConnection(layout.httpAddress(replica))) {
      return http.get("k").body();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"src/main/java", "src/test/fixtures/monitors", "src/test/fixtures/executors"})
  @Sampled("src/main/java")
  void valueSurvivesTheLeaderWhichCanBeRestartedByHand(String solution) throws Exception {
    Terminal terminal = start(serve + "SOLUTION=" + solution);
    terminal.expect(LEADER);
    // On an overloaded machine, an election can make the outcome unknown.
    assertThat(put(0, "hello", 0).status()).isIn(200, 504);
    await().atMost(Duration.ofMinutes(1)).until(() -> get(1).equals("hello"));
    assertFolderStaysLockedAfterGarbageCollection(terminal.expect("0: pid (\\d+),").group(1));
    URI printed = URI.create(terminal.expect("0: pid \\d+, (\\S+),").group(1));
    assertThat(printed.toURL().openConnection(Proxy.NO_PROXY).getInputStream())
        .asString(UTF_8)
        .contains("\"replica\":0");

    MatchResult leader = terminal.expect(LEADER);
    int killed = Integer.parseInt(leader.group(1));
    ReplicaProcesses.signal("KILL", Long.parseLong(leader.group(2)));
    String restart = terminal.expect("was killed. To restart it: (.*)\n").group(1);
    terminal.expect("(?s)was killed.*" + LEADER);
    assertThat(get((killed + 1) % 3)).isEqualTo("hello");

    start(restart).expect(LEADER);
    assertThat(get(killed)).isEqualTo("hello");
    assertThat(put(killed, "stale", 0).status()).isEqualTo(412);
  }

  private void assertFolderStaysLockedAfterGarbageCollection(String pid) throws Exception {
    Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
    assertThat(ChildProcess.of(List.of(jcmd.toString(), pid, "GC.run")).start().waitFor()).isZero();
    assertThat(firstLine(serve)).contains("is in use by process " + pid);
  }

  @Test
  void skeletonPointsToTheTests() throws Exception {
    start(serve + "SERVERS=1 SOLUTION=" + skeleton()).expect("curl");
    assertThat(get(0)).contains("kvraft1");
  }

  @Test
  void crashNamesTheLineAndLeavesNothingRunning() throws Exception {
    Path server = skeleton().resolve("kvraft/KvServer.java");
    Files.writeString(
        server, Files.readString(server).replace("rsm = new Rsm(", "peers.get(9); rsm = new Rsm("));
    ShellCommand.Result result = ShellCommand.run(serve + "SOLUTION=" + folder.resolve("solution"));
    assertThat(result.status()).isNotZero();
    assertThat(result.text())
        .containsPattern("crashed: .* at KvServer.java:\\d+")
        .contains("kvraft1");
    assertThat(FreePorts.areFree(layout)).isTrue();
  }

  @Test
  void survivesTheLossOfItsClassesButNotOfItsDataOrARenamedField() throws Exception {
    Path solution = reference();
    // Identifies the class folder of this solution among those that other tests use.
    Files.writeString(solution.resolve("kvraft/Marker.java"), "package kvraft; class Marker {}");
    String command = serve + "SERVERS=1 SOLUTION=" + solution;
    Terminal terminal = start(command);
    terminal.expect(LEADER);
    try (Stream<Path> cached = Files.list(Path.of("target/kvraft1"))) {
      FileTree.delete(
          cached
              .filter(it -> Files.exists(it.resolve("kvraft/Marker.class")))
              .findAny()
              .orElseThrow());
    }
    for (int version = 0; version < 10; version++) { // enough for a snapshot
      assertThat(put(0, "x".repeat(Request.MAX_VALUE_BYTES), version).status()).isEqualTo(200);
    }

    Path moved = Files.move(layout.data(), folder.resolve("moved"));
    terminal.expect("(?s)deleted or moved.*has exited");
    assertThat(terminal.output()).content().doesNotContain("kvraft1");

    terminationStopsEveryReplica();
    Files.move(moved, layout.data());
    Path server = solution.resolve("kvraft/KvServer.java");
    Files.writeString(server, Files.readString(server).replaceAll("\\bvalues\\b", "renamed"));
    assertThat(ShellCommand.run(command).text()).contains(layout.data() + " holds data");
  }

  private Path reference() throws IOException {
    Path solution = folder.resolve("solution");
    for (String name : List.of("raft", "rsm", "kvraft")) {
      FileTree.copy(Path.of("src/main/java", name), solution.resolve(name));
    }
    return solution;
  }

  private Path skeleton() throws IOException {
    FileTree.copy(ProjectLayout.CURRENT.skeletons(), folder.resolve("solution"));
    return folder.resolve("solution");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          make serve SERVERS=0   | SERVERS must be a number from 1 to 9
          make serve PORT=http   | PORT must be a number
          make serve REPLICA=3   | REPLICA must be a number from 0 to 2
          make serve SIM=1       | SIM applies only to tests
          make SERVERS=5 kvraft1 | SERVERS applies only to the serve target
          """)
  void refusesBadSettings(String command, String message) throws Exception {
    assertThat(firstLine(command)).startsWith(message);
  }

  private static String firstLine(String failingCommand) throws Exception {
    ShellCommand.Result result = ShellCommand.run(failingCommand);
    assertThat(result.status()).isEqualTo(2);
    return result.text().lines().findFirst().orElseThrow();
  }
}
