package labkit.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** A lab's tests, started by an editor that passes none of the kit's options to the JVM. */
class PlainJUnitTest {

  @ParameterizedTest
  @CsvSource({
    "kvraft.ScriptTest#TestScriptStaleRead4B, kvraft1",
    "rsm.ScriptTest#TestScriptLostOffice4A, rsm1"
  })
  void aScriptTestNamesTheTargetThatSimulatesIt(String test, String target) {
    PrintStream console = System.out;
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    System.setOut(new PrintStream(output, true, UTF_8));
    try {
      LauncherFactory.create()
          .execute(
              LauncherDiscoveryRequestBuilder.request().selectors(selectMethod(test)).build(),
              new TestExecutionListener() {
                @Override
                public void executionFinished(TestIdentifier id, TestExecutionResult result) {
                  result.getThrowable().ifPresent(System.out::println);
                }
              });
    } finally {
      System.setOut(console);
    }

    assertThat(output.toString(UTF_8))
        .containsPattern("make SIM=1 .* " + target)
        .doesNotContain(" raft1");
  }
}
