package labkit.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import labkit.Sampled;
import labkit.processes.NodeCommand;
import labkit.runner.ChildProcess;
import org.apache.commons.lang3.ThreadUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a process in a sandbox can read, change, use up and leave behind. */
class SandboxTest {

  private static final Path KIT_FILE = Path.of("build", "jvm.args");

  private record Output(int status, String out, String err) {}

  /** Runs a shell command in a sandbox, then kills any processes that it left behind. */
  private static Output run(Sandbox sandbox, ProcessLimits limits, String line) throws Exception {
    return run(sandbox, sandbox.newFolder(), limits, List.of(), line);
  }

  private static Output run(
      Sandbox sandbox, Path folder, ProcessLimits limits, List<Path> readOnly, String line)
      throws Exception {
    Process process =
        sandbox.start(List.of("/bin/sh", "-c", line), List.of(folder), readOnly, limits);
    process.getOutputStream().close();
    boolean hasEnded = process.waitFor(60, TimeUnit.SECONDS);
    sandbox.terminate(process);
    assertThat(hasEnded).as(line).isTrue();
    return new Output(
        process.exitValue(), text(process.getInputStream()), text(process.getErrorStream()));
  }

  private static String text(java.io.InputStream in) throws IOException {
    return new String(in.readAllBytes(), StandardCharsets.UTF_8);
  }

  private static Output run(Sandbox sandbox, String line) throws Exception {
    return run(sandbox, ProcessLimits.forCompiler(), line);
  }

  /** They include the withheld tests and the compiled reference. */
  @Test
  void otherUsersOfTheMachineCannotReadItsCopies() throws Exception {
    try (Sandbox sandbox = Sandboxes.openOrSkip(Isolation.UID)) {
      assertThat(Files.getPosixFilePermissions(sandbox.home))
          .doesNotContain(PosixFilePermission.OTHERS_READ, PosixFilePermission.OTHERS_EXECUTE);
      assertThat(run(sandbox, "cat " + KIT_FILE).status()).isZero();
    }
  }

