package simulated.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import labkit.junit.SimulatedTest;
import org.junit.internal.AssumptionViolatedException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Tests that rely on JUnit's semantics. */
public final class Lifecycle {

  private Lifecycle() {}

  abstract static class Base {
    static final List<String> CALLS = new ArrayList<>();

    @BeforeAll
    static void beforeAll() {
      CALLS.add("beforeAll");
    }

    @BeforeEach
    void baseBefore() {
      CALLS.add("baseBefore");
    }

    @AfterEach
    void baseAfter() {
      CALLS.add("baseAfter");
    }

    @AfterAll
    static void afterAll() {
      System.out.println(CALLS);
    }

    @Nested
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    class Inner {
      private boolean isPrepared;

      @BeforeAll
      void innerBeforeAll() {
        isPrepared = true;
      }

      @BeforeEach
      void innerBefore() {
        CALLS.add("innerBefore");
      }

      @AfterEach
      void innerAfter() {
        CALLS.add("innerAfter");
      }

      @SimulatedTest(seed = 3)
      void inherited() {
        CALLS.add("test " + isPrepared);
      }
    }
  }

  public static class Derived extends Base {
    @BeforeEach
    void derivedBefore() {
      CALLS.add("derivedBefore");
    }

    @AfterEach
    void derivedAfter() {
      CALLS.add("derivedAfter");
    }
  }

  public static class Conditions {
    @SimulatedTest
    void neverApplies() {
      assumeTrue(false, "no database");
    }

    @SimulatedTest(seeds = 2)
    void failsAJUnit4Assumption() {
      throw new AssumptionViolatedException("no database");
    }

    @SimulatedTest(seeds = 20)
    void sometimesApplies() {
      assumeTrue(new Random().nextBoolean());
    }

    @SimulatedTest
    @Disabled
    void disabled() {
      fail();
    }

    @SimulatedTest(seeds = 2)
    @EnabledIfSystemProperty(named = "user.color", matches = ".+")
    void seesProperty() {
      assertEquals("green", System.setProperty("user.color", "red"));
      assertEquals("red", System.getProperty("user.color"));
    }
  }
}
