package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import fixtures.FinalFields;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import labkit.processes.NodeCommand;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The kit can set final fields even on a JVM that denies this by default. */
class FinalFieldsTest {

  private static final int FIRST_JDK_THAT_CAN_DENY = 26;
  private static final Map<String, String> DENY_MUTATION =
      Map.of("JDK_JAVA_OPTIONS", "--illegal-final-field-mutation=deny");

  @BeforeEach
  void assumeJvmCanDenyMutation() {
    int release = Runtime.version().feature();
    assumeTrue(
        release >= FIRST_JDK_THAT_CAN_DENY,
        () -> "JDK %d always allows it; run this with JDK 26 or later".formatted(release));
  }

  @Test
  void setsFinalFieldsInRealTime() {
    assertThat(Child.start(DENY_MUTATION, FinalFields.class).out())
        .contains("locked true, term 7\n")
        .contains("--- PASS");
  }

  @Test
  void setsFinalFieldsInASimulation() {
    assertThat(Child.start(DENY_MUTATION, FinalFields.class, "-sim", "-seed", "1").out())
        .contains("locked true, term 7\n")
        .contains("--- PASS");
  }

  @Test
  void setsFinalFieldsInAServerProcess() throws IOException {
    List<String> command =
        new ArrayList<>(NodeCommand.withClassPath(System.getProperty("java.class.path")));
    command.removeLast(); // the main class
    assertThat(runFixture(command)).contains("term 7\n");
  }

  @Test
  void namesTheFieldIfMutationIsDenied() throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    assertThat(runFixture(List.of(java, "-cp", System.getProperty("java.class.path"))))
        .contains("Message.term", "final", "@build/jvm.args");
  }

  private static String runFixture(List<String> java) throws IOException {
    List<String> command = new ArrayList<>(java);
    command.add(FinalFields.class.getName());
    ProcessBuilder builder = ChildProcess.of(command).redirectErrorStream(true);
    builder.environment().putAll(DENY_MUTATION);
    return new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
