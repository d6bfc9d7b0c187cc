package simulated.junit;

import java.nio.file.Path;
import labkit.junit.SimulatedTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;

/** Tests that would pass if the simulator ignored what it cannot do. */
public final class Refused {

  private Refused() {}

  abstract static class Passing {
    @SimulatedTest
    void passes() {}
  }

  static class Setup implements BeforeEachCallback {
    @Override
    public void beforeEach(ExtensionContext context) {}
  }

  @ExtendWith(Setup.class)
  static class Extended extends Passing {}

  static class TempDirField extends Passing {
    @TempDir Path folder = Path.of("");
  }

  static class SetupParameter extends Passing {
    @BeforeEach
    void setUp(TestInfo info) {}
  }

  static class TestParameter {
    @SimulatedTest
    void named(TestInfo info) {}
  }

  static class Repeated {
    @SimulatedTest
    @RepeatedTest(1)
    void repeated() {}
  }

  static class Factory {
    @SimulatedTest
    @TestFactory
    DynamicTest generated() {
      return DynamicTest.dynamicTest("unsimulated", () -> {});
    }
  }

  static class NoSeeds {
    @SimulatedTest(seeds = 0)
    void vacuous() {}
  }
}
