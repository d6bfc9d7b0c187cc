package labkit.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import labkit.RequiredTools;
import labkit.runner.ChildProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses shell scripts to imitate other systems' versions of bubblewrap. */
class BubblewrapSandboxTest {

  private static final Path REAL_BWRAP = Path.of("/usr/bin/bwrap");

  private static final String UID_MAP_ERROR = "bwrap: setting up uid map: Permission denied";
  private static final String SETPRIV_ERROR = "setpriv: setresuid failed: Operation not permitted";

  /** Rejects the options substituted for LACKS, as an older version would. */
  private static final String OLDER_BWRAP =
      """
      if [ "$1" = --help ]; then
        /usr/bin/bwrap --help | grep -v -E -e '^ +(LACKS) '
        exit
      fi
      for word; do
        case $word in
          --) break ;;
          LACKS) echo "bwrap: Unknown option $word" >&2; exit 1 ;;
        esac
      done
      exec /usr/bin/bwrap "$@"
      """;

  @TempDir private Path folder;

  private Path script(String name, String text) throws IOException {
    Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + text + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
    return file;
  }

  // ---- The grader

  /** Ubuntu 22.04 has 0.6.1, Debian 11 has 0.4.1. */
  @ParameterizedTest
  @ValueSource(strings = {"--size", "--size|--perms|--clearenv"})
  void omitsOptionsThatAnOlderVersionLacks(String lacks) throws Exception {
    RequiredTools.requireOnLinux(Files.isExecutable(REAL_BWRAP), "there is no bubblewrap");
    Sandboxes.openOrSkip(Isolation.BOX).close();
    Path bwrap = script("bwrap", OLDER_BWRAP.replace("LACKS", lacks));

    try (Sandbox sandbox = Sandbox.probeOrClose(BubblewrapSandbox.open(bwrap))) {
      String line =
          "echo x > /tmp/a && echo x > /dev/shm/a && echo x > target/a && env | grep -c =";
      Process process =
          sandbox.start(
              List.of("/bin/sh", "-c", line), List.of(), List.of(), ProcessLimits.forCompiler());
      assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
          .isEqualTo("5\n");
      assertThat(process.waitFor()).isZero();
      sandbox.terminate(process);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'" + UID_MAP_ERROR + "', run 'sudo build/box'",
    "bwrap: loopback: Failed RTM_NEWADDR: Operation not permitted, run 'sudo build/box'",
    "'" + SETPRIV_ERROR + "', grade as another user",
    "bwrap: No permissions to create new namespace, run build/box as root"
  })
  void givesAdviceForEachError(String error, String advice) throws Exception {
    Path bwrap = script("bwrap", "echo '" + error + "' >&2; exit 1");

    assertThatThrownBy(() -> Sandbox.probeOrClose(BubblewrapSandbox.open(bwrap)))
        .isInstanceOf(MachineException.class)
        .message()
        .startsWith("isolation box ")
        .contains(": " + error + "; ")
        .contains(advice)
        .hasLineCount(1);
  }

  // ---- build/box

  /** Runs the script with mock commands. Returns its output and its status. */
  private String install(String bwrap, String user, Map<String, String> environment)
      throws Exception {
    script("bwrap", bwrap);
    script("id", "echo " + user);
    script("sudo", "shift; exec \"$@\"");
    for (String name : List.of("apt-get", "apparmor_parser", "ln")) {
      script(name, "echo " + name + " \"$@\" >>'" + folder + "/calls'");
    }
    ProcessBuilder builder = ChildProcess.of(List.of("sh", "build/box")).redirectErrorStream(true);
    builder.environment().keySet().removeAll(List.of("CI", "SUDO_UID", "SUDO_GID"));
    builder.environment().putAll(environment);
    builder.environment().put("PATH", folder + ":" + System.getenv("PATH"));
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return output + "status " + process.waitFor();
  }

  private static final String SUCCESS_OUTPUT = "ISOLATION=box works here for [^\n]+\nstatus 0";

  @Test
  void theScriptReportsSuccess() throws Exception {
    assertThat(install("exit 0", "1000", Map.of())).matches(SUCCESS_OUTPUT);
    assertThat(install("exit 0", "0", Map.of())).matches(SUCCESS_OUTPUT);
    assertThat(folder.resolve("calls")).doesNotExist();
  }

  /** Ubuntu 24.04: the script loads the profile in CI, or when root runs it. */
  @Test
  void theScriptLoadsTheAppArmorProfile() throws Exception {
    String untilLoaded =
        "grep -q ^apparmor_parser '%s/calls' || { echo '%s' >&2; exit 1; }"
            .formatted(folder, UID_MAP_ERROR);

    assertThat(install(untilLoaded, "1000", Map.of()))
        .contains("AppArmor", "'sudo build/box'")
        .endsWith("status 0");
    assertThat(folder.resolve("calls")).doesNotExist();

    assertThat(install(untilLoaded, "1000", Map.of("CI", "true"))).matches(SUCCESS_OUTPUT);
    assertThat(Files.readAllLines(folder.resolve("calls")))
        .containsExactly(
            "apt-get update",
            "apt-get install -y --no-install-recommends apparmor-profiles",
            "ln -s /usr/share/apparmor/extra-profiles/bwrap-userns-restrict /etc/apparmor.d/",
            "apparmor_parser -r /etc/apparmor.d/bwrap-userns-restrict");
  }

  /** Ubuntu 25.04 and later. */
  @Test
  void theScriptExplainsThatAppArmorBlocksRoot() throws Exception {
    assertThat(install("echo '" + SETPRIV_ERROR + "' >&2; exit 1", "0", Map.of()))
        .contains("AppArmor", "root", "ISOLATION=uid")
        .endsWith("status 0");
  }
}
