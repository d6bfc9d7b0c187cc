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

/** The kit sets final fields also where the JVM forbids it to all that have no permission. */
class FinalFieldsTest {

  private static final int FIRST_THAT_CAN_FORBID_IT = 26;
  private static final Map<String, String> FORBIDDEN =
      Map.of("JDK_JAVA_OPTIONS", "--illegal-final-field-mutation=deny");

  @BeforeEach
  void theJvmCanForbidIt() {
    int release = Runtime.version().feature();
    assumeTrue(
        release >= FIRST_THAT_CAN_FORBID_IT,
        () -> "JDK %d always allows it; run this with JDK 26 or later".formatted(release));
  }

  @Test
  void inRealTime() {
    assertThat(Child.start(FORBIDDEN, FinalFields.class).out())
        .contains("locked true, term 7\n")
        .contains("--- PASS");
  }

  @Test
  void inASimulation() {
    assertThat(Child.start(FORBIDDEN, FinalFields.class, "-sim", "-seed", "1").out())
        .contains("locked true, term 7\n")
        .contains("--- PASS");
  }

  @Test
  void inTheProcessOfAServer() throws IOException {
    List<String> command = new ArrayList<>(NodeCommand.of(System.getProperty("java.class.path")));
    command.removeLast(); // the main class
    assertThat(printed(command)).contains("term 7\n");
  }

  @Test
  void withoutPermissionTheFieldIsNamed() throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    assertThat(printed(List.of(java, "-cp", System.getProperty("java.class.path"))))
        .contains("Message.term", "final", "@build/jvm.args");
  }

  private static String printed(List<String> java) throws IOException {
    List<String> command = new ArrayList<>(java);
    command.add(FinalFields.class.getName());
    ProcessBuilder builder = ChildProcess.of(command).redirectErrorStream(true);
    builder.environment().putAll(FORBIDDEN);
    return new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