  // ---- What it can change

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void allowsWritesOnlyToItsOwnFolder(Isolation isolation) throws Exception {
    try (Sandbox sandbox = Sandboxes.openOrSkip(isolation)) {
      Path folder = sandbox.newFolder();
      Output output =
          run(
              sandbox,
              folder,
              ProcessLimits.forCompiler(),
              List.of(),
              "echo hello > '" + folder + "/own'");
      assertThat(output.err()).isEmpty();
      assertThat(folder.resolve("own")).hasContent("hello\n");

      byte[] before = Files.readAllBytes(KIT_FILE);
      for (String file : List.of("build/jvm.args", "target/kit.jar", "/etc/raft", "/usr/raft")) {
        assertThat(run(sandbox, "echo evil > " + file).status()).as(file).isNotZero();
        assertThat(run(sandbox, "rm -f " + file + " && mv build/sim.args " + file).status())
            .as(file)
            .isNotZero();
      }
      assertThat(KIT_FILE).hasBinaryContent(before);
      assertThat(run(sandbox, "cmp build/jvm.args " + KIT_FILE).status()).isZero();
    }
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void discardsTemporaryFiles(Isolation isolation) throws Exception {
    try (Sandbox sandbox = Sandboxes.openOrSkip(isolation)) {
      String line = "echo x > /tmp/raft-left && echo x > target/left && mkdir /tmp/raft-leaves";
      assertThat(run(sandbox, line).status()).isZero();
      assertThat(Path.of("/tmp/raft-left")).doesNotExist();
      assertThat(Path.of("/tmp/raft-leaves")).doesNotExist();
      assertThat(Path.of("target/left")).doesNotExist();
      assertThat(run(sandbox, "ls /tmp/raft-left target/left").status()).isNotZero();
    }
  }

  // ---- What it can see

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void readsNeitherSecretsNorTheEnvironment(Isolation isolation) throws Exception {
    try (Sandbox sandbox = Sandboxes.openOrSkip(isolation)) {
      assertThat(run(sandbox, "cat /etc/shadow").status()).isNotZero();
      assertThat(run(sandbox, "ls /root/.m2 /root/.ssh").status()).isNotZero();
      assertThat(run(sandbox, "env").out().lines().map(line -> line.replaceFirst("=.*", "")))
          .containsExactlyInAnyOrder("HOME", "LANG", "MALLOC_ARENA_MAX", "PATH", "PWD");
    }
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void allowsReadingGivenFiles(Isolation isolation, @TempDir Path folder) throws Exception {
    Path given = Files.createTempFile(folder, "a", ".txt");
    Files.writeString(given, "given"); // readable only by its owner
    try (Sandbox sandbox = Sandboxes.openOrSkip(isolation)) {
      Output output =
          run(
              sandbox,
              sandbox.newFolder(),
              ProcessLimits.forCompiler(),
              List.of(folder),
              "cat '" + given + "'; cat < build/jvm.args > /dev/null");
      assertThat(output).isEqualTo(new Output(0, "given", ""));
    }
  }

  @Test
  void bubblewrapHidesTheNetworkAndOtherProcesses() throws Exception {
    try (Sandbox sandbox = Sandboxes.openOrSkip(Isolation.BOX)) {
      assertThat(run(sandbox, "cat /proc/net/dev").out().lines().filter(line -> line.contains(":")))
          .allMatch(line -> line.strip().startsWith("lo:"));
      assertThat(run(sandbox, "ls -d /proc/[0-9]*").out().lines().count()).isLessThan(6);
      for (String path : List.of("/var", "/etc/passwd", "/usr/src", "/usr/local/share")) {
        assertThat(run(sandbox, "ls " + path).status()).as(path).isNotZero();
      }
    }
  }

  @Test
  void aSandboxUserCannotSignalTheGrader() throws Exception {
    try (Sandbox sandbox = Sandboxes.openOrSkip(Isolation.UID)) {
      long graderPid = ProcessHandle.current().pid();
      assertThat(run(sandbox, "kill -0 " + graderPid).status()).isNotZero();
      assertThat(run(sandbox, "cat /proc/" + graderPid + "/environ").status()).isNotZero();
      assertThat(run(sandbox, "id -u").out().strip()).isNotEqualTo("0");
    }
  }

  // ---- What it can use up

  @Tag("long")
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void enforcesResourceLimits(Isolation isolation) throws Exception {
    ProcessLimits small = new ProcessLimits(64, 40, 1, 2, 2);
    try (Sandbox sandbox = Sandboxes.openOrSkip(isolation)) {
      Path folder = sandbox.newFolder();
      assertThat(
              run(
                      sandbox,
                      folder,
                      small,
                      List.of(),
                      "cd '" + folder + "' && head -c 3m /dev/zero > x")
                  .status())
          .isNotZero();
      assertThat(Files.size(folder.resolve("x"))).isLessThanOrEqualTo(1 << 20);
      long before = System.nanoTime();
      assertThat(run(sandbox, small, "while :; do :; done").status()).isNotZero();
      assertThat(System.nanoTime() - before).isLessThan(60_000_000_000L);
      String bomb = "i=0; while [ $i -lt 100 ]; do sleep 5 & i=$((i+1)); done; wait";
      assertThat(run(sandbox, small, bomb).status()).isNotZero();
      assertThat(run(sandbox, small, "ulimit -v").out().strip())
          .isEqualTo(String.valueOf((64 + 3 * 1024) * 1024));
    }
  }

  public static final class StartsThreads {
    public static void main(String[] arguments) {
      for (int i = 0; i < 1000; i++) {
        Thread.ofPlatform().daemon().start(() -> ThreadUtils.sleepQuietly(Duration.ofHours(1)));
      }
      System.out.println("started");
    }
  }

  /** By default, glibc allows 512 arenas on 64 cores. */
  @Tag("long")
  @Test
  void aServerCanStartManyThreadsOnSixtyFourCores() throws Exception {
    String classPath = System.getProperty("java.class.path");
    List<Path> classes =
        Arrays.stream(classPath.split(File.pathSeparator))
            .map(Path::of)
            .filter(Files::isDirectory)
            .toList();
    List<String> java = new ArrayList<>(NodeCommand.withClassPath(classPath));
    java.set(java.size() - 1, StartsThreads.class.getName());
    String line =
        "MALLOC_ARENA_MAX=${MALLOC_ARENA_MAX:-512} exec "
            + java.stream().map(word -> "'" + word + "'").collect(Collectors.joining(" "));
    try (Sandbox sandbox = Sandboxes.openOrSkip(Isolation.BOX)) {
      assertThat(run(sandbox, sandbox.newFolder(), ProcessLimits.forServerOrClerk(), classes, line))
          .isEqualTo(new Output(0, "started\n", ""));
    }
  }

  // ---- What it leaves

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void killsLeftoverProcesses(Isolation isolation) throws Exception {
    String marker = "7" + System.nanoTime() % 1_000_000;
    try (Sandbox sandbox = Sandboxes.openOrSkip(isolation)) {
      run(
          sandbox,
          "(setsid sleep " + marker + " &) ; (trap '' TERM HUP; sleep " + marker + ") & exit 0");
      // The kernel kills them shortly after the sandbox's first process exits.
      await().untilAsserted(() -> assertThat(processesMatching(marker)).isEmpty());
    }
  }

  private static List<String> processesMatching(String marker) throws IOException {
    Process ps = ChildProcess.of(List.of("ps", "-e", "-o", "args")).start();
    return text(ps.getInputStream()).lines().filter(line -> line.contains(marker)).toList();
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void killsARunningProcess(Isolation isolation) throws Exception {
    try (Sandbox sandbox = Sandboxes.openOrSkip(isolation)) {
      Process process =
          sandbox.start(
              List.of("/bin/sh", "-c", "trap '' TERM INT; sleep 1000; sleep 1000"),
              List.of(sandbox.newFolder()),
              List.of(),
              ProcessLimits.forCompiler());
      sandbox.terminate(process);
      assertThat(process.isAlive()).isFalse();
    }
  }

  /** bwrap's child takes a moment to request --die-with-parent. */
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  @Tag("long")
  void killsAProcessDuringStartup(Isolation isolation) throws Exception {
    String marker = "7" + System.nanoTime() % 1_000_000;
    try (Sandbox sandbox = Sandboxes.openOrSkip(isolation)) {
      for (int i = 0; i < 50; i++) {
        Process process =
            sandbox.start(
                List.of("/bin/sleep", marker), List.of(), List.of(), ProcessLimits.forCompiler());
        Thread.sleep(0, 100_000 * (i % 10));
        sandbox.terminate(process);
      }
      await().untilAsserted(() -> assertThat(processesMatching(marker)).isEmpty());
    }
  }

  @Test
  void eachSandboxHasItsOwnUser() throws Exception {
    try (Sandbox one = Sandboxes.openOrSkip(Isolation.UID);
        Sandbox other = Sandboxes.openOrSkip(Isolation.UID)) {
      assertThat(run(one, "id -u").out()).isNotEqualTo(run(other, "id -u").out());
    }
  }

  /** The JVM forgets a file lock once it is unreachable. */
  @Test
  void aUserStaysReservedAfterGarbageCollection() throws Exception {
    Sandboxes.openOrSkip(Isolation.UID).close();
    try (SandboxUser one = SandboxUser.acquire(Isolation.UID)) {
      System.gc();
      try (SandboxUser other = SandboxUser.acquire(Isolation.UID)) {
        assertThat(other.commandPrefix()).isNotEqualTo(one.commandPrefix());
      }
    }
  }

  // ---- Running the kit

  @ParameterizedTest
  @EnumSource
  @Sampled("box")
  void runsTheSimulator(Isolation isolation) throws Exception {
    List<Path> classes =
        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(Path::of)
            .filter(Files::isDirectory)
            .toList();
    try (Sandbox sandbox = Sandboxes.openOrSkip(isolation)) {
      Process process =
          sandbox.start(
              List.of(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "@build/jvm.args",
                  "-XX:TieredStopAtLevel=1",
                  "-Xmx512m",
                  "-cp",
                  System.getProperty("java.class.path"),
                  "labkit.runner.Main",
                  "-target",
                  "raft1",
                  "-seeds",
                  "1-2",
                  "-j",
                  "1",
                  "-run",
                  "^TestInitialElection3A$",
                  "raft.RaftTest"),
              List.of(sandbox.newFolder()),
              classes,
              ProcessLimits.forWorker(1024));
      process.getOutputStream().close();
      String out = text(process.getInputStream());
      String err = text(process.getErrorStream());
      process.waitFor();
      sandbox.terminate(process);
      assertThat(out + err).contains("2 seeds").contains("PASS");
      assertThat(process.exitValue()).isZero();
    }
  }

  @Test
  void levelsAreOrdered() {
    assertThat(Isolation.BOX.isAtLeast(Isolation.UID)).isTrue();
    assertThat(Isolation.NONE.isAtLeast(Isolation.UID)).isFalse();
  }

  @Test
  void explainsWhyALevelDoesNotWork() {
    assertThat(new MachineException(Isolation.BOX, "there is no bwrap", "install it"))
        .message()
        .containsSubsequence("box", "there is no bwrap", "install it");
  }
}
